// The interview room's script. The address names the question and its step: `#ID`, `#ID/run` or `#ID/answer`.

import { loadAhead } from "./loader.js";
import { saveAfterFirstUse } from "./offline.js";
import { applyTheme } from "./site.js";

const when = (days) => (days === 1 ? "tomorrow" : `in ${days} days`);
const WORDS = {
  start: "Ask me a question",
  again: (count) => `Repeat ${count} ${count === 1 ? "question" : "questions"}`,
  due: "Due today",
  complete: (days) => `Complete, again ${when(days)}`,
  weak: (said, all) => `${Number.isInteger(said) ? `${said} of ${all} points` : "Weak"}, again tomorrow or now`,
  repeatWeak: (count) => `Repeat ${count} weak ${count === 1 ? "answer" : "answers"} now`,
  result: (said, all, days) => `You ticked ${said} of ${all} points. That question comes again ${said < all ? "until you tick them all" : when(days)}.`,
  notKept: "This browser saves nothing, so it will forget that.",
  finished: "No more questions are due today.",
  stopClock: "Stop the clock",
  startClock: "Start the clock",
  frame: "The run",
};

const byId = (id) => document.getElementById(id);
const room = document.querySelector(".interview");
const questions = [...room.querySelectorAll(".model-answer")];
const ownAnswer = byId("own-answer");

// ---- The clock -----------------------------------------------------------------------------------------------------

let seconds = 0;
let ticking;

function showSeconds() {
  byId("clock").textContent = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

function runClock(on) {
  clearInterval(ticking);
  ticking = on ? setInterval(() => { seconds += 1; showSeconds(); }, 1000) : undefined;
  byId("stop-clock").textContent = on ? WORDS.stopClock : WORDS.startClock;
}

// ---- The days on which questions come again -------------------------------------------------------------------------

const KEY = "lockscope.interview";
/** The days until a question comes again: after a weak answer, then after one, two and more complete ones. */
const DAYS = [1, 3, 7, 21];

/**
 * The complete answers in a row, a day such as 2026-03-01, and the ticks of the last answer. Release 0.2.0 kept no ticks.
 * @typedef {{ streak: number, due: string, said?: number }} Review
 */

/** The day so many days from now, by the reader's calendar. */
function dayIn(days) {
  const now = new Date();
  return new Date(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate() + days)).toISOString().slice(0, 10);
}

/** The reviews of this visit. They stand in while storage is blocked or full. */
const unsaved = new Map();

function saved() {
  try {
    const reviews = Object.entries(JSON.parse(localStorage.getItem(KEY)));
    return reviews.filter(([, review]) => Number.isInteger(review?.streak) && /^\d{4}-\d\d-\d\d$/.test(review.due));
  } catch {
    return [];
  }
}

/** @returns {Map<string, Review>} */
const reviews = () => new Map([...saved(), ...unsaved]);

/** In how many days a review is due. It is 0 or less once it is due. */
const daysUntil = ({ due }) => Math.round((Date.parse(due) - Date.parse(dayIn(0))) / 86_400_000);

/** Records an answer. Returns the days until the question comes again, and whether the browser has kept that. */
function record(id, said, isComplete) {
  const all = reviews();
  const before = all.get(id);
  // A complete answer before the question is due shows only that the model answer is still fresh.
  const isEarly = isComplete && before && daysUntil(before) > 0;
  const streak = isComplete ? (before?.streak ?? 0) + 1 : 0;
  const review = isEarly ? { ...before, said, streak: Math.max(before.streak, 1) } : { streak, said, due: dayIn(DAYS[Math.min(streak, DAYS.length - 1)]) };
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries(all.set(id, review))));
    unsaved.clear();
  } catch {
    unsaved.set(id, review);
  }
  return { days: daysUntil(review), isKept: unsaved.size === 0 };
}

// ---- The order of the questions ------------------------------------------------------------------------------------

/** The questions that are due, those that were never answered, and those whose last answer was weak. */
function waiting() {
  const known = reviews();
  const due = questions.filter(({ id }) => known.has(id) && daysUntil(known.get(id)) <= 0);
  const weak = questions.filter(({ id }) => known.get(id)?.streak === 0);
  return { due, fresh: questions.filter(({ id }) => !known.has(id)), weak };
}

/** Whether the last answer repeated a weak one before its day. The reader then wants the other weak ones first. */
let isRepeating = false;

/** The interview may be tomorrow morning, so weak answers come again today. They take turns, beginning after `last`. */
function nextQuestion(last) {
  const { due, fresh, weak } = waiting();
  const nextWeak = weak.find((one) => questions.indexOf(one) > questions.indexOf(last)) ?? weak.find((one) => one !== last);
  return (last && isRepeating ? nextWeak : undefined) ?? due[0] ?? fresh[0] ?? nextWeak;
}

/** The result of the last question. The next screen shows it once. */
let result = "";

/** The question that the typed answer, the clock and the ticks belong to. */
let begun;

