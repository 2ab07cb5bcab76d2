// Three students share two computers, and do things in random order. A plain model says what each file must hold.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { binary } from "./cli.mjs";
import { eventually } from "./engines/poll.mjs";
import { ASSIGNMENT, attack, button, download, handIn, hasSolved, openFile, sign } from "./homework.mjs";
import { ALL_CASES, page, seeds } from "./lib.mjs";
import { problemFiles } from "./problems.mjs";
import { address } from "./rest.mjs";
import { TODAY, openToday } from "./story.mjs";

const SEEDS = seeds(1, 20, { first: 1 });
const STEPS = ALL_CASES ? 40 : 10;
const MOST_TABS = 3;
const [PROBLEM, EXERCISE] = ["take-turns", "break-it.2.help"];
const [RIGHT, WRONG] = ["right", "wrong"].map((wanted) => problemFiles()[0].examples.find(({ kind }) => kind === wanted).programs[0]);
const FIX = "set resource.check token";
const STUDENTS = [{ name: "王伟", number: "1" }, { name: "王伟", number: "2" }, { name: "Ben", number: "3" }];
const labelOf = ({ name, number }) => `${name} (${number})`;

// ---- The model -----------------------------------------------------------------------------------------------------

const passes = (task, answer) => (task === PROBLEM ? answer[0].includes(RIGHT) : answer.length === 2);

/** One student's work on one computer. Each pass has the number of its step. */
class Work {
  drafts = {};
  draftSteps = {};
  lastPasses = {};

  /** An older attempt, from a file, leaves the draft alone. */
  attempt(task, answer, step) {
    if (step < this.draftSteps[task]) return;
    this.drafts[task] = answer;
    this.draftSteps[task] = step;
  }

  pass(task, answer, step) {
    if (passes(task, answer) && step >= (this.lastPasses[task]?.step ?? 0)) this.lastPasses[task] = { answer, step };
  }

  /** The assignment's page attacks a draft that has no pass beside it. */
  check(step) {
    if (this.drafts[PROBLEM] && !this.lastPasses[PROBLEM]) this.pass(PROBLEM, this.drafts[PROBLEM], step);
  }

  get answers() {
    return { ...this.drafts, ...Object.fromEntries(Object.entries(this.lastPasses).map(([task, { answer }]) => [task, answer])) };
  }
}

// ---- The computers -------------------------------------------------------------------------------------------------

class Computer {
  /** Each has `tab`, its `kind`, and for an exercise the `pause` on screen. */
  tabs = [];
  works = new Map();

  constructor(series, first) {
    Object.assign(this, { series, profile: first.context() });
    this.tabs.push({ tab: first, kind: "page" });
  }

  get work() {
    return this.works.get(this.student);
  }

  /** A tab with this kind of page. It is an open one, a new one, or one that goes there. */
  async tabFor(kind) {
    const { series, tabs } = this;
    const open = tabs.filter((one) => one.kind === kind);
    if (open.length > 0 && series.random() < 0.7) return series.pick(open);
    const isNew = tabs.length < MOST_TABS && series.random() < 0.7;
    const one = isNew ? { tab: await this.profile.newPage() } : series.pick(tabs);
    if (isNew) tabs.push(one);
    Object.assign(one, { kind, pause: `at 700ms pause client-a for ${11_301 + 10 * series.step}ms` });
    await one.tab.goto("about:blank");
    await one.tab.goto(TODAY.url + (kind === "exercise" ? ASSIGNMENT.exercise(one.pause) : ASSIGNMENT[kind]));
    await this.settle();
    return one;
  }

  /** Every tab shows the current student's work. */
  async settle() {
    if (this.tabs.some(({ kind }) => kind === "page")) this.work.check(this.series.step);
    for (const { tab, kind } of this.tabs) {
      await tab.getByText(`You are working as ${labelOf(this.student)}.`).waitFor();
      if (kind === "page") await hasSolved(tab, Object.keys(this.work.lastPasses).length);
      if (kind !== "problem") continue;
      await tab.waitForFunction((draft) => {
        const text = document.getElementById("program-0").value;
        return draft ? text === draft[0] : !text.includes("# step");
      }, this.work.drafts[PROBLEM]);
    }
  }

  become(student) {
    if (student !== this.student) for (const one of this.tabs) one.pause = undefined;
    if (!this.works.has(student)) this.works.set(student, new Work());
    this.student = student;
  }

  async type() {
    const { tab } = await this.tabFor("problem");
    const text = `# step ${this.series.step} of ${labelOf(this.student)}\n${this.series.pick([RIGHT, RIGHT, WRONG])}`;
    await tab.locator("#program-0").fill(text);
    this.work.attempt(PROBLEM, [text], this.series.step);
  }

  async attack() {
    const draft = this.work.drafts[PROBLEM];
    assert.equal(await attack((await this.tabFor("problem")).tab), Boolean(draft) && passes(PROBLEM, draft));
    if (draft) this.work.pass(PROBLEM, draft, this.series.step);
  }

