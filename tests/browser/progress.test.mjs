// A learner makes random visits. A plain model says what the course and the challenges must show after each.

import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "./engines/poll.mjs";
import { button } from "./lesson_page.mjs";
import { ALL_CASES, page, running, seeds } from "./lib.mjs";
import { address, atRest } from "./rest.mjs";
import { TODAY, main, nextSlide, openToday, reaches, slide } from "./story.mjs";
import { showTools } from "./workbench.mjs";

const STILL = { reducedMotion: "reduce" };
const STEPS = ALL_CASES ? 30 : 12;
const CORE = ["lease-expiration", "fencing-tokens"];
/** Two core lessons, a deeper one and a case. */
const LESSONS = [...CORE, "choose-a-ttl", "born-expired"];
const [OPENING, END] = ["story.opening", "story.end"];
/** A core lesson begins with its first part. */
const startOf = (lesson) => ({ "lease-expiration": "classic", "fencing-tokens": "granted" })[lesson] ?? OPENING;
const QUESTIONS = 10;
const OWN_SOLUTION = "&edits=at+1s+pause+client-a+for+30s";

const card = (tab, lesson) => tab.locator(`a[data-lesson="${lesson}"]:not([href*="present"], .start-button)`).first();
const challenge = (tab) => tab.locator(".challenges a").first();
const toEnd = (tab) => tab.getByRole("slider", { name: /position/i }).press("End");

class Learner {
  places = {};
  done = new Set();
  isSolved = false;
  answers = 0;

  /** `course` stays open in a tab of its own, and has to follow the other tab. */
  constructor(course, seed) {
    let state = seed * 7919;
    Object.assign(this, { course, random: (count) => (state = (state * 48_271) % 2_147_483_647) % count });
  }

  async visit(url) {
    this.tab ??= await this.course.context().newPage();
    await this.tab.emulateMedia(STILL);
    await this.tab.goto("about:blank");
    await this.tab.goto(new URL(url, TODAY.url).href);
    if (/lessons\/(?!my-work)/.test(url)) await running(this.tab);
    return this.tab;
  }

  placeIn(lesson) {
    return this.done.has(lesson) ? undefined : this.places[lesson];
  }

  enter(lesson) {
    if (lesson !== LESSONS.at(-1) && !this.done.has(lesson)) this.last = lesson;
  }

  async read() {
    const lesson = LESSONS[this.random(LESSONS.length)];
    const tab = await this.visit("#/lessons");
    this.courseEntry = await tab.evaluate(() => globalThis.navigation.currentEntry.key);
    await tab.goto(await card(tab, lesson).evaluate((link) => link.href));
    await reaches(tab, this.placeIn(lesson) ?? startOf(lesson));
    this.enter(lesson);
    for (let left = [1, 2, 3, 99][this.random(4)]; left > 0 && await slide(tab) !== END; left -= 1) {
      const part = await nextSlide(tab);
      if (part === END) this.done.add(lesson);
      else this.places[lesson] = part;
    }
    return tab;
  }

  async readAndReload() {
    const tab = await this.read();
    const [part] = [await slide(tab), await address(tab)];
    await tab.reload();
    await reaches(tab, part);
  }

