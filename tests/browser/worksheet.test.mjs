// The hand-out of two pages. With LOCKSCOPE_SHOTS=1, each one is saved as a PDF in `shots/`.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, sideways } from "./lesson_page.mjs";
import { DIST, page, sample, shot } from "./lib.mjs";
import { LESSON_IDS, TODAY, openToday } from "./story.mjs";
import { shareMore } from "./workbench.mjs";

test("every hand-out prints on two pages of A4 and of Letter, with a picture, questions and room to draw", page(async ({ open }) => {
  const tab = await openToday(open, "favicon.svg", { started: false });
  const [files, faults] = [new Set([...LESSON_IDS.map((id) => `${id}.html`), ...readdirSync(join(DIST, "handouts"))]), []];
  for (const file of sample([...files], 3, 1)) {
    await tab.goto(`${TODAY.url}handouts/${file}`);
    for (const part of ["figure .still", ".to-draw .still", "section > .rule"]) assert.ok(await tab.locator(part).count(), `${file}: ${part}`);
    for (const format of ["A4", "Letter"]) {
      const path = process.env.LOCKSCOPE_SHOTS && join(import.meta.dirname, "shots", `${format}-${file}.pdf`);
      const pages = (await tab.pdf({ format, path })).toString("latin1").match(/\/Type \/Page\b/g).length;
      if (pages !== 2) faults.push(`${file}: ${pages} pages of ${format}`);
    }
  }
  assert.deepEqual(faults, []);
}));

test("the teachers' page leads to a hand-out, and only the teacher's sheet has its answers", page(async ({ open }) => {
  const tab = await openToday(open, "#/teachers");
  await shot(tab, "teachers");
  await tab.getByLabel("Material: Fencing tokens").click();
  await tab.getByRole("link", { name: "Hand-out: Fencing tokens" }).click();
  await button(tab, "Print").waitFor();
  await tab.evaluate(() => { globalThis.print = () => { globalThis.printed = true; }; });
  await button(tab, "Print").click();
  assert.ok(await tab.evaluate(() => globalThis.printed));
  await shot(tab, "worksheet");
  const [questions, all] = [await tab.locator("h2").allTextContents(), await tab.locator("main").textContent()];
  await tab.getByRole("link", { name: "Teacher’s sheet" }).click();
  await tab.locator("#hand-out .still").waitFor();
  await shot(tab.locator("#hand-out"), "worksheet-answers");
  const answered = await tab.locator("#hand-out .question").allTextContents();
  assert.deepEqual(answered.map((text, index) => `${index + 1}. ${text}`), questions);
  const sheet = await tab.locator("main").textContent();
  assert.equal(sheet.split(answered.at(-1)).length, 2, "the open question is on the sheet only once");
  for (const answer of await tab.locator("#hand-out .question + p").allTextContents()) assert.ok(!all.includes(answer.slice(-40)), answer);
}));

test("a lesson leads to its hand-out, which a phone can read", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration", { ...PHONE, colorScheme: "dark", explores: true });
  await shareMore(tab);
  await shot(tab, "worksheet-share");
  await tab.getByRole("link", { name: "Hand-out, two pages" }).click();
  await button(tab, "Print").waitFor();
  await shot(tab, "worksheet-phone");
  await accessible(tab);
  assert.ok(await sideways(tab) <= 0);
}));

test("a picture hides an answer that comes in the instant of its question", page(async ({ open }) => {
  const tab = await openToday(open, "handouts/clocks-lie.html", { started: false });
  const words = (await tab.locator("figure .still, .to-draw .still").allTextContents()).join();
  assert.match(words, /A has it/);
  assert.doesNotMatch(words, /B has it|expires/);
}));

test("a hand-out tells its run from the start, and leads back to the teachers' page", page(async ({ open }) => {
  const tab = await openToday(open, "handouts/break-it.html", { started: false });
  assert.match((await tab.locator(".prose").allTextContents()).join(), /A is paused/);
  assert.match(await tab.locator("figure .still").textContent(), /Storage\s*\$100/);
  assert.match(await tab.locator(".to-draw .still").textContent(), /Storage\s*\$120/);
  await tab.goto(`${TODAY.url}handouts/contention.html`);
  assert.ok(await tab.locator("figure .still").getAttribute("height") > 200);
  await tab.getByRole("link", { name: "Back to Teachers" }).click();
  await tab.getByRole("heading", { name: "For teachers" }).waitFor();
}));
