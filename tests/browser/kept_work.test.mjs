// What a second tab, another student, a full storage or an update of the site must not cost.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { ASSIGNMENT, attack, button, handIn, hasSolved, link, openFile, sign, upload } from "./homework.mjs";
import { SUB_PATH, page, running, shot } from "./lib.mjs";
import { problemFiles } from "./problems.mjs";
import { address as addressOf } from "./rest.mjs";
import { TODAY, eachSlide, openToday } from "./story.mjs";
import { changeSettings, editsOf, showTools } from "./workbench.mjs";

const [RIGHT, WRONG] = ["right", "wrong"].map((wanted) => problemFiles()[0].examples.find(({ kind }) => kind === wanted).programs[0]);
const ANNA = { name: "Anna", number: "7" };
const PAUSE = "at 700ms pause client-a for 11.3s";
const DRAFT = `${SUB_PATH}lockscope.draft.problem-take-turns.teller`;

const start = (open, address = ASSIGNMENT.page) => openToday(open, address, { started: false });
const visit = (tab, address) => tab.goto(TODAY.url + address);
const field = (tab) => tab.locator("#program-0");
const shows = (tab, text, id = "program-0") => tab.waitForFunction(([name, value]) => document.getElementById(name)?.value === value, [id, text]);
const fix = (tab) => tab.getByRole("switch", { name: /Reject stale writes/ }).first();

async function secondTab(tab, address) {
  const other = await tab.context().newPage();
  await visit(other, address);
  return other;
}

/** Leaves no room for one more character. */
const fillStorage = (tab) => tab.evaluate(() => {
  for (let size = 1 << 22, count = 0; size > 0;) {
    try {
      localStorage.setItem(`${count}`, "x".repeat(size));
      count += 1;
    } catch {
      size >>= 1;
    }
  }
});

test("a pass outlasts typing in another tab, and can be restored", page(async ({ open }) => {
  const tab = await start(open, ASSIGNMENT.problem);
  const other = await secondTab(tab, ASSIGNMENT.problem);
  await field(tab).fill(RIGHT);
  assert.ok(await attack(tab));
  await shows(other, RIGHT);
  await field(other).fill(WRONG);
  await tab.getByText("Another tab has changed this text.").waitFor();
  await tab.getByText("Earlier versions (1), with your last pass").click();
  await shot(tab, "kept-versions");
  await accessible(tab);
  await link(other, "Back to the assignment").click();
  await hasSolved(other, 1);
  await other.getByText("Your file gets the answer that passed last.").waitFor();
  await button(tab, /^Restore/).click();
  await shows(tab, RIGHT);
}));

test("the sandbox keeps what another tab types over", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await tab.locator("#setup-program-0").fill("sleep 1s");
  const other = await secondTab(tab, "lessons/sandbox.html");
  await other.locator("#setup-program-0").fill("sleep 2s");
  await shows(tab, "sleep 2s", "setup-program-0");
  await tab.locator("#words").getByText("Earlier versions (1)").click();
  await shot(tab, "kept-sandbox");
  await button(tab, /^Restore/).click();
  await shows(other, "sleep 1s", "setup-program-0");
}));

test("in the sandbox, Play runs the text in the editor, or nothing", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await tab.locator("#setup-program-0").fill("acquire\nwork 9s");
  await button(tab, "Play this run").click();
  await tab.locator("#lesson[data-playing] .setup:not(.is-ahead)").first().waitFor();
  await tab.locator("#lesson").press("End");
  await tab.waitForURL(/work\+9s/);
  await tab.locator("#setup-program-0").fill("fly");
  await tab.getByText("The picture shows another program").waitFor();
  await shot(tab, "kept-sandbox-old");
  await button(tab, "Play this run").click();
  await tab.locator("#lesson:not([data-playing]) .setup .wrong").first().waitFor();
}));

test("a linked program and a linked run count only when the student takes them", page(async ({ open }) => {
  const tab = await start(open, ASSIGNMENT.problem);
  await field(tab).fill(WRONG);
  await visit(tab, `${ASSIGNMENT.problem}#${new URLSearchParams({ program: RIGHT, attack: 1 })}`);
  await tab.getByText("does not count for you yet").waitFor();
  await shot(tab, "kept-linked");
  await button(tab.locator(".problem-report"), "Use this as my answer").click();
  await tab.getByText("Earlier versions (1)").waitFor();
  await visit(tab, ASSIGNMENT.exercise(`${PAUSE};set resource.check token`));
  await tab.getByText("This run came with the link").waitFor();
  const list = await secondTab(tab, ASSIGNMENT.page);
  await hasSolved(list, 1);
  await button(tab, "Use this as my answer").click();
  await hasSolved(list, 2);
}));

