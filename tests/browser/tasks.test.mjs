// Exercises and challenges. The run on screen decides them, and the page says what is missing.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button } from "./lesson_page.mjs";
import { focusIs, page, passes, shot } from "./lib.mjs";
import { inSight, openTools, showTools, tool } from "./workbench.mjs";

const BREAK = "#/lesson/break-it";
const RACE = "#/lesson/lease-expiration";
const FENCE = "#/lesson/fencing-tokens";

const card = (tab) => tab.locator(".task");

test("a challenge is one click away, is decided by the run, and survives a reload", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await button(tab, "Challenge").click();
  await card(tab).locator(".goal", { hasText: "Corrupt the balance and pause nobody." }).waitFor();
  await card(tab).getByText(/^Not reached yet\. \w/).waitFor();
  await accessible(tab);
  await shot(tab, "lesson-challenge");

  await tab.locator("#edit").fill("delay client-a>resource#2 by 12s");
  await button(tab, "Add").click();
  await tab.locator("#stage").focus();
  await tab.keyboard.press("End");
  await card(tab).getByText("This run reaches the goal.").waitFor();
  await tab.locator("#said").getByText(/You have reached the goal/).waitFor({ state: "attached" });

  await passes(tab, 200);
  await tab.reload();
  await card(tab).locator(".goal", { hasText: "Corrupt the balance and pause nobody." }).waitFor();
  await card(tab).getByText("This run reaches the goal.").waitFor();
  await tab.waitForURL(/level=challenge/);

  await button(card(tab), "Back to the story").click();
  await card(tab).waitFor({ state: "detached" });
}));

test("help ticks each step as the run does it, and a solution is one undo from the own run", page(async ({ open }) => {
  const tab = await openTools(open, BREAK);
  await button(tab, "Exercise").click();
  const steps = card(tab).locator(".steps > li");
  const signs = () => steps.evaluateAll((all) => all.map((li) => li.querySelector(".sign").innerText.trim()));
  assert.deepEqual(await signs(), ["Done for you:", "To do:", "To do:", "To do:"]);
  await steps.nth(1).getByText("A hint").click();
  await steps.nth(1).getByText("The lease lasts 5 s").waitFor();

  await button(tab, "Show a solution").click();
  await focusIs(tab, "task-title");
  assert.deepEqual(await signs(), ["Done for you:", "To do:", "To do:", "To do:"], "nothing has been seen yet");
  await tab.locator("#stage").focus();
  await tab.keyboard.press("End");
  await card(tab).getByText("This run reaches the goal.").waitFor();
  assert.deepEqual(await signs(), ["Done for you:", "Done:", "Done:", "Done:"]);
  await shot(tab, "lesson-help");
  await accessible(tab);

  await tool(tab, "Undo").click();
  await card(tab).getByText("You reached the goal earlier, but not in this run.").waitFor();
  assert.equal(await tab.locator(".edits li").count(), 0);
}));

test("tokens are sent by hand, and the resource lets pass what is not lower", page(async ({ open }) => {
  const tab = await openTools(open, FENCE);
  await tool(tab, "Exercise").click();
  const token = tab.getByLabel("Send a token by hand");
  for (const number of ["41", "43", "42"]) {
    await token.fill(number);
    await token.press("Enter");
  }
  assert.equal(await token.inputValue(), "42");
  await showTools(tab, "Inspect");
  const log = tab.locator(".entries");
  await log.getByText("The resource rejects token 42 (sent by hand) because it has already seen token 43.").waitFor();
  await card(tab).getByText("This run reaches the goal.").waitFor();
  await showTools(tab);
  await shot(tab, "lesson-by-hand");
  await accessible(tab);
  await tool(tab, "Undo").click();
  await card(tab).getByText("You reached the goal earlier, but not in this run.").waitFor();
}));

test("on a phone the goal and its status stand at the top of the workbench", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Change", PHONE);
  await tool(tab, "Challenge").tap();
  for (const part of [".goal", ".reached"]) assert.ok(await inSight(tab.locator(`.task-brief ${part}`)), part);
  await accessible(tab);
}));
