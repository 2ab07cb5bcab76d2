// Homework: a teacher sets it, a student works through it, and the teacher grades the class.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { binary } from "./cli.mjs";
import { ASSIGNMENT, attack, button, classOf, download, handedIn, link, sign, upload } from "./homework.mjs";
import { below, page, running, shot } from "./lib.mjs";
import { problemFiles } from "./problems.mjs";
import { address, ignorePending } from "./rest.mjs";
import { TODAY, openToday } from "./story.mjs";

const [TURNS] = problemFiles();
const [RIGHT, WRONG] = ["right", "wrong"].map((wanted) => TURNS.examples.find(({ kind }) => kind === wanted).programs);
/** A compressed archive with one file, `Eve_1/work.json`, which has a newer format. */
const ARCHIVE = Buffer.from(
  "UEsDBBQAAAAIAGNlm12bo4qtGwAAABkAAAAPAAAARXZlXzEvd29yay5qc29uq1bKyU/OLk7OL0iNz8jPTS3PL8pWsrK0rAUAUEsBAhQD"
  + "FAAAAAgAY2WbXZujiq0bAAAAGQAAAA8AAAAAAAAAAAAAAIABAAAAAEV2ZV8xL3dvcmsuanNvblBLBQYAAAAAAQABAD0AAABIAAAAAAA=",
  "base64",
);

const graded = (tab, words) => tab.locator("#grading", { hasText: words }).waitFor();

async function looksRight(tab, name) {
  for (const [width, height, colorScheme] of [[390, 844, "dark"], [1280, 720, "light"]]) {
    await tab.setViewportSize({ width, height });
    await tab.emulateMedia({ colorScheme });
    await shot(tab, `homework-${name}-${width}`);
    assert.ok(await tab.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  }
  await accessible(tab);
}

/** Sets the first problem and the first lesson's exercise. */
async function setHomework(open) {
  const tab = await openToday(open, "index.html#/teachers");
  await shot(tab, "homework-teachers");
  await link(tab, /^Set homework/).click();
  await tab.getByLabel("Title", { exact: true }).fill("Week <b>3</b> & é");
  await tab.getByLabel("Require a student number").check();
  await tab.getByText(/^Choose from/).click();
  await tab.getByRole("checkbox", { name: /^Exercise:/ }).first().check();
  await tab.getByRole("checkbox", { name: /^Take turns/ }).press("Space");
  await tab.getByText("2 tasks ticked").waitFor();
  return { tab, url: await tab.getByLabel("Link for your students").inputValue() };
}

test("a teacher opens a task first, and learns that one starter solves another problem", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/homework.html#view=set", { started: false });
  const [task] = await Promise.all([tab.context().waitForEvent("page"), link(tab, /^Open.*Take turns/).click()]);
  await task.locator("#program-0").waitFor();
  await task.close();
  const warning = tab.getByText("“The holder crashes” starts with a solution of “Take turns”.");
  await tab.getByRole("checkbox", { name: /^The holder crashes/ }).check();
  await tab.getByText("1 task ticked").waitFor();
  assert.equal(await warning.count(), 0);
  await tab.getByRole("checkbox", { name: /^Take turns/ }).check();
  await warning.waitFor();
  await looksRight(tab, "warning");
  await link(tab.getByRole("banner"), "Teachers").click();
  await tab.getByRole("heading", { name: "For teachers" }).waitFor();
}));