test("a change to a linked program stays among the student's versions once it is attacked", page(async ({ open }) => {
  const tab = await start(open, `${ASSIGNMENT.problem}#${new URLSearchParams({ program: WRONG })}`);
  await field(tab).fill(`# mine\n${WRONG}`);
  await attack(tab);
  await link(tab, "Open my own").click();
  await tab.getByText("Earlier versions (1)").click();
  await tab.locator(".versions pre", { hasText: "# mine" }).waitFor();
}));

test("a student who types over another's name gets none of her work, not even with Back", page(async ({ open }) => {
  const tab = await start(open);
  await sign(tab, ANNA);
  await visit(tab, ASSIGNMENT.exercise(PAUSE));
  await fix(tab).click();
  await tab.locator("#lesson").press("End");
  await button(tab, "Back to the assignment").click();
  await hasSolved(tab, 1);
  await tab.getByLabel("Your name").fill("Ben");
  await button(tab, "Download my answers").click();
  await link(tab, "Take turns").click();
  await tab.locator(":focus", { hasText: "The work in this browser belongs to Anna (7)." }).waitFor();
  await shot(tab, "kept-whose");
  await accessible(tab);
  await button(tab.locator("form"), "Start as another student").click();
  await tab.goBack();
  await tab.getByText("You are working as Ben.").waitFor();
  assert.equal(await fix(tab).isChecked(), false);
  await link(tab, "Back to the assignment").click();
  const { name, student_id: number, answers } = await handIn(tab);
  assert.deepEqual([name, number, answers], ["Ben", "", {}]);

  await visit(tab, "");
  await button(tab, "Anna (7)").click();
  await tab.getByText("You are working as Anna (7).").waitFor();
  await shot(tab, "kept-start-page");
  await visit(tab, ASSIGNMENT.page);
  await hasSolved(tab, 1);
  await handIn(tab);
  tab.once("dialog", (question) => question.accept());
  await button(tab, "Remove my work").click();
  await hasSolved(tab, 0);
  assert.doesNotMatch(await tab.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /Anna|client-a/);
}));

