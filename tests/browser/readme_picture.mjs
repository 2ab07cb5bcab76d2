// Takes the README's picture: the first lesson at its lost update.
//
//     cargo xtask build && node tests/browser/readme_picture.mjs

import { fileURLToPath } from "node:url";
import { DIST, launch, running, serveDist } from "./lib.mjs";

const server = await serveDist({ site: DIST });
const browser = await launch();
const tab = await browser.newPage({ viewport: { width: 1280, height: 800 } });
await tab.goto(`${server.url}#/lesson/break-it?edition=2&part=lost`);
await running(tab);
await tab.waitForTimeout(500);
await tab.screenshot({ path: fileURLToPath(new URL("../snapshots/page.png", import.meta.url)) });
await browser.close();
await server.close();
