// The first lesson's stage: its number fields, its time line and its verdict.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, hash, openLesson, step, verdict } from "./lesson_page.mjs";
import { focusIs, page } from "./lib.mjs";
import { drawn } from "./rest.mjs";
import { TODAY } from "./story.mjs";

const part = (open, id, options) => openLesson(open, `#/lesson/break-it?part=${id}`, { url: TODAY.url, ...options });
const result = (tab) => verdict(tab).innerText();

async function middle(locator) {
  const box = await locator.boundingBox();
  return [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)];
}

async function enter(tab, text) {
  await tab.keyboard.type(text);
  await tab.keyboard.press("Enter");
}

/** Whether the news lies inside the stage and under its header. */
const newsInSight = (tab) => tab.evaluate(() => {
  const [news, stage, head] = [".news-area", "#stage", ".stage-head"].map((s) => document.querySelector(s).getBoundingClientRect());
  return Math.min(news.top - head.bottom, stage.bottom - news.bottom, news.left - stage.left, stage.right - news.right) >= -1;
});

test("a number in the words is typed, keeps the focus under new words, and leads back", page(async ({ open }) => {
  const tab = await part(open, "expired&view=diagram");
  const before = await hash(tab);
  await tab.locator("#live-pause").click();
  await enter(tab, "20");
  assert.equal(await tab.locator("#duration-0").count(), 0, "the picture does not foretell the waking");
  await enter(tab, "5");
  assert.equal(await tab.locator("#duration-0").inputValue(), "5");
  assert.equal(await result(tab), "Safe: balance is $130");
  await focusIs(tab, "live-pause");
  await enter(tab, "12");
  assert.equal(await hash(tab), before);
}));

test("bad input gets a message, Escape restores, and leaving the field applies it", page(async ({ open }) => {
  const tab = await part(open, "expired");
  const [field, before] = [tab.locator("#live-pause"), await hash(tab)];
  await field.focus();
  await enter(tab, "long");
  await tab.getByRole("alert").filter({ hasText: "Enter a value from 0.001 to 600 seconds." }).waitFor();
  await accessible(tab);
  for (const key of ["Escape", "ArrowUp", "Shift+ArrowUp"]) await tab.keyboard.press(key);
  assert.equal(await field.inputValue(), "13.1");
  await tab.keyboard.press("Escape");
  assert.deepEqual([await field.inputValue(), await hash(tab)], ["12", before]);
  await tab.getByRole("spinbutton", { name: /TTL/ }).fill("30");
  await tab.keyboard.press("Tab");
  assert.equal(await result(tab), "Safe: balance is $130");
  await focusIs(tab, "live-pause");
}));

test("the duration in the picture is a tab stop in the diagram's place, and keeps the focus", page(async ({ open }) => {
  const tab = await part(open, "lost");
  await tab.locator("#duration-0").focus();
  await enter(tab, "9.5");
  assert.equal(await result(tab), "Lost update: $10 is gone");
  await focusIs(tab, "duration-0");
  await tab.keyboard.press("Shift+Tab");
  assert.equal(await tab.locator(".durations:focus-within").count(), 0);
  assert.equal(await tab.locator(".stage-scroll:focus").count(), 0);
}));

test("the mouse drags a number, and one undo takes the whole drag back", page(async ({ open }) => {
  const tab = await part(open, "lost");
  const before = await hash(tab);
  const [x, y] = await middle(tab.locator("#duration-0"));
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  await tab.mouse.move(x - 100, y, { steps: 10 });
  await drawn(tab);
  assert.equal(await result(tab), "Safe: balance is $130");
  await tab.mouse.up();
  assert.equal(await tab.locator("#duration-0").inputValue(), "7");
  await tab.keyboard.press("Control+z");
  assert.equal(await hash(tab), before);
}));

test("a finger drags a number in the words, and a tap selects it", page(async ({ open }) => {
  const tab = await part(open, "expired", PHONE);
  const field = tab.locator("#live-pause");
  const [x, y] = await middle(field);
  const client = await tab.context().newCDPSession(tab);
  const touch = (type, touchPoints) => client.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", [{ x, y }]);
  for (const by of [20, 30, 40]) await touch("touchMove", [{ x: x + by, y }]);
  await tab.locator('#live-pause[aria-valuenow="14"]').waitFor();
  // eslint-disable-next-line no-restricted-syntax -- the finger must rest, or Chromium sees a fling and takes the next tap as its end
  await tab.waitForTimeout(200);
  await touch("touchEnd", []);
  await field.tap();
  await focusIs(tab, "live-pause");
  await enter(tab, "20");
  assert.equal(await field.inputValue(), "20");
}));

test("a finger finds 11 s on the time line, and the page says who holds the lock", page(async ({ open }) => {
  const tab = await part(open, "lost", { ...PHONE, explores: true });
  const slider = tab.getByRole("slider");
  const [{ x, y, width }, end] = [await slider.boundingBox(), await slider.getAttribute("aria-valuemax")];
  await tab.touchscreen.tap(x + width * 11 / end + 2, y + 12);
  assert.equal(await tab.locator(".timeline-head").innerText(), "11.00 s");
  assert.equal(await verdict(tab).textContent(), "A thinks it holds the lock, but B has it.");
  await button(tab, "Step back").tap();
  const before = await step(tab);
  await button(tab, "Step back").tap();
  assert.ok(await step(tab) < before);
  await tab.getByRole("slider").press("ArrowRight");
  assert.equal(await step(tab), before);
}));

test("the verdict opens its full sentence", page(async ({ open }) => {
  const tab = await part(open, "lost");
  await button(tab, "Lost update: $20 is gone").click();
  await verdict(tab).getByText(/overwrote Client B.s value 120/).waitFor();
  await accessible(tab);
}));

test("the news stays in sight after a resize and after every step", page(async ({ open }) => {
  const tab = await part(open, "lost&view=diagram", { explores: true });
  await tab.setViewportSize({ width: 360, height: 520 });
  await tab.waitForFunction(() => document.querySelector("#stage").scrollTop > 0);
  for (let left = await step(tab); left > 0; left = await step(tab)) {
    assert.ok(await newsInSight(tab), `step ${left}`);
    await tab.getByRole("slider").press("ArrowLeft");
  }
}));
