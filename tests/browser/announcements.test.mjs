// What a screen reader hears while the learner steps, scrubs and plays.

import assert from "node:assert/strict";
import { test } from "node:test";
import { RACE, dialog, pressKeys } from "./lesson_page.mjs";
import { page, passes } from "./lib.mjs";
import { changeSettings, openTools, tool } from "./workbench.mjs";

/** Records each text of the live region with its time. A MutationObserver would report too late. */
async function listen(tab) {
  await tab.evaluate(() => {
    globalThis.heard = [];
    const { get, set } = Object.getOwnPropertyDescriptor(Node.prototype, "textContent");
    Object.defineProperty(document.querySelector("#said"), "textContent", {
      get,
      set(words) {
        globalThis.heard.push([performance.now(), words]);
        set.call(this, words);
      },
    });
  });
}

/** Returns the record and empties it. */
const takeHeard = (tab) => tab.evaluate(() => globalThis.heard.splice(0));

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
  await slider.hover({ position: { x: 20, y: 10 } });
  await tab.mouse.down();
  // The page moves the pointer by its own timer, so that a busy machine adds no rests.
  const last = await slider.evaluate(async (line) => {
    const { left, width } = line.getBoundingClientRect();
    const move = (share) => line.dispatchEvent(new PointerEvent("pointermove", { pointerId: 1, clientX: left + width * share, bubbles: true }));
    globalThis.heard.length = 0;
    for (const share of [0.1, 0.2, 0.3]) {
      const next = new Promise((resolve) => { setTimeout(resolve, 100); });
      move(share);
      await next;
    }
    const now = performance.now();
    move(0.5);
    return now;
  });
  await tab.mouse.up();
  await passes(tab, 900);
  const moved = await takeHeard(tab);
  assert.equal(moved.length, 1, JSON.stringify(moved));
  assert.ok(moved[0][0] - last > 300, "it was still for a while");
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
  await tab.getByRole("combobox", { name: "Speed" }).selectOption({ label: "0.5×" });
  await listen(tab);
  await tool(tab, "Play the run").click();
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
  await passes(tab, 600);
  assert.deepEqual(await takeHeard(tab), []);
}));
