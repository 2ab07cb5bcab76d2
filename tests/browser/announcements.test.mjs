// What a screen reader hears while the learner steps, scrubs and plays.

import assert from "node:assert/strict";
import { test } from "node:test";
import { RACE, dialog, pressKeys } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { atRest, painted } from "./rest.mjs";
import { changeSettings, openTools, playButton, showEveryMessage } from "./workbench.mjs";

/** Records each text of the live region with its time. A MutationObserver would report too late. */
async function listen(tab) {
  await tab.evaluate(() => {
    globalThis.heard = [];
    const { get, set } = Object.getOwnPropertyDescriptor(Node.prototype, "textContent");
    Object.defineProperty(document.querySelector("#said"), "textContent", {
      get,
      set(words) {
        globalThis.heard.push([Date.now(), words]);
        set.call(this, words);
      },
    });
  });
}

/** Returns the record and empties it. */
const takeHeard = (tab) => tab.evaluate(() => globalThis.heard.splice(0));

/** The playhead rests this long before its position is announced. */
const STILL_MS = 500;

/** Stops the clock that paces announcements. A busy machine would otherwise add rests between two moves. */
async function holdClock(tab) {
  await tab.evaluate(() => {
    globalThis.heldTime = Date.now();
    Date.now = () => globalThis.heldTime;
  });
  return {
    async advance(milliseconds) {
      await painted(tab);
      // The page reads the clock when its real timer fires. It cannot come to rest meanwhile, because it then sets another.
      const timer = await tab.evaluateHandle((more) => {
        globalThis.heldTime += more;
        return [...globalThis.pendingWork].find(({ what }) => what === "announcement");
      }, milliseconds);
      await tab.waitForFunction((work) => !globalThis.pendingWork.has(work), timer);
    },
  };
}

test("a step is said once, moving is silent until it is still, an injection is short", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Inspect");
  await listen(tab);
  assert.equal(await tab.locator("[aria-live]").count(), 1, "one region, and the log is none");
  await pressKeys(tab, "ArrowRight");
  await tab.locator('.stage[data-step="1"]').waitFor();
  await pressKeys(tab, "ArrowRight");
  await tab.locator('.stage[data-step="2"]').waitFor();
  const current = tab.locator(".entries [aria-current=step] span").last();
  const words = (await takeHeard(tab)).map(([, text]) => text);
  assert.equal(words.length, 2);
  assert.equal(words.at(-1), await current.innerText());

  const slider = tab.getByRole("slider", { name: "Position in the run" });
  const { x, y, width } = await slider.boundingBox();
  const clock = await holdClock(tab);
  await slider.hover({ position: { x: 20, y: 10 } });
  await tab.mouse.down();
  for (const share of [0.1, 0.3, 0.5]) {
    await tab.mouse.move(x + width * share, y + 10);
    await clock.advance(STILL_MS - 1);
  }
  await tab.mouse.up();
  assert.deepEqual(await takeHeard(tab), []);
  await clock.advance(STILL_MS);
  const moved = await takeHeard(tab);
  assert.equal(moved.length, 1, JSON.stringify(moved));
  assert.match(moved[0][1], /thinks it holds/);
  assert.equal(moved[0][1], await tab.locator(".stands").innerText());

  // A is paused here already, and is not paused twice.
  await pressKeys(tab, "]");
  await takeHeard(tab);
  await pressKeys(tab, "p");
  await dialog(tab).waitFor();
  await tab.keyboard.press("Enter");
  await dialog(tab).waitFor({ state: "detached" });
  const injected = await takeHeard(tab);
  assert.equal(injected.length, 1);
  assert.ok(injected[0][1].split(/\s+/).length <= 12, injected[0][1]);
}));

test("while it plays only decisions are said, and never two within a second and a half", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Inspect");
  await showEveryMessage(tab);
  await tab.getByRole("combobox", { name: "Speed" }).selectOption({ label: "0.5×" });
  await listen(tab);
  await playButton(tab).click();
  await tab.waitForFunction(() => globalThis.heard.length >= 3);
  const words = (await takeHeard(tab)).slice(0, 3);
  await pressKeys(tab, "End");
  await tab.getByRole("combobox", { name: "Show" }).selectOption({ label: "Decisions" });
  const log = await tab.locator(".entries").innerText();
  for (const [, text] of words) assert.ok(log.includes(text), text);
  for (const [before, after] of words.slice(1).map((w, i) => [words[i], w])) {
    assert.ok(after[0] - before[0] >= 1450, `${before} then ${after}`);
  }
}));

test("announcements can be switched off", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await changeSettings(tab, (sheet) => sheet.getByRole("combobox", { name: /screen reader/ }).selectOption({ label: "Nothing" }));
  await listen(tab);
  await pressKeys(tab, "ArrowRight", "ArrowRight");
  await atRest(tab);
  assert.deepEqual(await takeHeard(tab), []);
}));
