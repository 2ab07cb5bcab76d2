// Films the README's picture: the pause in the article's first figure grows until a deposit is lost. It needs ImageMagick.
//
//     cargo xtask build && node tests/browser/readme_picture.mjs

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DIST, ROOT, launch, serveDist } from "./lib.mjs";

/** A GIF counts time in hundredths of a second. */
const STEP = 8;
const READING = 300;
/** The film rests at these lengths of the pause, one for each outcome, so that its sentence can be read. */
const RESTS = ["4 s", "8 s", "10.5 s", "14 s"];

const [server, browser] = [await serveDist({ site: DIST }), await launch()];
const tab = await browser.newPage({ viewport: { width: 1000, height: 900 }, reducedMotion: "reduce", serviceWorkers: "block" });
await tab.goto(`${server.url}article.html#pause=4s`);
await tab.evaluate(() => document.fonts.ready);
const figure = tab.locator("#pause");
const slider = figure.getByRole("slider");
await slider.scrollIntoViewIfNeeded();
// The figure's buttons would do nothing in a film.
const [whole, buttons] = [await figure.boundingBox(), await figure.locator(".figure-actions").boundingBox()];
const clip = { ...whole, height: buttons.y - whole.y };

const folder = mkdtempSync(join(tmpdir(), "lockscope-frames-"));
const frames = [];
const last = Number(await slider.getAttribute("max"));
for (let index = Number(await slider.inputValue()), length; index <= last && length !== RESTS.at(-1); index += 1) {
  await slider.fill(String(index));
  await slider.blur();
  length = (await figure.locator(".figure-value").innerText()).replace(/\s/, " ");
  const path = join(folder, `${index}.png`);
  await tab.screenshot({ path, clip, animations: "disabled" });
  frames.push("-delay", String(RESTS.includes(length) ? READING : STEP), path);
}
execFileSync("convert", [...frames, "-loop", "0", "+dither", "+remap", "-layers", "Optimize", join(ROOT, "docs/pause.gif")]);
rmSync(folder, { recursive: true });
await browser.close();
await server.close();