  async exercise() {
    const { tab, pause } = await this.tabFor("exercise");
    const [fix, before] = [tab.getByRole("switch", { name: /Reject stale writes/ }).first(), await address(tab)];
    await fix.click();
    const edits = [pause, await fix.isChecked() && FIX].filter(Boolean);
    if (edits.length > 0) this.work.attempt(EXERCISE, edits, this.series.step);
    this.work.pass(EXERCISE, edits, this.series.step);
    // The address follows once the run rests. A reload then shows the same run.
    await tab.locator("#lesson").press("End");
    await eventually(async () => assert.notEqual(await address(tab), before));
  }

  async reload() {
    await this.series.pick(this.tabs).tab.reload();
  }

  async changeStudent(student = this.series.pick(STUDENTS.filter((other) => other !== this.student))) {
    const { tab } = await this.tabFor("page");
    if (this.works.has(student)) {
      await button(tab, `Switch to ${labelOf(student)}`).click();
    } else {
      await button(tab, "Start as another student").click();
      await sign(tab, student);
    }
    this.become(student);
  }

  async download() {
    const { tab } = await this.tabFor("page");
    const file = await handIn(tab);
    assert.deepEqual([file.name, file.student_id, file.answers], [this.student.name, this.student.number, this.work.answers]);
    this.series.files.push({ file, student: this.student, step: this.series.step });
    this.submit(JSON.stringify(file));
    return tab;
  }

  /** Some students hand in the file from *My work* instead. */
  async saveWork() {
    if (Object.keys(this.work.drafts).length === 0) return;
    const { tab: assignment } = await this.tabFor("page");
    const tab = await this.profile.newPage();
    await tab.goto(`${TODAY.url}lessons/my-work.html`);
    this.submit(await download(tab, button(tab, "Save to a file")));
    await tab.close();
    await assignment.reload();
    await button(assignment, /^I am /).click();
  }

  /** The teacher grades the files from the first computer. */
  submit(text) {
    if (this.series.computers[0] !== this) return;
    writeFileSync(join(this.series.folder, `${this.series.step}.json`), text);
    this.series.points.set(labelOf(this.student), Object.entries(this.work.answers).filter(([task, answer]) => passes(task, answer)).length);
  }

  async remove() {
    const [tab, student] = [await this.download(), this.student];
    tab.once("dialog", (question) => question.accept());
    await button(tab, "Remove my work").click();
    await sign(tab, student);
    this.works.delete(student);
    this.student = undefined;
    this.become(student);
  }

  async open() {
    if (this.series.files.length === 0) return;
    const [{ file, student, step }, { tab }] = [this.series.pick(this.series.files), await this.tabFor("page")];
    const told = await tab.locator("form.homework-box").elementHandle();
    await openFile(tab, file);
    if (!this.works.has(student)) await button(tab, "Keep them apart").click();
    await told.waitForElementState("hidden");
    this.become(student);
    for (const [task, answer] of Object.entries(file.answers)) {
      this.work.attempt(task, answer, step);
      this.work.pass(task, answer, step);
    }
  }
}

const ACTS = Object.entries({ type: 6, attack: 4, exercise: 3, reload: 2, changeStudent: 2, download: 3, saveWork: 2, open: 2, remove: 1 })
  .flatMap(([act, weight]) => Array(weight).fill(act));

function seriesOf(seed) {
  let state = seed * 7919;
  const random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const folder = mkdtempSync(join(tmpdir(), "lockscope-class-"));
  return { step: 0, files: [], computers: [], folder, points: new Map(), random, pick: (list) => list[Math.floor(random() * list.length)] };
}

/** Each student gets the points of their last hand-in. */
function checkGrades({ folder, points }) {
  if (points.size === 0) return;
  const table = execFileSync(binary(), ["grade", ASSIGNMENT.page, folder], { encoding: "utf8" });
  const rows = [...table.matchAll(/^(\d)\/3 .*? {2}(\S+ \(\d\)).*$/gm)].filter(([row]) => !row.includes("Does not count"));
  assert.deepEqual(rows.map(([, score, who]) => [who, Number(score)]).sort(), [...points].sort(), table);
}

for (const seed of SEEDS) {
  test(`each file has its student's last pass, and nobody else's (seed ${seed})`, page(async ({ open, t }) => {
    const [series, done] = [seriesOf(seed), []];
    const { computers } = series;
    t.after(() => rmSync(series.folder, { recursive: true }));
    for (const student of STUDENTS.slice(0, 2)) {
      const tab = await openToday(open, ASSIGNMENT.page, { started: false });
      await sign(tab, student);
      computers.push(new Computer(series, tab));
      computers.at(-1).become(student);
    }
    async function take(computer, act, ...args) {
      series.step += 1;
      done.push(`${computers.indexOf(computer)}:${act}`);
      await computer[act](...args);
      await computer.settle();
      if (computer === computers[0] && ["download", "saveWork"].includes(act)) checkGrades(series);
    }
    try {
      // Most steps are on one computer, so that its tabs and students meet often.
      while (series.step < STEPS) await take(computers[series.random() < 0.75 ? 0 : 1], series.pick(ACTS));
      for (const computer of computers) {
        for (const student of computer.works.keys()) {
          if (student !== computer.student) await take(computer, "changeStudent", student);
          await take(computer, "download");
        }
      }
    } catch (cause) {
      throw new Error(`Failed in step ${done.length} of:\n${done.join("\n")}`, { cause });
    }
  }));
}
