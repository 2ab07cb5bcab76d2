// Films the README's picture: the start page loses a deposit, and then rejects the stale write. It needs FFmpeg.
//
//     cargo xtask build && node tests/browser/readme_picture.mjs

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { DIST, ROOT, launch, serveDist } from "./lib.mjs";

const FRAME_MS = 120;
/** A stop stays until its caption can have been read. */
const MS_PER_WORD = 250;
const LAST_FRAME_MS = 8000;

const [server, browser] = [await serveDist({ site: DIST }), await launch()];
const tab = await browser.newPage({ viewport: { width: 1280, height: 620 }, serviceWorkers: "block" });
const playground = tab.locator("#playground");
const folder = mkdtempSync(join(tmpdir(), "lockscope-frames-"));
const frames = [];

/** The page's clock moves only between two frames, so a slow machine gives the same film. */
async function filmFrame(shownMs = FRAME_MS) {
  await tab.clock.runFor(FRAME_MS);
  const path = join(folder, `${frames.length}.png`);
  await tab.screenshot({ path, clip: await playground.boundingBox(), animations: "disabled" });
  frames.push(`file '${basename(path)}'\nduration ${shownMs / 1000}\n`);
}

async function filmUntil(words) {
  while (!(await playground.locator("[aria-live] p:visible", { hasText: words }).count())) await filmFrame();
  const caption = await playground.locator("[aria-live]").innerText();
  await filmFrame(caption.split(/\s+/).length * MS_PER_WORD);
}

/** The main button names each press, so the film needs no pointer. */
const pressMainButton = () => tab.locator("#main").dispatchEvent("click");

await tab.clock.install({ time: 0 });
await tab.goto(server.url);
await playground.locator("[aria-live] p:visible", { hasText: "Now pause A" }).waitFor();
await tab.clock.pauseAt(await tab.evaluate(() => Date.now() + 1000));
for (const stop of ["Now pause A", "Now wake A", "$20 is gone"]) {
  await filmUntil(stop);
  await pressMainButton();
}
await filmUntil("stale write is rejected");
writeFileSync(join(folder, "frames.txt"), frames.join(""));
execFileSync("ffmpeg", [
  "-y", "-loglevel", "error", "-f", "concat", "-i", join(folder, "frames.txt"),
  "-vf", "split[a][b];[a]palettegen=128[colours];[b][colours]paletteuse=dither=none",
  "-fps_mode", "vfr", "-final_delay", String(LAST_FRAME_MS / 10), join(ROOT, "docs/cluster.gif"),
]);
rmSync(folder, { recursive: true });
await browser.close();
await server.close();
