// The core course on a small phone: a thumb reaches everything, and no control changes its meaning under a finger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CORE, PHONE, button } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { main, openToday, pressWhilePlaying, reaches, slide } from "./story.mjs";

const SMALL = { ...PHONE, viewport: { width: 360, height: 640 }, reducedMotion: "reduce" };

test("each answer in the core is large enough for a thumb, and within its reach", page(async ({ open }) => {
  for (const id of CORE) {
    const tab = await openToday(open, `#/lesson/${id}?part=question.1`, SMALL);
    const boxes = await tab.locator("button.answer").evaluateAll((all) => all.map((answer) => answer.getBoundingClientRect().toJSON()));
    const foot = (await main(tab).boundingBox()).y;
    assert.ok(boxes.length > 1 && boxes.every(({ height, top, bottom }) => height >= 44 && top > foot / 2 && bottom <= foot), id);
    await tab.close();
  }
}));

test("an exercise's hints open over the page, and close for its solution", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=story.end", SMALL);
  await button(tab, "Exercise").tap();
  await button(tab, "Hints").tap();
  assert.ok(await tab.locator("#task-steps").evaluate((sheet) => sheet.scrollHeight <= sheet.clientHeight));
  await button(tab, "Show a solution").tap();
  await tab.locator("#task-steps").waitFor({ state: "hidden" });
}));

test("a finger that lands just after time has stopped presses nothing", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration", PHONE);
  await pressWhilePlaying(tab);
  const isHit = await main(tab).evaluate(async (button) => {
    const frame = () => new Promise(requestAnimationFrame);
    const { x, y, width, height } = button.getBoundingClientRect();
    const isUnderFinger = () => button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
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
  await pressWhilePlaying(tab, ".skip");
  assert.equal(await slide(tab), "question.1");
  assert.equal(await tab.locator(".skip").count(), 0);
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
  await tab.getByRole("button", { name: /^A: write/ }).tap();
  await button(tab, "Delay the request").tap();
  await main(tab).getByText("Deliver").tap({ timeout: 60_000 });
  await tab.getByText("Solved", { exact: true }).waitFor({ timeout: 60_000 });
}));
