// The core course on a small phone: a thumb reaches everything, and no control changes its meaning under a finger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CORE, PHONE, button } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { main, openToday, pressWhilePlaying, reaches, slide } from "./story.mjs";
import { band, dragTo, filled, outcomes } from "./timing.mjs";

/** Runs play at their own pace here, so there is a wait to skip. */
const SLOWLY = { ...PHONE, viewport: { width: 360, height: 640 } };
const SMALL = { ...SLOWLY, reducedMotion: "reduce" };

test("each answer in the core is large enough for a thumb, and within its reach", page(async ({ open }) => {
  for (const id of CORE) {
    const tab = await openToday(open, `#/lesson/${id}?part=question.1`, SMALL);
    const boxes = await tab.locator("button.answer").evaluateAll((all) => all.map((answer) => answer.getBoundingClientRect().toJSON()));
    const foot = (await main(tab).boundingBox()).y;
    assert.ok(boxes.length > 1 && boxes.every(({ height, top, bottom }) => height >= 44 && top > foot / 2 && bottom <= foot), id);
    await tab.close();
  }
}));

test("an exercise's hint comes into sight when it is opened", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=story.end", SMALL);
  await button(tab, "Try the exercise").tap();
  await tab.getByText("A hint").tap();
  await tab.waitForFunction(() => {
    const { left, bottom } = document.querySelector(".hint > p:last-child").getBoundingClientRect();
    return document.elementFromPoint(left + 30, bottom - 12)?.closest(".hint");
  });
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
  assert.equal(await slide(tab), "beat-it");
  assert.equal(await tab.locator(".skip").count(), 0);
  await pressWhilePlaying(tab, ".skip");
  // A question takes the first tap, however early it comes.
  await pressWhilePlaying(tab);
  await reaches(tab, "answer.1");
}));

/** Does a press that starts time, and skips the wait. */
async function tapAndSkip(tab, control) {
  await control.tap();
  await tab.locator(".skip").tap();
  await tab.locator("#lesson:not([data-playing])").waitFor();
}

async function tapInMenu(tab, node, item) {
  await tab.locator(".cluster").getByRole("button", { name: node }).first().tap();
  await tapAndSkip(tab, tab.getByRole("menuitem", { name: item }));
}

test("a goal on the cluster is missed, explained, and met by a second attempt", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock?part=two-holders", SLOWLY);
  await tapInMenu(tab, /Redis 1/, "Crash and restart Redis 1");
  assert.match(await tab.locator(".attempt").innerText(), /^Not yet\. B still gets only two votes/);
  await tapInMenu(tab, /Redis 3/, "Crash and restart Redis 3");
  assert.equal(await tab.locator(".attempt").innerText(), "You did it.");
  await main(tab).tap();
  await reaches(tab, "split-brain");
  await pressWhilePlaying(tab, ".skip");
  await tab.getByRole("button", { name: /Any key that it forgot/ }).tap();
  assert.match(await tab.locator("#words").innerText(), /^Right/);
}));

test("a goal about a length opens on the timing diagram, whose band is covered until it is met", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=slip-in", SMALL);
  await filled(tab);
  assert.deepEqual(await outcomes(tab), ["covered"]);
  await dragTo(tab, band(tab), 0.2);
  await tab.getByText(/Not yet\. A’s write arrived before B read/).first().waitFor();
  await dragTo(tab, band(tab), 0.55);
  await tab.locator(".attempt.is-met").waitFor();
  assert.ok(!(await outcomes(tab)).includes("covered"));
}));

test("an exercise opens on its rows, says what is missing, and explains the solution", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration?part=story.end", SLOWLY);
  const addFault = async (row, choice) => {
    await tab.getByRole("button", { name: row }).tap();
    await tapAndSkip(tab, button(tab, choice));
  };
  await button(tab, "Try the exercise").tap();
  await addFault(/^B: write/, "Lose the reply");
  await tab.locator(".task-goal").getByText(/Still missing: B gets the lock before/).waitFor();
  await button(tab, "Start again").tap();
  await addFault(/^A: write/, "Delay the request");
  await main(tab).getByText("Deliver").tap();
  await tab.locator(".is-solved").getByText(/while the write was on its way/).waitFor();
  await button(tab, "Next lesson: Fencing tokens").waitFor();
}));

test("the exercise can be skipped", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock?part=story.end", SMALL);
  await button(tab, /^Next lesson/).tap();
  await tab.waitForURL(/ask-the-resource/);
}));
