// A problem's page: write a program, see it broken, mend it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { eventually } from "./engines/poll.mjs";
import { page, sample, shot } from "./lib.mjs";
import { problemFiles, problemPage } from "./problems.mjs";
import { openToday } from "./story.mjs";

const PROBLEMS = problemFiles();
const [TURNS, PAUSE] = [PROBLEMS[0], PROBLEMS[4]];
const [SOLUTION] = TURNS.examples.find(({ kind }) => kind === "right").programs;

const button = (tab, name) => tab.getByRole("button", { name, exact: true });
const field = (tab) => tab.locator("#program-0");
const plain = (text) => text.replaceAll("`", "").replaceAll(/\s+/g, " ");

async function openProblem(open, { id }, programs, options) {
  const tab = await openToday(open, problemPage(id, programs), { started: false, ...options });
  await field(tab).waitFor();
  return tab;
}

async function attack(tab) {
  await button(tab, "Attack my program").click();
  await tab.locator("#report p").first().waitFor();
  return plain(await tab.locator("#report").innerText());
}

test("an attack is the terminal's, marks its line and plays to the harm", page(async ({ open }) => {
  const tab = await openProblem(open, PAUSE);
  await accessible(tab);
  const report = await attack(tab);
  const { failed } = await lockscope(["attack", PAUSE.id, "-"], await field(tab).inputValue()).catch((error) => JSON.parse(error.stdout));
  for (const words of [failed.run.attack, failed.result]) assert.ok(report.includes(plain(words)), report);
  const line = await tab.locator(".editor-lines .has-fault").first().getAttribute("data-line");
  assert.match(failed.run.attack, new RegExp(`line ${line}\\b`));
  await tab.locator(".editor-lines .has-client").first().waitFor();
  await tab.locator(".caption-text[data-tone=harm]").waitFor();
  await accessible(tab);
  await shot(tab, "problem-failed");
  await button(tab, "Task").click();
  await tab.getByRole("region", { name: "Task" }).getByText("Goal", { exact: true }).waitFor();
  await button(tab, "Result").click();
  assert.equal(plain(await tab.locator("#report").innerText()), report);
  await field(tab).press("Enter");
  assert.equal(await tab.locator(".editor-lines .has-fault").count(), 0);
}));

test("a row of the executed lines leads to its line and to its moment", page(async ({ open }) => {
  const tab = await openProblem(open, PAUSE);
  await attack(tab);
  const { failed } = await lockscope(["attack", PAUSE.id, "-"], await field(tab).inputValue()).catch((error) => JSON.parse(error.stdout));
  const rows = tab.getByRole("list", { name: "Executed lines" }).getByRole("button");
  assert.equal(await rows.count(), failed.evidence.length);
  for (const [index, { who, line, code, at_us: at }] of failed.evidence.entries()) {
    if (line === null) continue;
    assert.ok(plain(await rows.nth(index).innerText()).includes(`${who} line ${line} ${code}`));
    await rows.nth(index).press("Enter");
    await tab.locator(`.editor-lines [data-line="${line}"] .step-badges`, { hasText: who }).waitFor();
    await eventually(async () => assert.ok(Math.abs(await tab.getByRole("slider").getAttribute("aria-valuenow") - at / 1e6) < 0.06));
  }
  // A row belongs to the attack, so it brings that run back.
  const attacked = await tab.locator(".stage").getAttribute("data-run-hash");
  await rows.first().click();
  await button(tab, "Cluster").click();
  await tab.locator(".cluster").getByRole("button", { name: "Pause A" }).first().click();
  await tab.locator(`.stage:not([data-run-hash="${attacked}"])`).waitFor();
  await rows.last().click();
  await tab.locator(`.stage[data-run-hash="${attacked}"]`).waitFor();
  await eventually(async () => assert.ok(await tab.getByRole("slider").getAttribute("aria-valuenow") > failed.evidence.at(-1).at_us / 1e6 - 0.06));
  await field(tab).press("Enter");
  await rows.first().waitFor({ state: "detached" });
}));

test("a solution outlasts a reload, passes by keyboard, and is marked on the start page", page(async ({ open }) => {
  const tab = await openProblem(open, TURNS);
  await field(tab).fill(SOLUTION);
  await button(tab, "Start again").click();
  await tab.reload();
  await button(tab, "Bring my program back").click();
  await tab.reload();
  await field(tab).press("Control+Enter");
  await tab.getByRole("heading", { name: "Solved" }).waitFor();
  assert.match(await tab.locator("#report").innerText(), /Par is \d+/);
  const run = await tab.locator(".stage").getAttribute("data-run-hash");
  await tab.getByRole("radio").last().check();
  await tab.locator(`.stage:not([data-run-hash="${run}"])`).waitFor();
  await button(tab, "Stop").click();
  await accessible(tab);
  await tab.getByRole("link", { name: /^Next: / }).click();
  await tab.getByRole("heading", { name: "The holder crashes" }).waitFor();
  await tab.getByRole("link", { name: "Challenges", exact: true }).click();
  await tab.getByRole("link", { name: /Take turns\s*Solved/ }).waitFor();
  assert.equal(await tab.locator(".problems .card-done").count(), 1);
}));

