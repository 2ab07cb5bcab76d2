// Playing and stepping through a run, with and without motion.

import assert from "node:assert/strict";
import { test } from "node:test";
import { RACE, button, openLesson, pressKeys, stage, step, verdict } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { atRest, framesRequested } from "./rest.mjs";
import { main, nextSlide, slide } from "./story.mjs";
import { changeSettings, openTools, playButton, showTools } from "./workbench.mjs";

/** Plays the run until it stops by itself. */
async function play(tab) {
  await tab.getByRole("combobox", { name: "Speed" }).selectOption({ label: "4×" });
  await playButton(tab).click();
  await playButton(tab).waitFor();
}

test("playing stops at the first harm, and the verdict tells nothing that comes later", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await play(tab);
  assert.match(await verdict(tab).innerText(), /^Lost update/);
  assert.equal(await slide(tab), "corrupted");
  // The invariant fails a moment later.
  assert.doesNotMatch(await verdict(tab).textContent(), /90 instead of 80/);
  await pressKeys(tab, "End");
  await verdict(tab).getByRole("button").click();
  await verdict(tab).getByText("90 instead of 80").waitFor();
}));

test("nothing starts by itself, and nothing is drawn while time stands", page(async ({ open }) => {
  const tab = await open("", { started: false });
  await tab.addInitScript(() => {
    globalThis.framesAsked = 0;
    const real = globalThis.requestAnimationFrame.bind(globalThis);
    globalThis.requestAnimationFrame = (call) => { globalThis.framesAsked++; return real(call); };
  });
  await tab.goto(`${tab.url()}lessons/lease-expiration.html`);
  await stage(tab).waitFor();
  await atRest(tab);
  // eslint-disable-next-line no-restricted-syntax -- the page does not count long timers, and one of them might start the run.
  await tab.waitForTimeout(3000);
  assert.equal(await step(tab), 0);
  assert.equal(await tab.evaluate(() => globalThis.framesAsked), 0);

  await tab.getByRole("button", { name: "Go on" }).click();
  await main(tab).click();
  await tab.waitForFunction(() => globalThis.framesAsked > 3, null, { polling: 50 });
  while ((await slide(tab)) !== "question.1") await nextSlide(tab);
  const asked = await tab.evaluate(() => globalThis.framesAsked);
  await atRest(tab);
  assert.equal(await framesRequested(tab), 0);
  assert.equal(await tab.evaluate(() => globalThis.framesAsked), asked);
}));

test("the buttons step by an event or by a part, and lead to the start", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await showTools(tab, "Inspect");
  for (const [name, wanted] of [["Step forward", 1], ["Step forward", 2], ["Step back", 1], ["To the start", 0]]) {
    await button(tab, name).click();
    assert.equal(await step(tab), wanted, name);
  }
  await tab.getByRole("combobox", { name: "Step by" }).selectOption({ label: "part" });
  await button(tab, "Step forward").click();
  assert.equal(await slide(tab), "granted");
}));

/** Runs in the page. Sets `moved` when a frame shows a message in flight or an animation. */
function watchMotion() {
  globalThis.moved = false;
  const look = () => {
    const flies = [...document.querySelectorAll(".dot")].some((dot) => dot.checkVisibility({ visibilityProperty: true }));
    globalThis.moved ||= flies || document.getAnimations().some(({ transitionProperty }) => transitionProperty !== "pointer-events");
    requestAnimationFrame(look);
  };
  look();
}

test("reduced motion, from the system or from the settings, moves nothing and tells the same", page(async ({ open }) => {
  const played = async (reducedMotion, label) => {
    const tab = await openLesson(open, RACE, { reducedMotion });
    if (label) await changeSettings(tab, (sheet) => sheet.getByRole("combobox", { name: "Motion" }).selectOption({ label }));
    await showTools(tab, "Inspect");
    await tab.evaluate(watchMotion);
    await play(tab);
    return { moved: await tab.evaluate(() => globalThis.moved), log: await tab.locator(".entries").innerText() };
  };
  const { moved, log } = await played("no-preference");
  assert.ok(moved);
  assert.deepEqual(await played("reduce"), { moved: false, log });
  assert.deepEqual(await played("no-preference", "Reduced"), { moved: false, log });
}));
