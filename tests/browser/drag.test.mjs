// Editing a pause: dragging its edges, typing its length, and finding the threshold.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { eventually } from "./engines/poll.mjs";
import { edits, hash, openLesson } from "./lesson_page.mjs";
import { LESSONS, ROOT, below, focusIs, page, shot } from "./lib.mjs";
import { address, atRest, framesRequested, painted } from "./rest.mjs";

const FILE = `${LESSONS}/05-lease-expiration.md`;
const PAUSE = "pause client-a before write#1 for 12s";
const LESSON = "#/lesson/lease-expiration?workbench=1";
const SEEN = `${LESSON}&event=81`;

const verdict = (tab) => tab.locator("#verdict").innerText();
const end = (tab) => tab.locator(".grip-end").first();
const start = (tab) => tab.locator(".grip:not(.grip-end)").first();
const length = (tab) => tab.getByRole("spinbutton", { name: "Length of the pause of Client A, seconds" }).first();

const lesson = (open, where = SEEN, options) => openLesson(open, where, options);

async function middle(locator) {
  const box = await locator.boundingBox();
  return [box.x + box.width / 2, box.y + box.height / 2];
}

/** The command line's result for a run with this edit instead of the lesson's. */
function native(edit) {
  // Edits are added to a variant's own, so the lesson is given without its pause.
  const text = readFileSync(join(ROOT, FILE), "utf8").replace(`edits = ["${PAUSE}"]`, "edits = []");
  return lockscope(["run", "-", "--edit", edit], text);
}

/** Records each frame's duration, from its callback to the end of the rendering that it causes. */
async function timed(tab) {
  await tab.evaluate(() => {
    const request = globalThis.requestAnimationFrame.bind(globalThis);
    globalThis.frameTimes = [];
    globalThis.requestAnimationFrame = (work) => {
      let began = 0;
      const id = request((now) => {
        began = performance.now();
        work(now);
      });
      // This callback runs in the same frame, after the microtasks of the first.
      request(() => globalThis.frameTimes.push(performance.now() - began));
      return id;
    };
  });
}