test("a replay shows each client's line and variables", page(async ({ open }) => {
  const program = "let id = 7\nSET lock id NX PX 5000 on all as votes\nlet spare = votes - 3\nsleep 3s";
  const tab = await openProblem(open, { id: "redlock-by-hand" }, [program]);
  const row = tab.getByRole("list", { name: "Variables" }).getByRole("listitem").first();
  await button(tab, "Play").click();
  await row.getByText("Line 4").waitFor();
  await button(tab, "Stop").click();
  const [, votes, spare] = /id = 7 votes = ([1-5]) spare = (-?\d)/.exec(plain(await row.innerText()));
  assert.equal(Number(spare), votes - 3);
  assert.match(await tab.locator(".editor-lines [data-line='4'] .step-badges").innerText(), /A/);
}));

test("a pass of Redlock plays the pause that still breaks it", page(async ({ open }) => {
  const redlock = PROBLEMS.find(({ id }) => id === "redlock-by-hand");
  const tab = await openProblem(open, redlock, redlock.examples[0].programs);
  assert.match(await attack(tab), /^Solved A pause still breaks it/);
  await tab.getByRole("slider").press("End");
  await tab.locator("#show-cluster").click();
  await tab.locator(".cluster").getByText("should be $130").waitFor();
}));

test("Play runs the text in the editor, and an older picture says that it is old", page(async ({ open }) => {
  const tab = await openProblem(open, TURNS, [], { reducedMotion: "reduce" });
  const hash = () => tab.locator(".stage").getAttribute("data-run-hash");
  const ofStarter = await hash();
  await field(tab).fill(SOLUTION);
  await tab.locator(`.of-run:not([inert]) > .stage:not([data-run-hash="${ofStarter}"])`).waitFor();
  const ofSolution = await hash();
  await button(tab, "Start again").click();
  await attack(tab);
  await field(tab).fill("reed balance");
  await tab.getByText("The picture shows another program").waitFor();
  await shot(tab, "problem-old-picture");
  await accessible(tab);
  await button(tab, "Play").click();
  await tab.locator("#program-0:focus[aria-invalid]").waitFor();
  await field(tab).fill(SOLUTION);
  await button(tab, "Play").click();
  await button(tab, "Stop").waitFor();
  assert.equal(await hash(), ofSolution);
}));

test("a starter is broken on its page", page(async ({ open }) => {
  // The stage `problems` attacks all of them natively.
  for (const problem of sample(PROBLEMS, 4, 1)) {
    const tab = await openProblem(open, problem, [], { viewport: { width: 1280, height: 720 } });
    assert.match(await attack(tab), /breaks? your program|Your program fails/, problem.id);
    await tab.close();
  }
}));

test("a link carries a program as text, and leaves the learner's own alone", page(async ({ open }) => {
  const tab = await openProblem(open, TURNS);
  await tab.evaluate(() => { navigator.clipboard.writeText = () => Promise.reject(new Error("refused")); });
  const shared = `# <img src=x> & 100%\n${SOLUTION}`;
  await field(tab).fill(shared);
  await button(tab, "Copy a link to my program").click();
  const link = await tab.getByLabel("Copy this link").inputValue();
  await field(tab).fill("read balance");
  await tab.goto(`${link}&attack=1`);
  await tab.getByRole("heading", { name: "Solved" }).waitFor();
  assert.equal(await field(tab).inputValue(), shared);
  assert.equal(await tab.locator(".problem img, .ladder .is-solved").count(), 0);
  await tab.getByRole("link", { name: "Open my own" }).click();
  await tab.waitForFunction(() => document.getElementById("program-0")?.value === "read balance");
}));

test("a linked endless loop fails with its reason, and a huge program is refused", page(async ({ open }) => {
  const tab = await openProblem(open, TURNS, ["loop\nlet x = 0\nwhile x < 200\nlet x = x + 1\nend\nsleep 1ms\nend"]);
  assert.match(await attack(tab), /fails even without a fault.*line \d/);
  const other = await openProblem(open, TURNS, ["read balance\n".repeat(5000)]);
  await other.getByRole("alert").filter({ hasText: "too long" }).waitFor();
}));

test("on a phone, hints come one at a time, and a press leads to the mistake or the answer", page(async ({ open }) => {
  const tab = await openProblem(open, TURNS, [], { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await button(tab, "Hints").tap();
  await button(tab, "Show hint 1 of 3").tap();
  assert.equal(await tab.locator(".problem-hints li").count(), 1);
  await field(tab).fill("reed balance");
  await button(tab, "Attack my program").tap();
  await tab.locator("#program-0:focus[aria-invalid]").waitFor();
  await field(tab).fill("");
  assert.match(await attack(tab), /Your program is empty/);
  await tab.waitForFunction(() => scrollY < 50);
  assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), 390);
}));

test("a lesson's end leads to its problem, and a pass leads on as the lesson does", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/ask-the-resource?part=story.end");
  await button(tab, "Try the exercise").waitFor();
  await tab.getByRole("link", { name: "Write this lock", exact: true }).click();
  const [right] = PROBLEMS.find(({ id }) => id === "no-lock").examples.find(({ kind }) => kind === "right").programs;
  await field(tab).fill(right);
  await attack(tab);
  await tab.getByRole("link", { name: "Next: What you have learned" }).click();
  await tab.waitForURL(/#\/learned$/);
}));