test("after a hand-in, the page asks who is there before it shows a program", page(async ({ open }) => {
  const tab = await start(open);
  await sign(tab, ANNA);
  await link(tab, "Take turns").click();
  await field(tab).fill(`# Anna\n${RIGHT}`);
  await link(tab, "Back to the assignment").click();
  await button(tab, "Download my answers").click();
  await link(tab, "Take turns").click();
  await tab.locator(":focus", { hasText: "Who is working now?" }).waitFor();
  await tab.goto(new URL(`../${ASSIGNMENT.problem}`, tab.url()).href, { waitUntil: "commit" });
  await tab.getByText("Anna (7) has saved answers to a file here.").waitFor();
  assert.doesNotMatch(await tab.locator("main").textContent(), /# Anna/);
  await shot(tab, "kept-who");
  await accessible(tab);
  await button(tab, "Start as another student").click();
  await link(tab, "Take turns").click();
  assert.doesNotMatch(await field(tab).inputValue(), /# Anna/);
}));

test("a solution that this browser has shown is no answer", page(async ({ open }) => {
  const tab = await start(open, "lessons/break-it.html#edition=2&level=help");
  await button(tab, "Show a solution").click();
  await tab.locator("#lesson").press("End");
  await visit(tab, `lessons/break-it.html?${ASSIGNMENT.query}${new URL(await addressOf(tab)).hash}`);
  await tab.getByText("This browser has shown you this solution").waitFor();
  assert.equal(await button(tab, "Use this as my answer").count(), 0);
}));

test("a student takes along what he has solved under another's name, and her file is as it was", page(async ({ open }) => {
  const tab = await start(open);
  await sign(tab, ANNA);
  await link(tab, "Take turns").click();
  await field(tab).fill(RIGHT);
  await link(tab, "Back to the assignment").click();
  await hasSolved(tab, 1);
  const { answers: hers } = await handIn(tab);

  await link(tab, "Take turns").click();
  await field(tab).fill(`# Ben\n${RIGHT}`);
  assert.ok(await attack(tab));
  await visit(tab, ASSIGNMENT.exercise(PAUSE));
  await fix(tab).click();
  await tab.locator("#lesson").press("End");
  await button(tab, "Back to the assignment").click();
  await button(tab, "Start as another student").click();
  await sign(tab, { name: "Ben", number: "8" });
  await tab.reload();
  await tab.getByText("Anna (7) has answers here that are in no download yet.").waitFor();
  for (const [width, height] of [[390, 844], [1280, 720]]) {
    await tab.setViewportSize({ width, height });
    await shot(tab, `kept-move-${width}`);
    assert.ok(await tab.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  }
  await accessible(tab);
  await button(tab, "I wrote “Take turns”").click();
  await hasSolved(tab, 1);
  await button(tab, /^I wrote “Exercise/).click();
  await hasSolved(tab, 2);
  assert.equal(await button(tab, "None of this is mine").count(), 0);
  const { answers: his } = await handIn(tab);
  assert.deepEqual(his, { "take-turns": [`# Ben\n${RIGHT}`], "break-it.2.help": [PAUSE, "set resource.check token"] });

  await button(tab, "Switch to Anna (7)").click();
  await hasSolved(tab, 1);
  assert.deepEqual((await handIn(tab)).answers, hers);

  // He may have taken what she had not downloaded yet.
  await tab.getByText("so those have left your file").waitFor();
  await shot(tab, "kept-take-back");
  await button(tab, /^I wrote “Exercise/).click();
  await hasSolved(tab, 2);
  await button(tab, "None of this is mine").click();
  assert.deepEqual((await handIn(tab)).answers, { ...his, ...hers });
}));

test("a file joins the work of another machine, and a wrong file changes nothing", page(async ({ open }) => {
  const tab = await start(open, ASSIGNMENT.problem);
  await field(tab).fill(RIGHT);
  await link(tab, "Back to the assignment").click();
  await tab.getByLabel("Continue from my file").setInputFiles(upload("a.json", '{"lockscope_homework":1,'));
  await tab.getByText("Nothing was opened. The file is cut off").waitFor();
  const answers = { "take-turns": [WRONG], "break-it.2.help": [PAUSE, "set resource.check token"] };
  await openFile(tab, { lockscope_homework: 1, assignment: ASSIGNMENT.query, name: "Anna", student_id: "", saved_ms: 9e15, answers });
  await tab.getByText("The file is from Anna.").waitFor();
  await shot(tab, "kept-whose-file");
  await button(tab, "Both are mine").click();
  await tab.getByText("In “Take turns”, the file’s program is now in the editor").waitFor();
  await hasSolved(tab, 2);
  assert.deepEqual((await handIn(tab)).answers, { ...answers, "take-turns": [RIGHT] });
  await link(tab, "The holder crashes").click();
  await field(tab).fill("sleep 1s");
  await link(tab, "Back to the assignment").click();
  await tab.getByText("Download the file again.").waitFor();
  await openFile(tab, { lockscope_homework: 1, assignment: ASSIGNMENT.query, name: "Anna", student_id: "", saved_ms: 1, answers: { "holder-crashes": [WRONG] } });
  await button(tab, "Both are mine").click();
  await tab.getByText("this browser’s program is newer and stays").waitFor();
  await hasSolved(tab, 2);
  assert.deepEqual((await handIn(tab)).answers["holder-crashes"], ["sleep 1s"]);
}));

test("a page that has stood open since one student signed asks the next one", page(async ({ open }) => {
  const tab = await start(open);
  await sign(tab, ANNA);
  await field(await secondTab(tab, ASSIGNMENT.problem)).fill(WRONG);
  await tab.getByText("Not solved yet").waitFor();
  await tab.getByLabel("Your name").fill("Ben");
  await tab.getByText("belongs to Anna (7).").waitFor();
}));

test("the next student in the same tab is asked about answers without a name", page(async ({ open }) => {
  const tab = await start(open);
  await link(tab, "Take turns").click();
  await field(tab).fill(WRONG);
  await visit(tab, ASSIGNMENT.page);
  await sign(tab, { name: "Ben", number: "8" });
  await tab.getByText("Are they yours?").waitFor();
}));

test("answers without a name do not become those of the next student who signs", page(async ({ open }) => {
  const tab = await start(open);
  await link(tab, "Take turns").click();
  await field(tab).fill(WRONG);
  const later = await secondTab(tab, ASSIGNMENT.page);
  await sign(later, { name: "Ben", number: "8" });
  await later.getByText("Are they yours?").waitFor();
  await shot(later, "kept-nameless");
  await button(later.locator("form"), "Start as another student").click();
  // The first tab reloads for Ben. If it opened only after he had handed in, it would leave to ask who is there.
  await tab.waitForFunction((text) => ![text, undefined].includes(document.getElementById("program-0")?.value), WRONG);
  const { name, answers } = await handIn(later);
  assert.deepEqual([name, answers], ["Ben", {}]);
  await button(later, "None of this is mine").click();
  assert.equal(await button(later, /^I wrote/).count(), 0);
  await button(later, "Start as another student").click();
  await later.getByLabel("Your name").fill("ben");
  await later.getByText("Ben (8) already has work in this browser.").waitFor();
  await button(later, "Switch to unnamed student 1").click();
  await shows(tab, WRONG);
}));

test("a pass of an earlier version is kept, and is attacked again before it counts", page(async ({ open }) => {
  const tab = await start(open, "favicon.svg");
  const released = JSON.parse(readFileSync(new URL("../released/kept/0.3.0/localStorage.json", import.meta.url), "utf8"));
  const kept = Object.fromEntries(Object.entries(released).map(([key, value]) => [SUB_PATH + key.slice(1), value]));
  const refuted = JSON.stringify([{ texts: [RIGHT], status: "passed", saved_ms: 1 }]);
  await tab.evaluate((all) => Object.assign(localStorage, all), { ...kept, [`${SUB_PATH}lockscope.draft.versions.problem-holder-crashes`]: refuted });
  await visit(tab, ASSIGNMENT.problem);
  await field(tab).fill(WRONG);
  await link(tab, "Back to the assignment").click();
  await hasSolved(tab, 2);
  await tab.getByRole("listitem").filter({ hasText: "Not solved yet" }).getByText("fails on this version of the site").waitFor();
  const file = await handIn(tab);
  assert.deepEqual([file.name, file.answers["take-turns"]], ["Zoë 李", [kept[DRAFT]]]);
}));

test("with a full storage the page says so, and the tab still hands in its pass", page(async ({ open }) => {
  const tab = await start(open, ASSIGNMENT.problem);
  await field(tab).fill("sleep 1s");
  await fillStorage(tab);
  await field(tab).fill(RIGHT);
  const warning = tab.getByRole("alert").getByText(/storage is.* full/);
  await warning.waitFor();
  assert.ok(await attack(tab));
  await field(tab).fill(WRONG);
  await tab.reload();
  await shows(tab, WRONG);
  await warning.waitFor();
  await link(tab, "Back to the assignment").click();
  await hasSolved(tab, 1);
  await warning.waitFor();
  await sign(tab, ANNA);
  await button(tab, "They are mine").click();
  assert.deepEqual((await handIn(tab)).answers, { "take-turns": [RIGHT] });
  for (const address of ["", "interview.html"]) {
    await visit(tab, address);
    await tab.getByText("storage is blocked or full").waitFor();
  }
  await visit(tab, "lessons/break-it.html");
  await running(tab);
  await eachSlide(tab, () => {});
  await tab.locator(".notice", { hasText: "cannot store that you have finished" }).waitFor();
}));

test("a run that is still playing outlasts a reload", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/break-it.html#edition=2&level=help");
  await button(tab, /^Pause (Client )?A/).first().click();
  await tab.locator("#lesson[data-playing]").waitFor();
  await tab.reload();
  await running(tab);
  assert.match((await editsOf(tab)).join(), /pause client-a/);
  await showTools(tab);
  await tab.locator(".branch-name", { hasText: /pause/i }).first().waitFor();
}));

test("an older tab undoes neither a setting nor a later answer in the interview room", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/break-it.html");
  const other = await secondTab(tab, "lessons/break-it.html");
  await running(other);
  await changeSettings(other, (dialog) => dialog.getByRole("combobox", { name: "Colours" }).selectOption("dark"));
  await showTools(tab);
  await visit(tab, "interview.html#pause/answer");
  await tab.getByRole("checkbox").first().check();
  assert.equal(await tab.evaluate(() => document.documentElement.dataset.theme), "dark");
  await visit(other, "interview.html#pause/answer");
  await other.locator("#pause").waitFor();
  for (const point of await other.getByRole("checkbox").all()) await point.check();
  await button(other, "Next question").click();
  await visit(tab, "favicon.svg");
  await visit(tab, "interview.html");
  await tab.getByText("Complete, again tomorrow").waitFor();
}));
