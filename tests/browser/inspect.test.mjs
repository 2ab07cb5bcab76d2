// The workbench's tab Inspect: what each node knows, the program and the log.

import assert from "node:assert/strict";
import { test } from "node:test";
import { RACE, pressKeys, step } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { atRest } from "./rest.mjs";
import { inSight, openTools } from "./workbench.mjs";

const LONGEST = "#/lesson/renewal-is-not-ownership";

test("the log has headings, lists in the order of time, and a way to each step", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Inspect");
  await pressKeys(tab, "End");
  const log = tab.getByRole("region", { name: "What happened" });
  const titles = await log.getByRole("heading", { level: 3 }).allInnerTexts();
  for (const title of ["Client A holds the lock (token 41)", "Client A and Client B both think they hold the lock", "Client B holds the lock (token 42)"]) {
    assert.ok(titles.includes(title), titles.join(", "));
  }
  assert.equal(await log.locator("h3 + ol").count(), titles.length);
  const times = (await log.locator(".time").allInnerTexts()).map(parseFloat);
  assert.ok(times.length > 20);
  assert.deepEqual(times, times.toSorted((a, b) => a - b));
  assert.equal(await log.locator("[aria-current=step]").count(), 1);

  const whole = times.length;
  const show = log.getByRole("combobox", { name: "Show" });
  await show.selectOption({ label: "Decisions" });
  const decisions = await log.locator(".time").count();
  await show.selectOption({ label: "Lock service" });
  const service = await log.locator(".time").count();
  assert.ok(decisions < whole && service < whole && service > 0);
  await show.selectOption({ label: "All" });

  await log.getByRole("button", { name: /^Go to step 7: / }).click();
  assert.equal(await step(tab), 7);
  assert.ok((await tab.locator("*").count()) < 3000);
}));

test("what the nodes know scrolls to its last line, and the log has room for five lines", page(async ({ open }) => {
  for (const [event, height] of [[60, 800], [105, 800], [26, 720]]) {
    const tab = await openTools(open, `${LONGEST}?event=${event}`, "Inspect", { viewport: { width: 1280, height } });
    const last = tab.locator("#knows td").last();
    await last.evaluate((cell) => cell.scrollIntoView({ block: "nearest" }));
    assert.ok(await inSight(last));
    const log = await tab.locator("#log").boundingBox();
    assert.ok(log.height >= 5 * 20, `${log.height} px of log`);
  }
}));

test("a long program shows its current line, and a short one all lines", page(async ({ open }) => {
  const linesOf = (tab) => tab.evaluate(() => {
    const box = document.querySelector("#program").getBoundingClientRect();
    return [...document.querySelectorAll("#program .program:first-of-type li")].map((li) => {
      const line = li.getBoundingClientRect();
      return [li.matches(".current"), line.top >= box.top - 1 && line.bottom <= box.bottom + 1];
    });
  });
  const long = await openTools(open, `${LONGEST}?event=60`, "Inspect");
  await atRest(long);
  const lines = (await linesOf(long)).filter(([current]) => current);
  assert.ok(lines.some(([, seen]) => seen), "the current line");
  const short = await openTools(open, `${RACE}?event=60`, "Inspect");
  assert.ok((await linesOf(short)).every(([, seen]) => seen), "all five lines");
}));
