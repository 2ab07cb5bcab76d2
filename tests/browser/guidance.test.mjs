// Guidance in lessons: its levels, challenges, predictions, evidence and manual tokens.

import assert from "node:assert/strict";
import { test } from "node:test";
import { loadAxe } from "./axe.mjs";
import { button, openLesson, verdict } from "./lesson_page.mjs";
import { focusIs, page, shot } from "./lib.mjs";

const BREAK = "#/lesson/break-it";
const RACE = "#/lesson/lease-expiration";

const words = (tab) => tab.locator(".words");

/** Fails on any axe-core finding in the story's text. `accessibility.test.mjs` checks whole pages. */
async function accessibleWords(tab) {
  await loadAxe(tab);
  const found = await tab.evaluate(async () => {
    const rules = { "target-size": { enabled: true }, "label-content-name-mismatch": { enabled: true } };
    const { violations } = await globalThis.axe.run(".words", { rules });
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 200)).join(" | ")}`);
  });
  assert.deepEqual(found, []);
  assert.equal(await tab.locator("h1:visible").count(), 1);
}

/** Plays to the next stop. */
async function play(tab) {
  await button(tab, "Play").click();
  await button(tab, "Play").waitFor();
}

/** Turns the pages of the story to the one with this title. */
async function turnTo(tab, title) {
  for (let turns = 0; turns < 20; turns++) {
    if (await tab.getByRole("heading", { name: title }).count()) break;
    await tab.getByRole("button", { name: /^(Begin|Next)$/ }).click();
  }
  const other = button(tab, "Switch to that run");
  if (await other.count()) await other.click();
  await tab.getByRole("heading", { name: title }).waitFor();
}

test("the first press of Play runs through to the corruption, in two clicks and far under a minute", page(async ({ open }) => {
  const tab = await open();
  const start = Date.now();
  await tab.getByRole("link", { name: /Break it/ }).first().click();
  await play(tab);
  await verdict(tab).getByText("Corrupted.").waitFor();
  await tab.getByRole("heading", { name: "The late write is accepted" }).waitFor();
  const seconds = (Date.now() - start) / 1000;
  assert.ok(seconds < 25, `it took ${seconds} s`);
}));

test("a prediction takes a why, asks for a look, and says without judging what the run did", page(async ({ open }) => {
  const tab = await openLesson(open, RACE);
  await tab.getByRole("combobox", { name: "Speed" }).selectOption({ label: "4×" });
  const question = tab.getByText("A wakes up and sends its write with token 41.");
  for (let stops = 0; stops < 20 && !(await question.count()); stops++) await play(tab);
  await tab.getByLabel("It rejects the write: 41 is lower than 42").check();
  await tab.getByLabel("Why? One line, for yourself.").fill("41 is older");
  await button(tab, "Commit").click();
  await focusIs(tab, "stage");

  const look = tab.getByRole("heading", { name: "What happened at the resource?" });
  for (let stops = 0; stops < 3 && !(await look.count()); stops++) await play(tab);
  // Nothing explains it yet: neither the story nor the verdict.
  assert.equal(await tab.getByRole("heading", { name: "The resource accepts" }).count(), 0);
  assert.doesNotMatch(await verdict(tab).innerText(), /Corrupted/);
  await accessibleWords(tab);
  await shot(tab, "lesson-look");

  await button(tab, "It accepted the late write").click();
  await focusIs(tab, "predict-title");
  const card = tab.locator("#predict");
  await card.getByText("You said: It rejects the write: 41 is lower than 42, 70 % sure.").waitFor();
  await card.getByText("Your why: “41 is older”").waitFor();
  await card.getByText("You said: accepted. So it was.").waitFor();
  await card.getByText("The step that decides it:").waitFor();
  await verdict(tab).getByText("Corrupted.").waitFor();
  assert.doesNotMatch(await words(tab).innerText(), /incorrect|wrong/i);
  await card.getByRole("button", { name: "13.25 s" }).click();
  await tab.getByRole("heading", { name: "The resource accepts" }).waitFor();
}));

test("evidence opens from its badge by pointer and by keyboard, and closes again", page(async ({ open }) => {
  const tab = await openLesson(open, RACE);
  await turnTo(tab, "A stops");
  const badge = tab.getByRole("button", { name: "document: where this comes from" });
  const box = await badge.boundingBox();
  assert.ok(box.width >= 24 && box.height >= 24, `${box.width} by ${box.height}`);
  const evidence = tab.locator(".evidence").first();
  assert.equal(await evidence.isVisible(), false);
  await badge.click();
  await evidence.getByText("Distributed Locks and Fencing Tokens").waitFor();
  await accessibleWords(tab);
  await shot(tab, "lesson-evidence");
  await tab.keyboard.press("Escape");
  assert.equal(await evidence.isVisible(), false);
  await badge.focus();
  await tab.keyboard.press("Enter");
  assert.equal(await evidence.isVisible(), true);
}));

test("five ways to be late are five buttons, and the words stay", page(async ({ open }) => {
  const tab = await openLesson(open, RACE);
  await turnTo(tab, "Five ways to be late");
  const run = () => tab.locator(".stage").getAttribute("data-run-hash");
  const seen = new Set();
  for (const name of ["Long pause", "Starvation", "Freeze", "Delay", "Partition"]) {
    await button(tab, name).click();
    await tab.getByRole("button", { name, exact: true, pressed: true }).waitFor();
    await tab.getByRole("heading", { name: "Five ways to be late" }).waitFor();
    await focusIs(tab, "BUTTON");
    seen.add(await run());
  }
  assert.equal(seen.size, 5);
  await shot(tab, "lesson-five-ways");
}));

test("watching to the end leaves something to do, and says what", page(async ({ open }) => {
  const tab = await openLesson(open, BREAK);
  await tab.locator("#stage").focus();
  await tab.keyboard.press("End");
  const closing = tab.locator("#closing");
  await closing.getByText("Still to do by yourself").waitFor();
  await closing.getByText("0 of 2 predictions made").waitFor();
  await closing.getByRole("button", { name: "Challenge" }).click();
  await focusIs(tab, "task-title");
}));