/** The steps of that question that the reader has seen. */
const seen = new Set();

const ticksOf = (question) => question.querySelectorAll("input:checked").length;
const pointsOf = (question) => question.querySelectorAll("input").length;

/** Records the ticks of the question, which is then over. */
function grade(question) {
  const [said, all] = [ticksOf(question), pointsOf(question)];
  const { due, weak } = waiting();
  isRepeating = weak.includes(question) && !due.includes(question);
  const { days, isKept } = record(question.id, said, said === all);
  result = [WORDS.result(said, all, days), !isKept && WORDS.notKept, !nextQuestion() && WORDS.finished].filter(Boolean).join(" ");
  begun = undefined;
}

function finish(question) {
  grade(question);
  location.hash = nextQuestion(question)?.id ?? "";
}

/** Ticks count on every way out of a question. So does a first answer without ticks, but not a mere look at the model answer. */
function leave() {
  if (!begun) return;
  const isFirstAnswer = seen.has(comparing) && seen.size > 1 && !reviews().has(begun.id);
  if (ticksOf(begun) > 0 || isFirstAnswer) grade(begun);
}

// ---- The screens ---------------------------------------------------------------------------------------------------

function begin(question) {
  if (begun === question) return;
  leave();
  room.querySelector("iframe")?.remove();
  begun = question;
  seen.clear();
  ownAnswer.value = "";
  for (const point of question?.querySelectorAll("input") ?? []) point.checked = false;
  for (const followUp of question?.querySelectorAll("details") ?? []) followUp.open = false;
  seconds = 0;
  showSeconds();
}

function statusOf(review, question) {
  if (daysUntil(review) <= 0) return WORDS.due;
  return review.streak > 0 ? WORDS.complete(daysUntil(review)) : WORDS.weak(review.said, pointsOf(question));
}

function overview() {
  const known = reviews();
  room.querySelectorAll(".question-list span").forEach((status, index) => {
    const review = known.get(questions[index].id);
    if (review) status.textContent = statusOf(review, questions[index]);
  });
  const { due, fresh, weak } = waiting();
  const start = byId("overview").querySelector(".start-button");
  const [next, onlyWeak] = [nextQuestion(), due.length + fresh.length === 0];
  const repeatWeak = WORDS.repeatWeak(weak.length);
  Object.assign(start, { hidden: !next, href: `#${next?.id ?? ""}`, textContent: onlyWeak ? repeatWeak : WORDS.start });
  if (due.length > 0) start.textContent = WORDS.again(due.length);
  const hidden = onlyWeak || weak.every((question) => due.includes(question));
  Object.assign(byId("repeat-now"), { hidden, href: `#${weak[0]?.id ?? ""}`, textContent: repeatWeak });
  return byId("overview");
}

function answering(question) {
  byId("answering").querySelector("h1").textContent = question.querySelector("h1").textContent;
  byId("to-run").href = `#${question.id}/run`;
  runClock(true);
  return byId("answering");
}

function showing(question) {
  byId("to-answer").href = `#${question.id}/answer`;
  byId("asked").textContent = question.querySelector("h1").textContent;
  // The way back from the model answer leads to the run as it was left.
  if (room.querySelector("iframe")) return byId("showing");
  const frame = Object.assign(document.createElement("iframe"), { src: question.dataset.run, title: WORDS.frame, name: "whole-window" });
  // This page's style sheet hides the lesson's ways out of the exercise.
  frame.addEventListener("load", () => {
    const sheet = document.querySelector("link[href^='tools.css']");
    frame.contentDocument.head.append(Object.assign(sheet.cloneNode(), { href: sheet.href }));
    frame.contentDocument.documentElement.classList.add("in-interview");
  });
  byId("showing").append(frame);
  return byId("showing");
}

function comparing(question) {
  const own = question.querySelector(".own");
  own.hidden = !ownAnswer.value.trim();
  own.querySelector("p").textContent = ownAnswer.value;
  return question;
}

function show() {
  const [id, step] = location.hash.slice(1).split("/");
  const question = questions.find((one) => one.id === id);
  begin(question);
  runClock(false);
  const showStep = new Map([["run", showing], ["answer", comparing]]).get(step) ?? answering;
  seen.add(showStep);
  const screen = question ? showStep(question) : overview();
  for (const section of room.children) section.hidden = section !== screen;
  for (const note of screen.querySelectorAll("[role=status]")) Object.assign(note, { textContent: result, hidden: !result });
  result = "";
  screen.querySelector("h1").focus({ preventScroll: true });
  scrollTo(0, 0);
}

byId("stop-clock").addEventListener("click", () => runClock(!ticking));
for (const question of questions) question.querySelector("button").addEventListener("click", () => finish(question));
addEventListener("hashchange", show);
addEventListener("pagehide", leave);
// The browser may keep this page for Back.
addEventListener("pageshow", ({ persisted }) => persisted && show());

applyTheme();
show();
room.classList.add("running");
saveAfterFirstUse();
loadAhead();