  async readAndGoBack() {
    const tab = await this.read();
    // A lesson has an entry in the history for each part.
    await tab.evaluate((key) => { setTimeout(() => globalThis.navigation.traverseTo(key)); }, this.courseEntry);
    await tab.waitForURL(/#\/lessons$/);
    await this.check(tab);
  }

  /** Answers the next question of the plan's quiz. */
  async quiz() {
    if (this.answers === QUESTIONS) return;
    await this.visit("interview.html");
    await atRest(this.tab);
    const step = this.tab.locator('.plan [data-step="quiz"]');
    await step.getByRole("link").click();
    await reaches(this.tab, this.answers > 0 ? `answer.${this.answers}` : OPENING);
    await main(this.tab).click();
    this.answers += 1;
    await reaches(this.tab, `question.${this.answers}`);
    await this.tab.locator("button.answer").first().click();
    await reaches(this.tab, `answer.${this.answers}`);
    await this.visit("interview.html");
    await step.getByText(new RegExp(`of ${this.answers} right`)).waitFor();
  }

  /** Neither a lesson's opening nor a jump to its summary moves the place. */
  async glance() {
    const lesson = LESSONS[this.random(LESSONS.length)];
    const part = [startOf(lesson), END][this.random(2)];
    await reaches(await this.visit(`lessons/${lesson}.html${part === END ? `#part=${END}` : ""}`), part);
    this.enter(lesson);
  }

  async solve() {
    await toEnd(await this.visit(await challenge(this.course).getAttribute("href") + OWN_SOLUTION));
    await this.tab.locator(".task-goal.is-solved").waitFor();
    this.isSolved = true;
  }

  /** A reload does not make the shown solution the learner's own. */
  async peek() {
    if (this.isSolved) return;
    const tab = await this.visit(await challenge(this.course).getAttribute("href"));
    await button(tab, "Show a solution").click();
    await toEnd(tab);
    await this.visit(await address(tab));
    await tab.locator(".task-goal").getByText(/does not count as your own/).waitFor();
  }

  async closeTab() {
    await this.tab?.close();
    this.tab = undefined;
  }

  async check(tab = this.course) {
    await eventually(async () => {
      for (const lesson of LESSONS) {
        const { hash } = new URL(await card(tab, lesson).getAttribute("href"), TODAY.url);
        assert.equal(hash, this.placeIn(lesson) ? `#part=${this.placeIn(lesson)}` : "", lesson);
        assert.equal(await card(tab, lesson).locator(".card-done").count(), Number(this.done.has(lesson)), lesson);
      }
      assert.equal(await challenge(tab).locator(".card-done").count(), Number(this.isSolved));
      const lines = (await tab.locator(".progress-line").allTextContents()).join();
      assert.match(lines, new RegExp(`\\b${CORE.filter((lesson) => this.done.has(lesson)).length} of 6 core`));
      assert.match(lines, new RegExp(`\\b${Number(this.isSolved)} of 12 solved`));
      const next = [this.last, ...CORE].find((lesson) => lesson && !this.done.has(lesson));
      if (next) assert.equal(await tab.locator(".start-button").first().getAttribute("href"), await card(tab, next).getAttribute("href"));
    });
  }
}

const ACTS = ["read", "read", "readAndReload", "readAndGoBack", "quiz", "glance", "glance", "solve", "peek", "peek", "closeTab"];

for (const seed of seeds(1, 10, { first: 1 })) {
  test(`places, ticks and counts follow each visit, and reach another browser (seed ${seed})`, page(async ({ open }) => {
    const [learner, acts] = [new Learner(await openToday(open, "#/lessons", { started: false }), seed), []];
    try {
      while (acts.length < STEPS) {
        acts.push(ACTS[learner.random(ACTS.length)]);
        await learner[acts.at(-1)]();
        await learner.check();
      }
    } catch (cause) {
      throw new Error(`Failed in the last step of: ${acts.join(", ")}`, { cause });
    }
    const [tab, other] = [await learner.visit("lessons/my-work.html"), await openToday(open, "lessons/my-work.html", { ...STILL, started: false })];
    const [download] = await Promise.all([tab.waitForEvent("download"), button(tab, "Save to a file").click()]);
    await other.locator("input[type=file]").setInputFiles(await download.path());
    await atRest(other);
    await other.goto(`${TODAY.url}#/lessons`);
    await learner.check(other);
  }));
}

test("forgetting the answers takes the challenge's tick away", page(async ({ open }) => {
  const learner = new Learner(await openToday(open, "#/challenges", { started: false }), 1);
  await learner.solve();
  await showTools(learner.tab);
  await button(learner.tab, "Forget my answers").click();
  learner.isSolved = false;
  await learner.check();
}));

test("the summary of the core says how much of it is left", page(async ({ open }) => {
  const tab = await openToday(open, "#/learned", { started: false });
  await tab.locator("hgroup:visible").getByText("0 of 6 core lessons done").waitFor();
}));

test("the plan leads back into a half-done round of the quiz, and scores that round alone", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/quiz.html", STILL);
  let round;
  for (const answers of [2, 1]) {
    await tab.goto(`${TODAY.url}lessons/quiz.html`);
    await reaches(tab, OPENING);
    for (let number = 1; number <= answers; number += 1) {
      await main(tab).click();
      await reaches(tab, `question.${number}`);
      await tab.locator("button.answer").first().click();
      await reaches(tab, `answer.${number}`);
    }
    round = new URL(await address(tab)).search;
  }
  await tab.goto(`${TODAY.url}interview.html`);
  const step = tab.locator('.plan [data-step="quiz"]');
  await step.getByText(/^[01] of 1 right so far$/).waitFor();
  await step.getByRole("link").click();
  await reaches(tab, "answer.1");
  assert.equal(new URL(tab.url()).search, round);
}));
