// The core course on a small phone: nothing is cut off, and no control changes its meaning under a finger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { PHONE, button } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { eachSlide, main, nextSlide, openToday, pressWhilePlaying, reaches, slide } from "./story.mjs";

const CORE = ["lease-expiration", "fencing-tokens", "one-redis", "zookeeper-recipe", "redlock", "ask-the-resource"];
const SMALL = { ...PHONE, viewport: { width: 360, height: 640 }, reducedMotion: "reduce" };

/** What reaches out of its region, and each answer that is too small or too far up for a thumb. */
function flaws() {
  const box = (element) => element.getBoundingClientRect();
  const cutOff = (region, parts) => [...document.querySelectorAll(`${region} :is(${parts})`)]
    .filter((part) => box(part).bottom > box(part.closest(region)).bottom + 1);
  const answers = [...document.querySelectorAll("button.answer")].filter((one) => box(one).height < 44 || box(one).top < innerHeight / 2);
  return [...cutOff("#words", "p, pre, .answer, .plain"), ...cutOff(".cluster-scroll", "[data-node]"), ...answers].map((one) => one.textContent);
}

/** Gives each answer to the question on screen, and looks at the cluster beside its feedback. */
async function eachAnswer(tab, question) {
  for (let place = 0; place < await tab.locator("button.answer").count(); place += 1) {
    await tab.locator("button.answer").nth(place).tap();
    await reaches(tab, question.replace("question", "answer"));
    await button(tab, "Cluster").tap();
    assert.deepEqual(await tab.evaluate(flaws), [], `${question}, answer ${place + 1}`);
    await button(tab, "Back").tap();
    await reaches(tab, question);
  }
}

for (const id of CORE) {
  test(`${id}: each part, question and answer shows whole`, page(async ({ open }) => {
    const tab = await openToday(open, `#/lesson/${id}`, SMALL);
    await eachSlide(tab, async (part) => {
      if (part !== "story.end") assert.deepEqual(await tab.evaluate(flaws), [], part);
      if (part.startsWith("question")) await eachAnswer(tab, part);
    });
  }));
}

for (const id of CORE) {
  test(`${id}: the exercise shows whole, also its hints and each step of its solution`, page(async ({ open }) => {
    const tab = await openToday(open, `#/lesson/${id}?part=story.end`, SMALL);
    await button(tab, "Exercise").tap();
    await button(tab, "Hints").waitFor();
    assert.deepEqual(await tab.evaluate(flaws), []);
    await button(tab, "Hints").tap();
    assert.ok(await tab.locator("#task-steps").evaluate((sheet) => sheet.scrollHeight <= sheet.clientHeight));
    await button(tab, "Show a solution").tap();
    await tab.locator("#task-steps").waitFor({ state: "hidden" });
    for (const key of ["End", "Home", ...Array(24).fill("ArrowRight")]) {
      await tab.keyboard.press(key);
      assert.deepEqual(await tab.evaluate(flaws), [], key);
    }
  }));
}

test("a misplaced pause shows its whole feedback, on a short phone and a tall one", page(async ({ open }) => {
  for (const viewport of [SMALL.viewport, PHONE.viewport]) {
    const tab = await openToday(open, "#/lesson/lease-expiration", { ...SMALL, viewport });
    while (!(await tab.locator(".pause-places").count())) await nextSlide(tab);
    await tab.locator(".pause-places").getByRole("button", { name: "read" }).tap();
    await tab.locator("#words .feedback").waitFor();
    assert.deepEqual(await tab.evaluate(flaws), []);
  }
}));

test("a finger that lands just after time has stopped presses nothing", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration", PHONE);
  await pressWhilePlaying(tab);
  const isHit = await main(tab).evaluate(async (button) => {
    const frame = () => new Promise(requestAnimationFrame);
    const { x, y, width, height } = button.getBoundingClientRect();
    const isUnderFinger = () => document.elementFromPoint(x + width / 2, y + height / 2) === button;
    while (button.ariaDisabled) await frame();
    const atOnce = isUnderFinger();
    await Promise.all(button.getAnimations().map((guard) => guard.finished));
    return { atOnce, later: isUnderFinger() };
  });
  assert.deepEqual(isHit, { atOnce: false, later: true });
}));

test("a tap on the playing main button does nothing, and a late tap on Skip finds no button", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration", PHONE);
  await pressWhilePlaying(tab, "#main", "#main", "#main");
  await reaches(tab, "add-check");
  await pressWhilePlaying(tab, ".play");
  assert.equal(await slide(tab), "question.1");
  assert.equal(await tab.locator(".story-controls :is(.play, .stop)").count(), 0);
  // A question takes the first tap, however early it comes.
  await pressWhilePlaying(tab);
  await reaches(tab, "answer.1");
}));

test("Redlock's exercise is solved by taps, and leads to the next lesson", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock?part=story.end", SMALL);
  await button(tab, "Exercise").tap();
  assert.equal(await tab.locator(".task :is(input, [role=switch])").count(), 0);
  while (!(await tab.locator(".cluster").getByText("Has the lock").count())) await tab.keyboard.press("ArrowRight");
  await tab.locator(".cluster").getByRole("button", { name: /Redis 4/ }).first().tap();
  await tab.getByRole("menuitem", { name: "Crash and restart Redis 4" }).tap();
  await main(tab).tap();
  await tab.getByText("Solved", { exact: true }).waitFor({ timeout: 60_000 });
  await button(tab, "Next lesson: Optimistic locking, or no lock").waitFor({ timeout: 60_000 });
}));

test("a write that has already arrived can be delayed, which solves the first exercise", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration?part=story.end", SMALL);
  await button(tab, "Exercise").tap();
  await button(tab, "Sequence diagram").tap();
  await main(tab).tap();
  await tab.getByText("Not reached yet").waitFor({ timeout: 60_000 });
  const write = tab.locator("#stage [data-event] text", { hasText: /100\s\+\s10/ }).first();
  await write.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await write.boundingBox();
  await tab.touchscreen.tap(x + width / 2, y + height / 2);
  await button(tab, "Delay this message").tap();
  await main(tab).getByText("Deliver").tap({ timeout: 60_000 });
  await tab.getByText("Solved", { exact: true }).waitFor({ timeout: 60_000 });
}));
