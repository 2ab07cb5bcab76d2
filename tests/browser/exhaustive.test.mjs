// The exhaustive search in the page. Its counts match the command line's, and each harmful run can be opened.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { edits } from "./lesson_page.mjs";
import { LESSONS, focusIs, page, shot } from "./lib.mjs";
import { openToday } from "./story.mjs";
import { addEdits, inSight, openTools, tool } from "./workbench.mjs";

const LESSON = "#/lesson/lease-expiration";
const FILE = `${LESSONS}/05-lease-expiration.md`;

const button = (tab) => tab.locator("#prove");
const row = (tab, check) => tab.locator(`.prove [data-check="${check}"]`);

/** The command line's result. It exits with 1 when it finds harm. */
const native = () => lockscope(["search", FILE]).catch((error) => JSON.parse(error.stdout));

const done = (tab) => tab.waitForFunction(() => document.querySelector("#prove").textContent === "Try every pause again", null, { timeout: 30_000 });

const lesson = (open, options) => openTools(open, LESSON, "Change", options);

test("nothing is tried by itself, and then all of it, with the counts of the command line", page(async ({ open }) => {
  const tab = await lesson(open);
  assert.equal(await button(tab).innerText(), "Try every pause");
  assert.equal(await tab.locator(".prove table").count(), 0);
  // By keys alone.
  await button(tab).focus();
  const began = Date.now();
  await tab.keyboard.press("Enter");
  await done(tab);
  const took = Date.now() - began;
  const told = await tab.locator(".so-far").innerText();
  const [, schedules, runs] = told.match(/The search tried all (\d+) pauses in (\d+) runs/);
  console.log(`${runs} runs in ${took} ms: ${Math.round(runs / took)} k runs/s, drawing included`);

  const found = await native();
  assert.equal(Number(schedules), found.schedules);
  assert.equal(Number(runs), found.runs);
  for (const { check, harmful, kinds } of found.checks) {
    const text = await row(tab, check).innerText();
    assert.ok(text.includes(`${harmful} of ${found.schedules}`), text);
    for (const word of ["corruption", "lost update", "half-finished update"]) {
      const key = { "lost update": "lost_updates", "half-finished update": "torn_sections" }[word] ?? word;
      assert.equal(text.includes(`${word}: ${kinds[key]}`), kinds[key] > 0, text);
    }
  }
  for (const bound of found.bounds) assert.ok((await tab.locator(".bounds").textContent()).includes(bound), bound);
  assert.match(await tab.locator(".prove [role=status]").innerText(), /none|nothing/);
  await accessible(tab);
  await button(tab).scrollIntoViewIfNeeded();
  await shot(tab, "proof");
}));

test("a harmful run opens at its harm, and undo brings back what was there", page(async ({ open }) => {
  const tab = await lesson(open);
  const before = await edits(tab);
  await button(tab).click();
  await done(tab);
  // The surprise: the token is checked, and there is harm.
  await row(tab, "token").getByRole("button", { name: /^corruption \d+: open the first/ }).click();
  await tab.locator("#verdict .tone-harm").waitFor();
  const opened = await edits(tab);
  assert.equal(opened[0], "set resource.check token");
  assert.match(opened[1], /^pause client-[ab] before \w+#\d+ for \d+m?s$/);
  // The counts stay, because they include this run.
  assert.equal(await row(tab, "none").count(), 1);
  assert.match(await tab.evaluate(() => location.hash), /[?&]e=/, "the run has an address");
  await tab.keyboard.press("Control+z");
  await tab.waitForFunction((n) => document.querySelectorAll(".edits li").length === n, before.length);
  assert.deepEqual(await edits(tab), before);
}));

test("it stops at once, says how far it came, and counts nothing of another run", page(async ({ open }) => {
  const tab = await lesson(open);
  // A slice lasts only milliseconds, so stop the search in the task that started it.
  await tab.evaluate(() => {
    const press = () => document.querySelector("#prove").click();
    press();
    const again = new MutationObserver(() => {
      if (document.querySelector("#prove").textContent === "Stop") {
        again.disconnect();
        press();
      }
    });
    again.observe(document.querySelector(".prove"), { childList: true, subtree: true, characterData: true });
  });
  await tab.locator(".so-far", { hasText: /^The search stopped after \d+ of \d+/ }).waitFor();
  const words = await tab.locator(".so-far").innerText();
  await tab.waitForTimeout(400);
  assert.equal(await tab.locator(".so-far").innerText(), words, "nothing goes on behind it");
  assert.equal(await button(tab).innerText(), "Try every pause again");
  // A stopped search can resume. The focus stays beside the button that disappears.
  await tool(tab, "Go on").press("Enter");
  await focusIs(tab, "prove");
  await done(tab);
  assert.match(await tab.locator(".so-far").innerText(), /^The search tried all \d+ pauses/);
  assert.equal(await tool(tab, "Go on").count(), 0);
  // A new edit makes a different run, so the counts disappear.
  await addEdits(tab, "at 2s cut client-b resource for 1s");
  await tab.locator(".prove table").waitFor({ state: "detached" });
  assert.equal(await button(tab).innerText(), "Try every pause");
}));

test("by touch on a phone", page(async ({ open }) => {
  const tab = await lesson(open, { viewport: { width: 390, height: 844 }, hasTouch: true });
  await button(tab).scrollIntoViewIfNeeded();
  await button(tab).tap();
  await done(tab);
  // The results survive a switch of tabs.
  await tab.getByRole("tab").nth(1).tap();
  await tab.getByRole("tab").nth(0).tap();
  assert.equal(await row(tab, "version").count(), 1);
  await accessible(tab);
  await row(tab, "none").getByRole("button").first().scrollIntoViewIfNeeded();
  await shot(tab, "proof-phone");
  await row(tab, "none").getByRole("button").first().tap();
  await tab.locator("#verdict .tone-harm").waitFor();
  assert.ok(await inSight(tab.locator("#verdict")));
  await tab.locator(".notice", { hasText: "one of these pauses does harm" }).waitFor();
}));

test("a link in the story starts the search on its run at once", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=every-pause");
  await tab.getByRole("button", { name: "try every pause" }).click();
  await tab.getByRole("dialog").getByText("0 of 81 pauses do harm.", { exact: true }).waitFor();
  await row(tab, "none").getByRole("button").first().click();
  await tab.getByRole("dialog").waitFor({ state: "detached" });
  await tab.locator("#verdict .tone-harm").waitFor();
}));
