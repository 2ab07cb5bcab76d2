// Films the README's picture: the start page's first story, from the pause to the retry. It needs ImageMagick.
//
//     cargo xtask build && node tests/browser/readme_picture.mjs

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DIST, ROOT, launch, serveDist } from "./lib.mjs";

/** How long a moving frame is shown, in milliseconds. */
const FRAME_MS = 80;
/** The film runs faster than the page, so that a visitor sees it to its end. */
const SPEED = 1.5;
const MOST_FRAMES = 120;
/** The caption at each stop of the story, and how many milliseconds the film rests there. */
const STOPS = [["Now pause A", 2000], ["Now wake A", 2500], ["$20 is gone", 3000], ["stale write is rejected", 3500], ["have arrived: $130", 4000]];

const [server, browser] = [await serveDist({ site: DIST }), await launch()];
const tab = await browser.newPage({ viewport: { width: 1000, height: 640 }, serviceWorkers: "block" });
// With a clock that only this script advances, the frames are evenly spaced on a slow machine too.
await tab.clock.install();
await tab.goto(server.url);
const playground = tab.locator("#playground");
await tab.locator("#playground:not(:has([data-still])) > .play").waitFor();
await tab.evaluate(() => document.fonts.ready);
await tab.clock.pauseAt(await tab.evaluate(() => Date.now() + 5000));
// The film ends above the playback controls, and that edge would cut through the list of steps.
await playground.locator(".panel-steps").evaluate((steps) => { steps.style.visibility = "hidden"; });
const whole = await playground.boundingBox();
const controls = await playground.locator(".transport").boundingBox();
const clip = { ...whole, height: controls.y - whole.y };

const folder = mkdtempSync(join(tmpdir(), "lockscope-frames-"));

/** Plays until a caption shows, and returns a GIF of that. All frames at once would exceed ImageMagick's default limits. */
async function filmUntil(caption, rest, name) {
  const frames = [];
  const addFrame = async (played, shown) => {
    const path = join(folder, `${name}-${frames.length}.png`);
    await tab.clock.runFor(played);
    await tab.screenshot({ path, clip, animations: "disabled" });
    frames.push(["-delay", `${shown}x1000`, path]);
  };
  while (await playground.locator(".caption p:visible", { hasText: caption }).count() === 0) {
    if (frames.length >= MOST_FRAMES) throw new Error(`The story has not reached the caption "${caption}".`);
    await addFrame(FRAME_MS * SPEED, FRAME_MS);
  }
  await addFrame(rest, rest);
  const path = join(folder, `${name}.gif`);
  execFileSync("convert", [...frames.flat(), "+dither", "+remap", "-layers", "Optimize", path]);
  return path;
}

const parts = [];
for (const [index, [caption, rest]] of STOPS.entries()) {
  if (index > 0) await playground.locator(".main-button").dispatchEvent("click");
  parts.push(await filmUntil(caption, rest, index));
}
execFileSync("convert", [...parts, "-loop", "0", join(ROOT, "docs/pause.gif")]);
rmSync(folder, { recursive: true });
await browser.close();
await server.close();
