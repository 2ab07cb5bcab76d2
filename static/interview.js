// The interview room's script. The address names the question and its step: `#ID`, `#ID/run` or `#ID/answer`.

import { loadAhead } from "./loader.js";
import { saveAfterFirstUse } from "./offline.js";
import { applyTheme } from "./site.js";

const when = (days) => (days === 1 ? "tomorrow" : `in ${days} days`);
const WORDS = {
  start: "Ask me a question",
  again: (count) => `Repeat ${count} ${count === 1 ? "question" : "questions"}`,
  due: "Due today",
  later: ({ streak }, days) => `${streak > 0 ? "Complete" : "Weak"}, again ${when(days)}`,
  result: (said, all, days) => `You said ${said} of ${all} points. That question comes again ${when(days)}.`,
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

/** @typedef {{ streak: number, due: string }} Review The complete answers in a row, and a day such as 2026-03-01. */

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
function record(id, isComplete) {
  const all = reviews();
  const before = all.get(id);
  // A complete answer before the question is due shows only that the model answer is still fresh.
  const isEarly = isComplete && before && daysUntil(before) > 0;
  const streak = isComplete ? (before?.streak ?? 0) + 1 : 0;
  const review = isEarly ? { ...before, streak: Math.max(before.streak, 1) } : { streak, due: dayIn(DAYS[Math.min(streak, DAYS.length - 1)]) };
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries(all.set(id, review))));
    unsaved.clear();
  } catch {
    unsaved.set(id, review);
  }
  return { days: daysUntil(review), isKept: unsaved.size === 0 };
}

// ---- The order of the questions ------------------------------------------------------------------------------------

/** The questions that are due, and those that were never answered. */
function waiting() {
  const known = reviews();
  const due = questions.filter(({ id }) => known.has(id) && daysUntil(known.get(id)) <= 0);
  return { due, fresh: questions.filter(({ id }) => !known.has(id)) };
}

function nextQuestion() {
  const { due, fresh } = waiting();
  return due[0] ?? fresh[0];
}

/** The result of the last question. The next screen shows it once. */
let result = "";

/** The question that the typed answer, the clock and the ticks belong to. */
let begun;

const ticksOf = (question) => question.querySelectorAll("input:checked").length;

/** Records the ticks of the question, which is then over. */
function grade(question) {
  const [said, all] = [ticksOf(question), question.querySelectorAll("input").length];
  const { days, isKept } = record(question.id, said === all);
  result = [WORDS.result(said, all, days), !isKept && WORDS.notKept, !nextQuestion() && WORDS.finished].filter(Boolean).join(" ");
  begun = undefined;
}

function finish(question) {
  grade(question);
  location.hash = nextQuestion()?.id ?? "";
}

/** Ticks count on every way out of a question. */
function leave() {
  if (begun && ticksOf(begun) > 0) grade(begun);
}

// ---- The screens ---------------------------------------------------------------------------------------------------

function begin(question) {
  if (begun === question) return;
  leave();
  begun = question;
  ownAnswer.value = "";
  for (const point of question?.querySelectorAll("input") ?? []) point.checked = false;
  for (const followUp of question?.querySelectorAll("details") ?? []) followUp.open = false;
  seconds = 0;
  showSeconds();
}

function overview() {
  const known = reviews();
  room.querySelectorAll(".question-list span").forEach((status, index) => {
    const review = known.get(questions[index].id);
    if (review) status.textContent = daysUntil(review) <= 0 ? WORDS.due : WORDS.later(review, daysUntil(review));
  });
  const [start, next, { due }] = [byId("overview").querySelector(".start-button"), nextQuestion(), waiting()];
  start.hidden = !next;
  start.href = `#${next?.id ?? ""}`;
  start.textContent = due.length > 0 ? WORDS.again(due.length) : WORDS.start;
  // The interview may be tomorrow morning.
  const weak = questions.find(({ id }) => known.get(id)?.streak === 0 && daysUntil(known.get(id)) > 0);
  Object.assign(byId("repeat-now"), { hidden: !weak, href: `#${weak?.id ?? ""}` });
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
  room.querySelector("iframe")?.remove();
  const screen = question ? (new Map([["run", showing], ["answer", comparing]]).get(step) ?? answering)(question) : overview();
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
