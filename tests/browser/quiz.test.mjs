// The quiz, the ideas to revise, and the file that carries a learner's work.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button } from "./lesson_page.mjs";
import { DIST, below, page } from "./lib.mjs";
import { address, atRest } from "./rest.mjs";
import { LESSON_IDS, main, nextSlide, openToday, reaches } from "./story.mjs";

const { instances } = JSON.parse(readFileSync(join(DIST, "lessons/quiz.json")));
const STILL = { reducedMotion: "reduce" };
const link = (tab, name) => tab.getByRole("link", { name });
const visit = (tab, file) => tab.goto(new URL(file, tab.url()).href);
const roundOf = (tab) => new URL(tab.url()).searchParams.get("ask").split("-").map((id) => instances.find(({ prediction }) => prediction.id === id));
const offers = ({ prediction }, idea) => prediction.answers.some(({ misconception }) => misconception === idea);

/** Answers a round rightly, except where `belief` is on offer. */
async function answerAll(tab, belief) {
  await reaches(tab, "story.opening");
  for (const [index, instance] of roundOf(tab).entries()) {
    await main(tab).click();
    await reaches(tab, `question.${index + 1}`);
    const isMisled = Boolean(belief) && offers(instance, belief);
    const { text } = instance.prediction.answers.find(({ misconception }) => misconception === (isMisled ? belief : undefined));
    await tab.locator("button.answer > :last-child").getByText(text, { exact: true }).click();
    await reaches(tab, `answer.${index + 1}`);
    assert.equal(await tab.locator(".guessed.happened").count(), isMisled ? 0 : 1);
  }
  await main(tab).click();
}

test("a wrong belief leads from the quiz to its idea, and comes again with other numbers", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/quiz.html?idea=M4", { ...PHONE, ...STILL });
  await answerAll(tab, "M4");
  const first = roundOf(tab);
  await tab.getByRole("heading", { name: "You predicted 0 of 3" }).waitFor();
  const named = tab.locator("round-ideas li").first();
  await named.getByText("A long enough TTL removes the race.").waitFor();
  assert.match(await link(named, /^See it in/).evaluate(({ href }) => href), /lockscope\/lessons\/lease-expiration\.html#part=/);
  await accessible(tab);
  await button(tab, "Next: Interview").click();
  await tab.locator("#revision li").first().getByText("A long enough TTL removes the race.").waitFor();
  await accessible(tab);
  await atRest(tab);
  await link(tab, "Try it with other numbers").click();
  await answerAll(tab);
  assert.ok(roundOf(tab).every((instance) => offers(instance, "M4") && !first.includes(instance)));
  await tab.getByRole("heading", { name: "You predicted 3 of 3" }).waitFor();
  assert.equal(await tab.locator("round-ideas li").count(), 0);
  await main(tab).click();
  await tab.getByText("3 of your 6 predictions came true. Nothing is left to revise.").waitFor();

  // The same mistake in a lesson brings the idea back.
  const lessons = LESSON_IDS.map((id) => JSON.parse(readFileSync(join(DIST, `lessons/${id}.json`))));
  const { id, predictions } = lessons.find((lesson) => lesson.predictions?.some((prediction) => offers({ prediction }, "M4")));
  const index = predictions.findIndex((prediction) => offers({ prediction }, "M4"));
  await visit(tab, `lessons/${id}.html#part=question.${index + 1}`);
  await tab.locator("button.answer", { hasText: predictions[index].answers.find(({ misconception }) => misconception === "M4").text }).click();
  await atRest(tab);
  await visit(tab, "../interview.html");
  await tab.locator("#revision li").first().getByText("A long enough TTL removes the race.").waitFor();
}));

test("a question has no buttons for faults, its premise stays, and the next round differs", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/quiz.html", STILL);
  await reaches(tab, "story.opening");
  const first = roundOf(tab);
  await main(tab).click();
  await reaches(tab, "question.1");
  assert.equal(await tab.getByRole("button", { name: /^(Pause|Wake|Partition|Deliver|Lose|Faults of)/ }).count(), 0);
  const premise = await tab.locator(".given").innerText();
  await tab.locator("button.answer").first().click();
  await reaches(tab, "answer.1");
  assert.equal(await tab.locator(".given:visible").innerText(), premise);
  await atRest(tab);
  await visit(tab, "quiz.html#part=story.end");
  await reaches(tab, "story.end");
  await tab.locator(".quiz-result").waitFor();
  const second = roundOf(tab);
  assert.deepEqual(second.filter((instance) => first.includes(instance)), []);
  assert.deepEqual(await tab.locator(".quiz-result li button").allInnerTexts(), second.map(({ variants }) => variants[0].title));
}));

test("a link of 0.6.0 asks its questions", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/quiz.html?ask=01eb304-07f4791", STILL);
  assert.equal(roundOf(tab).filter(Boolean).length, 2);
  await main(tab).click();
  await tab.locator("button.answer", { hasText: "Only the waiter B" }).waitFor();
}));

test("a round's address gives a class the same ten, with clicker and vote", page(async ({ open }) => {
  const teacher = await openToday(open, "lessons/quiz.html#present=1", STILL);
  const student = await openToday(open, below(await address(teacher)).split("#")[0], STILL);
  assert.equal(roundOf(student).length, 10);
  assert.deepEqual(roundOf(student), roundOf(teacher));
  await nextSlide(teacher);
  await reaches(teacher, "question.1");
  await teacher.locator("#hands-0").fill("17");
  assert.equal(await nextSlide(teacher), "answer.1");
  await teacher.locator(".hands").getByText("17").waitFor();
}));

test("a lesson's wrong guess and two drafts of a program reach another browser", page(async ({ open }) => {
  const [home, office] = await Promise.all([STILL, {}].map((options) => openToday(open, "lessons/problem-pause.html", { started: false, ...options })));
  await office.locator("textarea").fill("acquire # at the office");
  await home.locator("textarea").fill("acquire # at home");
  const lesson = JSON.parse(readFileSync(join(DIST, "lessons/lease-expiration.json")));
  await visit(home, "lease-expiration.html#part=question.1");
  await home.locator("button.answer", { hasText: lesson.predictions[0].answers.find(({ misconception }) => misconception).text }).click();
  while (await nextSlide(home) !== "story.end");
  await link(home, "Quiz").waitFor();
  await atRest(home);
  for (const tab of [home, office]) await visit(tab, "my-work.html");
  const [download] = await Promise.all([home.waitForEvent("download"), button(home, "Save to a file").click()]);
  await office.locator("input[type=file]").setInputFiles(await download.path());
  await office.getByText(/Where two programs differed/).waitFor();
  await accessible(office);
  await visit(office, "problem-pause.html");
  assert.equal(await office.locator("textarea").inputValue(), "acquire # at home");
  await office.getByText(/^Earlier versions/).first().click();
  await office.getByText("at the office").waitFor({ state: "attached" });
  await visit(office, "../index.html");
  await office.locator(".card-link[data-lesson=lease-expiration]").first().getByText("1 to revise").waitFor();
}));