test("a student gets no solution, and hands in one file that earns its points", page(async ({ open }) => {
  const { tab: teacher, url } = await setHomework(open);
  await looksRight(teacher, "picker");
  await teacher.reload();
  assert.equal(await teacher.getByLabel("Link for your students").inputValue(), url);

  const tab = await openToday(open, below(url), { started: false, reducedMotion: "reduce" });
  await tab.getByText("0 of 2 solved").waitFor();
  await link(tab, "Take turns").click();
  await tab.locator("#program-0").fill(RIGHT[0]);
  await button(tab, "Hints").click();
  while (await button(tab, /^Show hint/).count()) await button(tab, /^Show hint/).click();
  assert.equal(await tab.locator(".problem-hints li").count(), 2);
  await shot(tab, "homework-problem");
  await link(tab, "Back to the assignment").click();
  await tab.getByText("1 of 2 solved").waitFor();

  await link(tab, /^Exercise:/).click();
  await running(tab);
  await tab.evaluate(() => { location.hash = `edition=${/edition=(\d+)/.exec(location.hash)[1]}&level=help&edits=at+700ms+pause+client-a+for+11.3s`; });
  await tab.reload();
  await link(tab, "Back to the assignment").waitFor();
  assert.equal(await button(tab, /solution/i).count(), 0);
  await tab.getByRole("switch", { name: /Reject stale writes/ }).first().click();
  await tab.getByText("Your assignment has a run that solves this task.").waitFor();
  await tab.locator("#lesson").press("End");
  await looksRight(tab, "exercise");
  assert.equal(await tab.getByText("Back to the assignment").count(), 1);
  await button(tab, "Back to the assignment").click();
  await tab.getByText("2 of 2 solved").waitFor();

  // Playing on does not cost the point.
  await link(tab, /^Exercise:/).click();
  await tab.getByRole("switch", { name: /Reject stale writes/ }).first().click();
  await tab.goBack();
  await tab.getByText("2 of 2 solved").waitFor();
  await tab.getByLabel("Your name").fill("Zoë 李");
  await tab.getByLabel("Student number").and(tab.locator(":invalid")).fill("7");
  const file = await download(tab, button(tab, "Download my answers"));
  await looksRight(tab, "student");

  await link(teacher, "Grade this assignment").click();
  await teacher.getByLabel("Choose files").waitFor();
  await teacher.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "renamed.txt"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, file);
  await graded(teacher, "Graded 1 student from 1 file.");
  assert.match(await teacher.locator("tbody tr").innerText(), /Zoë 李.*2\/2/s);
  assert.equal(await button(teacher, "results.json").count(), 0);
  await teacher.getByLabel("Show files for Gradescope").check();
  const results = JSON.parse(await download(teacher, button(teacher, "results.json")));
  assert.deepEqual([results.score, results.tests.map((one) => one.max_score)], [2, [1, 1]]);
}));

