// No result is off the screen: every slide of every lesson, in a window and on a phone.
// The phone also takes a fifth of the cases, and a zoomed window a quarter of the lessons.
//
// ALL_CASES=1 takes every lesson at each size, and every case.

import assert from "node:assert/strict";
import { test } from "node:test";
import { go, page, sample } from "./lib.mjs";
import { CASE_IDS, LESSON_IDS, SIZES, eachSlide, openToday, storyAddress } from "./story.mjs";

const IDS = { window: LESSON_IDS, zoomed: sample(LESSON_IDS, 4, 1), phone: [...LESSON_IDS, ...sample(CASE_IDS, 5, 0)] };

/** Runs in the page. Names what is not wholly in sight. */
function outOfSight() {
  const box = (selector) => document.querySelector(selector)?.getBoundingClientRect().toJSON();
  const screen = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const picture = { ...box(".stage-scroll"), top: box(".stage-head")?.bottom };
  const within = (inner, outer) => inner.left >= outer.left - 1 && inner.right <= outer.right + 1
    && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1;
  const begun = Number(document.querySelector(".stage").dataset.step) > 0;
  const result = box(".sweep") ? ["#sweep-pin", box("#stage")] : ["#verdict", screen];
  const needed = [["#main", screen], result, ["#stage", screen], ["#words h1", box("#words")]];
  const ifThere = [[".news .switch", screen], [".ring > *", picture], [".answer.happened", box("#words")]];
  if (box(".cluster")) needed.push([".client-tier", box("#stage")]);
  else (begun ? needed : ifThere).push([".news-area", picture]);
  const lost = [...needed, ...ifThere.filter(([selector]) => box(selector))]
    .filter(([selector, frame]) => !box(selector) || !within(box(selector), frame))
    .map(([selector]) => selector);
  const marks = [...document.querySelectorAll(".news-area, .picture text")].map((mark) => mark.getBoundingClientRect().bottom);
  if (box(".picture")?.bottom > Math.max(picture.bottom, ...marks) + 32) lost.push("the picture scrolls into blank space");
  const { scrollWidth, scrollHeight } = document.documentElement;
  return scrollWidth > innerWidth || scrollHeight > innerHeight ? [...lost, "the page can scroll"] : lost;
}

/** Runs in the page. Counts the visible controls outside the picture, the words, and the cluster's words apart. Figures are no words. */
function firstSight() {
  const seen = (element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".aloud, .picture-tabs, .picture-titles");
  const controls = [...document.querySelectorAll("a[href], button, input, select, textarea, summary, [role=slider]")];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const count = { controls: controls.filter((control) => seen(control) && !control.closest(".stage")).length, words: 0, clusterWords: 0 };
  while (walker.nextNode()) {
    const { parentElement, data } = walker.currentNode;
    const words = data.replace(/\d\s?m?s\b/g, "").split(/\s+/).filter((word) => /\p{L}/u.test(word));
    if (seen(parentElement)) count[parentElement.closest(".cluster") ? "clusterWords" : "words"] += words.length;
  }
  return count;
}

for (const [size, options] of Object.entries(SIZES)) {
  test(`${size}: a lesson opens with little, and keeps its news in sight`, page(async ({ open }) => {
    const tab = await openToday(open, "", { ...options, reducedMotion: "reduce" });
    const faults = [];
    for (const id of IDS[size]) {
      await go(tab, storyAddress(id));
      const { controls, words, clusterWords } = await tab.evaluate(firstSight);
      // A lesson may open on both pictures, and each arrow of the diagram has words.
      if (controls > 12 || words > 100) faults.push(`${id} opens with ${controls} controls and ${words} words`);
      // Five servers or SQL statements need more words than a newcomer should meet.
      if (clusterWords > (LESSON_IDS.slice(0, 10).includes(id) ? 40 : 60)) faults.push(`${id} opens with ${clusterWords} words in its cluster`);
      await eachSlide(tab, async (slide) => {
        faults.push(...(await tab.evaluate(outOfSight)).map((what) => `${id}, ${slide}: ${what}`));
      });
    }
    assert.deepEqual(faults, []);
  }));
}
