// Walks through a lesson's story.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { PHONE } from "./lesson_page.mjs";
import { DIST, ROOT, hurried, serveDist } from "./lib.mjs";
import { painted } from "./rest.mjs";

/** Options of `open`. A window of 1280 by 720 at 200 % zoom has 640 by 360 CSS pixels. */
export const SIZES = { window: {}, phone: PHONE, zoomed: { viewport: { width: 640, height: 360 } } };

const idsIn = (folder) => readdirSync(join(ROOT, folder))
  .filter((name) => name.endsWith(".md") && name !== "README.md")
  .map((name) => name.replace(/^\d+-|\.md$/g, ""));
export const LESSON_IDS = idsIn("lessons");
export const CASE_IDS = idsIn("lessons/cases");

/** The address of a story's first slide. The race's bare address opens its scoreboard instead. */
export const storyAddress = (id) => `#/lesson/${id}${id === "race-the-designs" ? "?part=story.opening" : ""}`;

/** The site with today's lessons. All tests of a process share its server, and so its profiles. */
export const TODAY = await serveDist({ site: DIST });
after(TODAY.close);

/** Opens an address of the site with today's lessons. */
export const openToday = (open, address, options = {}) => open(address, { url: TODAY.url, ...options });

export const main = (tab) => tab.locator("#main");
export const words = (tab) => tab.locator("#words");
export const slide = (tab) => tab.locator("#lesson").getAttribute("data-slide");

/** Waits until the story shows this slide. It may have to be read up to there. */
export const reaches = (tab, id) => hurried(tab, () => tab.locator(`#lesson[data-slide="${id}"]:not([data-playing])`).waitFor());

/**
 * Presses Page Down until the next slide is there. A second press skips the playback.
 * Returns the slide's id once the picture has adapted to the new words.
 */
export async function nextSlide(tab) {
  // One call into the page is quicker than a real key, and some tests turn hundreds of slides.
  const id = await tab.evaluate(async () => {
    const { dataset } = document.querySelector("#lesson");
    const left = dataset.slide;
    for (let presses = 0; dataset.slide === left; presses += 1) {
      if (presses > 3) throw new Error(`The story stays at ${left}.`);
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
      // No frame may pass before the next press.
      await Promise.resolve();
      dispatchEvent(new Event("flush"));
    }
    return dataset.slide;
  });
  await painted(tab);
  return id;
}

/** Calls `visit` with the id of each slide, from the one on screen to the end. */
export async function eachSlide(tab, visit) {
  for (let id = await slide(tab); ; id = await nextSlide(tab)) {
    await visit(id);
    if (id === "story.end") return;
  }
}

/** Presses the main button, and then taps each of these story controls before a frame has passed. */
export const pressWhilePlaying = (tab, ...selectors) => tab.evaluate(async (all) => {
  for (const selector of ["#main", ...all]) {
    document.querySelector(selector).dispatchEvent(new MouseEvent("click", { detail: 1, bubbles: true }));
    await Promise.resolve();
    dispatchEvent(new Event("flush"));
  }
}, selectors);