test("a pause is shortened with the mouse: the run changes on the way, and all of it is one undo", page(async ({ open, t }) => {
  const tab = await lesson(open);
  const before = [await hash(tab), await edits(tab)];
  const [x, y] = await middle(end(tab));
  await timed(tab);
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  const seen = new Set();
  for (let up = 2; up <= 220; up += 2) {
    await tab.mouse.move(x, y - up);
    await tab.evaluate(() => new Promise(requestAnimationFrame));
    if (up % 20) continue;
    seen.add((await verdict(tab)).split(":")[0]);
    const [, now] = await middle(end(tab));
    assert.ok(Math.abs(now - (y - up)) <= 6, `the edge is at ${now}, the pointer at ${y - up}`);
    assert.match(await tab.locator(".grip-says").innerText(), /^paused [\d.]+ m?s$/);
  }
  await shot(tab, "hands-drag");
  const times = (await tab.evaluate(() => globalThis.frameTimes)).filter((time) => time > 0.1).sort((a, b) => a - b);
  const at = (share) => times[Math.floor((times.length - 1) * share)].toFixed(1);
  t.diagnostic(`${times.length} frames of dragging: median ${at(0.5)} ms, 95 of 100 within ${at(0.95)} ms`);
  assert.ok(seen.has("Lost update") && seen.has("Harmless"), [...seen].join(", "));

  await tab.mouse.up();
  await tab.locator(".grip-says").waitFor({ state: "detached" });
  assert.match((await edits(tab))[0], /^pause client-a before write#1 for \d+0ms$/);
  const after = [await hash(tab), await edits(tab)];
  assert.equal(await tab.locator(".grip-field").count(), 0, "a drag is no click");
  await tab.keyboard.press("Control+z");
  assert.deepEqual([await hash(tab), await edits(tab)], before);
  await tab.keyboard.press("Control+Shift+z");
  assert.deepEqual([await hash(tab), await edits(tab)], after);
}));

test("Escape takes a drag back, and with Shift a hand is exact to the millisecond", page(async ({ open }) => {
  const tab = await lesson(open);
  const before = [await hash(tab), await edits(tab), await address(tab)];
  const [x, y] = await middle(end(tab));
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  await tab.keyboard.down("Shift");
  const exact = [];
  for (let up = 5; up < 60; up += 3) {
    await tab.mouse.move(x, y - up);
    await tab.evaluate(() => new Promise(requestAnimationFrame));
    exact.push((await edits(tab))[0]);
  }
  await tab.keyboard.up("Shift");
  assert.ok(exact.some((edit) => /[1-9]ms$/.test(edit)), exact.join(", "));
  await tab.keyboard.press("Escape");
  await tab.locator(".grip-says").waitFor({ state: "detached" });
  await tab.mouse.move(x, y - 200);
  await tab.mouse.up();
  await atRest(tab);
  assert.deepEqual([await hash(tab), await edits(tab), await address(tab)], before);
}));

test("the start of a pause is dragged: it moves as a whole", page(async ({ open }) => {
  const tab = await lesson(open);
  await tab.locator("#stage").evaluate((box) => box.scrollTo(0, 0));
  const [x, y] = await middle(start(tab));
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  await tab.mouse.move(x, y - 10);
  await tab.mouse.move(x, y - 24);
  await tab.locator(".grip-says").waitFor();
  assert.match(await tab.locator(".grip-says").innerText(), /^from \d/);
  await tab.mouse.up();
  assert.match((await edits(tab))[0], /^at \S+ pause client-a for 12s$/);
}));

test("a finger drags an edge, and the page beside it still scrolls", page(async ({ open }) => {
  const tab = await lesson(open, SEEN, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await end(tab).scrollIntoViewIfNeeded();
  const box = await end(tab).boundingBox();
  assert.ok(box.width >= 44 && box.height >= 44, "the target is large enough for a finger");
  assert.equal(await end(tab).evaluate((grip) => getComputedStyle(grip).touchAction), "none");
  assert.notEqual(await tab.locator("#stage").evaluate((stage) => getComputedStyle(stage).touchAction), "none");
  const before = await edits(tab);
  const [x, y] = await middle(end(tab));
  const client = await tab.context().newCDPSession(tab);
  const touch = (type, points) => client.send("Input.dispatchTouchEvent", { type, touchPoints: points });
  const scrolled = await tab.evaluate(() => scrollY);
  await touch("touchStart", [{ x, y }]);
  for (let up = 4; up <= 80; up += 4) await touch("touchMove", [{ x, y: y - up }]);
  await tab.locator(".grip-says").waitFor();
  await shot(tab, "hands-touch");
  await touch("touchEnd", []);
  await tab.locator(".grip-says").waitFor({ state: "detached" });
  assert.notDeepEqual(await edits(tab), before);
  assert.equal(await tab.evaluate(() => scrollY), scrolled, "the page stayed where it was");
}));

test("keys on an edge: a tenth of a second, a second, a millisecond; Enter opens its field", page(async ({ open }) => {
  const tab = await lesson(open);
  await end(tab).focus();
  for (const key of ["ArrowDown", "Shift+ArrowDown", "Alt+ArrowUp"]) await tab.keyboard.press(key);
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 13099ms"]);
  await focusIs(tab, /^grip-/);
  await eventually(async () => assert.match(await tab.locator("#said").innerText(), /^Length of the pause of Client A: 13\.099 s\. Lost update\.$/));
  await tab.keyboard.press("Control+z");
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 12s"], "the steps are one undo");

  await end(tab).focus();
  await tab.keyboard.press("Enter");
  await tab.waitForFunction(() => document.activeElement?.id === "grip-field");
  await accessible(tab);
  await shot(tab, "hands-field");
  await tab.keyboard.type("15");
  await tab.keyboard.press("Enter");
  await tab.locator(".grip-field").waitFor({ state: "detached" });
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 15s"]);
  await focusIs(tab, /^grip-/);
}));

test("by keyboard alone the pause becomes 20 s in three keys and two digits", page(async ({ open }) => {
  const tab = await lesson(open, LESSON);
  for (const key of ["e", "2", "0", "Enter"]) await tab.keyboard.press(key);
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 20s"]);
  await focusIs(tab, /^number-0-Length$/);
  assert.equal(await tab.locator(".stage").getAttribute("data-step"), "0", "the learner is still at the start");
  await tab.locator("#stage").focus();
  await tab.keyboard.press("End");
  // The label has one line or two, depending on the stage's width.
  await tab.locator(".stage text").filter({ hasText: /^(paused\s)?20\ss$/ }).waitFor();
}));

test("a number that cannot be read stays, and what is expected is said", page(async ({ open }) => {
  const tab = await lesson(open);
  for (const text of ["twelve", "-1", "601"]) {
    await length(tab).fill(text);
    await length(tab).press("Enter");
    await tab.getByRole("alert").filter({ hasText: "Enter a value from 0.001 to 600 seconds." }).waitFor();
    assert.equal(await length(tab).inputValue(), text);
    assert.equal(await length(tab).getAttribute("aria-invalid"), "true");
  }
  await accessible(tab);
  await length(tab).fill("9,25");
  await length(tab).press("Enter");
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 9250ms"]);
  await tab.getByRole("button", { name: "Length of the pause of Client A: 0.1 s more" }).click();
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 9350ms"]);
  await tab.getByRole("spinbutton", { name: "Start of the pause of Client A, seconds" }).fill("1");
  await tab.keyboard.press("Enter");
  assert.deepEqual(await edits(tab), ["at 1s pause client-a for 9350ms"]);
}));

test("the shortest harmful pause is found to the millisecond, and it is the command line's", page(async ({ open }) => {
  const tab = await lesson(open, LESSON);
  await tab.getByRole("button", { name: "Find the shortest pause that corrupts" }).first().click();
  await tab.getByRole("button", { name: /^Shortest harmful pause: 9\.201\ss$/ }).click();
  await tab.getByText(/^The shortest harmful pause is 9\.201\ss\./).waitFor();
  // The pause starts at 1.2 s. The write leaves after it and travels for 50 ms. B's read arrives at 10.45 s.
  const [safe, harmful] = await Promise.all([9200, 9201].map((ms) => native(`pause client-a before write#1 for ${ms}ms`)));
  assert.deepEqual([safe.verdict.corruption, harmful.verdict.corruption], [0, 1]);
  assert.deepEqual(await edits(tab), ["pause client-a before write#1 for 9201ms"]);
  assert.equal(await hash(tab), harmful.hash);
  await accessible(tab);
  const other = await lesson(open, below(await address(tab)));
  assert.equal(await hash(other), await hash(tab), "the address brings the same run");
}));

test("behind the check too, the band finds harm that is narrower than a step of its handle", page(async ({ open }) => {
  const tab = await lesson(open, `${LESSON}&run=fixed`, { viewport: { width: 390, height: 844 } });
  await tab.getByRole("button", { name: "Find the shortest pause that corrupts" }).first().click();
  await tab.getByRole("button", { name: /^Shortest harmful pause: 9\.201\ss$/ }).waitFor();
  const outcomes = await tab.locator(".outcome-band > li").evaluateAll((cells) => cells.map((cell) => cell.className));
  assert.deepEqual(outcomes.slice(-2), ["is-harm", "is-rejected"]);
  await shot(tab, "timing-behind-the-check");
}));

test("the playhead is dragged by its plate", page(async ({ open }) => {
  const tab = await lesson(open);
  const [x, y] = await middle(tab.locator(".now-grip"));
  const before = await tab.locator(".stage").getAttribute("data-step");
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  await tab.mouse.move(x, y - 10);
  await tab.mouse.move(x, y - 150);
  await tab.waitForFunction((old) => Number(document.querySelector(".stage").dataset.step) < Number(old), before);
  const [, now] = await middle(tab.locator(".now-grip"));
  assert.ok(Math.abs(now - (y - 150)) <= 2);
  await tab.mouse.up();
}));

test("the menu offers what the lesson needs, also for a single message", page(async ({ open }) => {
  const tab = await lesson(open, `${LESSON}&event=15`);
  await tab.getByRole("button", { name: "Add a fault", exact: true }).click();
  const dialog = tab.getByRole("dialog");
  const show = (kind) => dialog.getByRole("button", { name: kind, exact: true }).click();
  await show("Network");
  assert.equal(await dialog.getByRole("button", { name: "Lose the next message" }).count(), 0, "this lesson loses none");
  await dialog.getByText("This lesson offers: a pause, a network partition, a crash, a delayed message.").waitFor();
  await dialog.getByRole("button", { name: "More faults" }).press("Enter");
  for (const [kind, name] of [["Pause", "Freeze its machine"], ["Clock", "Set forward"], ["Network", "Lose the next message"], ["Network", "Duplicate the next message"]]) {
    await show(kind);
    assert.equal(await dialog.getByRole("button", { name }).count(), 1, name);
  }
  await dialog.getByRole("combobox", { name: "Its network link to" }).selectOption({ label: "Resource" });
  await accessible(tab);
  await shot(tab, "hands-break");
  await dialog.getByRole("button", { name: "Delay the next message" }).click();
  await dialog.waitFor({ state: "detached" });
  assert.match((await edits(tab)).at(-1), /^delay client-a>resource#2 by 12s$/);
  await tab.locator("#stage").focus();
  await tab.keyboard.press("i");
  await show("Network");
  await dialog.getByRole("combobox", { name: "Its network link to" }).selectOption({ label: "two sides…" });
  await dialog.getByRole("checkbox", { name: "Resource" }).check();
  await accessible(tab);
  await shot(tab, "hands-sides");
  await dialog.getByRole("button", { name: "Cut", exact: true }).click();
  assert.match((await edits(tab)).at(-1), /cut \{resource client-a\}\|\{client-b lock-service\} for 12s$/);
  // An impossible fault gives its reason: all nodes are on one side, or the client is already paused.
  await tab.keyboard.press("i");
  await show("Network");
  await dialog.getByRole("combobox", { name: "Its network link to" }).selectOption({ label: "two sides…" });
  for (const box of await dialog.getByRole("checkbox").all()) await box.check();
  const nobody = dialog.getByRole("button", { name: "Cut The other side needs at least one node." });
  assert.equal(await nobody.getAttribute("aria-disabled"), "true");
  await tab.keyboard.press("Escape");
  const paused = await lesson(open, `${LESSON}&event=40`);
  await paused.locator("#stage").focus();
  await paused.keyboard.press("i");
  await paused.getByRole("button", { name: /^Pause now This node is already paused until 13\.20 s\./ }).waitFor();
}));

test("nothing moves by itself once the hand is gone", page(async ({ open }) => {
  const tab = await lesson(open);
  await tab.evaluate(() => {
    const request = globalThis.requestAnimationFrame.bind(globalThis);
    globalThis.asked = 0;
    globalThis.requestAnimationFrame = (work) => {
      globalThis.asked += 1;
      return request(work);
    };
  });
  const [x, y] = await middle(end(tab));
  await tab.mouse.move(x, y);
  await tab.mouse.down();
  await tab.mouse.move(x, y - 40);
  await tab.waitForFunction(() => globalThis.asked > 0);
  await tab.mouse.up();
  await painted(tab);
  const [asked, drawn] = [await tab.evaluate(() => globalThis.asked), await tab.locator(".picture").innerHTML()];
  await atRest(tab);
  assert.equal(await framesRequested(tab), 0);
  assert.equal(await tab.evaluate(() => globalThis.asked), asked);
  assert.equal(await tab.locator(".picture").innerHTML(), drawn);
}));
