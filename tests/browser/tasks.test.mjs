// Exercises and challenges. The run on screen decides them, and the page says what is missing.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, hash, openLesson, pressKeys } from "./lesson_page.mjs";
import { focusIs, page, shot } from "./lib.mjs";
import { main, openToday, words } from "./story.mjs";
import { addEdits, inSight, openTask, openTools, showTools, tool, workbench } from "./workbench.mjs";

const BREAK = "#/lesson/break-it";
const RACE = "#/lesson/lease-expiration";
const FENCE = "#/lesson/fencing-tokens";

const card = (tab) => tab.locator(".task");
const goal = (tab) => tab.locator(".task .task-goal");
const solved = (tab) => goal(tab).getByText("Solved", { exact: true });

test("a challenge is done on the cluster, is decided by the run, and survives a reload", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await openTask(tab, "Harder exercise");
  await goal(tab).getByText("Corrupt the balance and pause nobody.").waitFor();
  assert.equal(await workbench(tab).isVisible(), false);
  await accessible(tab);
  await shot(tab, "lesson-challenge");

  await tab.locator("#show-both").click();
  await pressKeys(tab, "Home");
  const write = tab.getByRole("button", { name: /^Hold back the message “write .* from A/ });
  for (let steps = 0; steps < 200 && !(await write.count()); steps += 1) await pressKeys(tab, "ArrowRight");
  await write.press("Enter");
  await pressKeys(tab, ".", ".");
  await main(tab).click();
  await main(tab).getByText("Deliver the message").click();
  await solved(tab).waitFor();
  await accessible(tab);
  await shot(tab, "lesson-solved");

  await tab.reload();
  await solved(tab).waitFor();
  await tab.waitForURL(/level=challenge/);
  assert.equal(await tab.getByRole("button", { name: "Back to the story" }).count(), 1);
  await main(tab).getByText("Back to the story").click();
  await card(tab).waitFor({ state: "detached" });
}));

test("an unsolved task leads back to the part that the learner left", page(async ({ open }) => {
  const tab = await openToday(open, `${RACE}?edition=2&part=gap`);
  const contents = tab.locator("button.progress");
  const left = [await contents.innerText(), await hash(tab)];
  await contents.click();
  await button(tab.locator("#contents"), "Exercise").click();
  await button(words(tab), "Back to the story").click();
  await card(tab).waitFor({ state: "detached" });
  assert.deepEqual([await contents.innerText(), await hash(tab)], left);
}));

test("the one hint is about the first step that is missing, and a shown solution is not one's own", page(async ({ open }) => {
  const tab = await openLesson(open, `${BREAK}?level=help`);
  const own = await hash(tab);
  await card(tab).getByText("A hint").click();
  await card(tab).getByText(/^To do: .*The lease lasts 5 s/).waitFor();

  await button(tab, "Show a solution").click();
  await focusIs(tab, "task-title");
  await pressKeys(tab, "End");
  assert.equal(await card(tab).getByText("A hint").count(), 0);
  assert.match(await goal(tab).innerText(), /does not count as your own/);
  assert.equal(await solved(tab).count(), 0);
  await shot(tab, "lesson-help");

  await button(words(tab), "Back to my run").click();
  assert.equal(await hash(tab), own);
}));

test("tokens are sent by hand, and the resource lets pass what is not lower", page(async ({ open }) => {
  const tab = await openTools(open, FENCE);
  await openTask(tab, "Exercise");
  await showTools(tab);
  const token = tab.getByLabel("Send a token by hand");
  for (const number of ["41", "43", "42"]) {
    await token.fill(number);
    await token.press("Enter");
  }
  assert.equal(await token.inputValue(), "42");
  await showTools(tab, "Inspect");
  const log = tab.locator(".entries");
  await log.getByText("The resource rejects token 42 (sent by hand) because it has already seen token 43.").waitFor();
  await solved(tab).waitFor();
  await showTools(tab);
  await shot(tab, "lesson-by-hand");
  await accessible(tab);
  await tool(tab, "Undo").click();
  await card(tab).getByText("You reached the goal earlier, but not in this run.").waitFor();
}));

test("on a phone the goal is in sight with the diagram, and at the top of the workbench", page(async ({ open }) => {
  const tab = await openLesson(open, `${RACE}?level=challenge`, PHONE);
  for (const part of [goal(tab), tab.locator("#show-diagram[aria-pressed=true]")]) assert.ok(await inSight(part));
  await accessible(tab);
  await addEdits(tab, "at 1s kill client-b");
  await tab.locator(".task-brief .goal").scrollIntoViewIfNeeded();
  for (const part of [".goal", ".reached"]) assert.ok(await inSight(tab.locator(`.task-brief ${part}`)), part);
  await accessible(tab);
}));