test("a class with odd files gets the terminal's table, and each failure opens its run", page(async ({ open, t }) => {
  const { tab: picker, url } = await setHomework(open);
  await picker.getByLabel("Title", { exact: true }).fill("Week 2");
  await picker.getByRole("checkbox", { name: /^A pause/ }).first().check();
  await picker.getByRole("checkbox", { name: /^Take turns/ }).uncheck();
  const [other, exercise] = [await picker.getByLabel("Link for your students").inputValue(), url.split(",")[1]];
  const bo = handedIn("bo.json", url, "Bo", { [TURNS.id]: WRONG, [exercise]: ["at 700ms pause client-a for 11s"] });
  const files = [
    handedIn("old.json", other, "Di", {}),
    bo,
    upload("bo (1).json", Buffer.from(`\ufeff${bo.buffer}`, "utf16le")),
    handedIn("cy.json", url, "=<img src=x>", { [TURNS.id]: WRONG }),
    handedIn("namesake.json", url, "bo", {}),
    ...classOf(1, url, [TURNS]),
    upload("empty.json", ""),
    upload("film.mov", Buffer.alloc(2e6)),
    upload("class.zip", ARCHIVE),
  ];
  const tab = await openToday(open, "index.html#/teachers");
  await link(tab, /^Grade homework/).click();
  // The progress shows only while the work is pending.
  ignorePending(tab, "homework", "grading", "worker");
  await tab.getByLabel("Choose files").setInputFiles(files);
  await tab.getByText(/of 6 answers graded/).waitFor();
  ignorePending(tab);
  await graded(tab, "Graded 5 students from 9 files. 3 files could not be graded. 4 things to check first.");
  const table = await tab.locator("tbody").innerText();
  for (const words of ["=<img src=x>", "identical: group 1", "Handed in 2 times", "is empty", "too large", "newer version", "1/2"]) {
    assert.ok(table.includes(words), `${words} in ${table}`);
  }
  assert.match(await tab.locator("thead").innerText(), /Take turns\s+1 of 5 passed/);
  const warnings = tab.getByRole("region", { name: "Check these first" });
  assert.match(await warnings.innerText(), /Graded on the shared tasks.*“Week 2”/);
  await button(warnings, "namesake.json").first().click();
  await tab.locator("tr:focus", { hasText: "namesake.json" }).waitFor();
  await looksRight(tab, "grades");

  const folder = mkdtempSync(join(tmpdir(), "lockscope-class-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const { name, buffer } of files) writeFileSync(join(folder, name), buffer);
  const csv = await download(tab, button(tab, "Download CSV"));
  assert.equal(csv, execFileSync(binary(), ["grade", url, folder, "--format", "csv"], { encoding: "utf8" }));

  for (const [index, sign] of ["#report .word-harm", ".task-goal"].entries()) {
    const failure = link(tab.getByRole("row", { name: /This file counts/ }), "failed").nth(index);
    const [run] = await Promise.all([tab.context().waitForEvent("page"), failure.click()]);
    await run.locator(sign).waitFor();
    await run.reload();
    await run.getByText("This is the answer of Bo, in bo").waitFor();
    assert.match(await run.title(), /^Bo, in /);
    assert.match(await address(run), /&(program|e|edits)=/);
    assert.doesNotMatch(await address(run), /by=/);
    const report = link(run.getByRole("banner"), "Report a mistake");
    await report.focus();
    assert.match(new URL(await report.evaluate(({ href }) => href)).searchParams.get("body"), /^Page: \S+\.html(#edition=2&level=help)?\n/);
    await shot(run, `homework-opened-${index}`);
    await run.close();
  }

  await button(tab, "Remove all files").click();
  await tab.getByLabel("The assignment’s link").fill(other);
  await tab.getByLabel("Choose a folder").setInputFiles(folder);
  await graded(tab, "Graded 5 students from 9 files.");
  assert.doesNotMatch(await tab.locator("thead").innerText(), /Take turns/);
}));

test("a cut link and a failed adversary are named, and cost no point", page(async ({ open }) => {
  const { tab, url } = await setHomework(open);
  await link(tab, "Grade this assignment").click();
  await tab.evaluate(() => {
    const [Real, { sweeper }] = [Worker, document.getElementById("boot").dataset];
    globalThis.Worker = new Proxy(Real, {
      construct(_, [address, options]) {
        if (!address.endsWith(sweeper)) return new Real(address, options);
        globalThis.Worker = Real;
        throw new Error("no worker");
      },
    });
  });
  await tab.getByLabel("Choose files").setInputFiles(handedIn("bo.json", url, "Bo", { [TURNS.id]: WRONG }));
  await graded(tab, "1 file could not be graded.");
  await button(tab, "Try again").click();
  await graded(tab, "Graded 1 student");
  await tab.goto(url.split(",")[0]);
  await tab.getByText("link is cut off").waitFor();
}));

test("after a download, a task asks who is working even if it is opened without the assignment", page(async ({ open }) => {
  const tab = await openToday(open, ASSIGNMENT.page, { started: false });
  await sign(tab, { name: "Ann Adams", number: "1" });
  await link(tab, "Take turns").first().click();
  await tab.locator("#program-0").fill(RIGHT[0]);
  assert.ok(await attack(tab));
  await tab.goto(TODAY.url + ASSIGNMENT.page);
  await download(tab, button(tab, "Download my answers"));
  await tab.goto(`${TODAY.url}lessons/problem-take-turns.html`);
  await button(tab, "I am Ann Adams").click();
  await tab.goto(`${TODAY.url}lessons/problem-take-turns.html`);
  assert.equal(await tab.locator("#program-0").inputValue(), RIGHT[0]);
}));
