// Takes the README's picture of the page.
//
//     cargo xtask build && node tests/browser/readme_picture.mjs

import { fileURLToPath } from "node:url";
import { DIST, launch, running, serveDist } from "./lib.mjs";

const server = await serveDist({ site: DIST });
const browser = await launch();
const tab = await browser.newPage({ viewport: { width: 1280, height: 800 } });
await tab.goto(`${server.url}#/lesson/lease-expiration?run=fixed&event=79`);
await running(tab);
await tab.waitForTimeout(500);
await tab.screenshot({ path: fileURLToPath(new URL("../snapshots/page.png", import.meta.url)) });
await browser.close();
await server.close();
