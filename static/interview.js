// @ts-nocheck
// The interview room's script. The address names the question and its step: `#ID`, `#ID/run` or `#ID/answer`.
// `interview-round.js` has the steps of the short round.

import { KEY, record, reviews } from "./interview-reviews.js";
import { ROUND_STEPS, showRoundStart, showRoundStep, takeRoundResult } from "./interview-round.js";
import { daysUntil, firstQuestion, nextQuestion, waiting } from "./interview-rules.js";
import { loadAhead } from "./loader.js";
import { saveAfterFirstUse } from "./offline.js";
import { counted } from "./pending.js";
import { showPlan } from "./plan.js";
import { isDone, keepTypedAnswer, typedAnswer } from "./progress.js";
import { showRevision } from "./revision.js";
import { applyTheme } from "./theme.js";
import { canStore, followStudent, siteStorage } from "./storage.js";

const hasSolved = ({ dataset }) => isDone(dataset.problemId);
const when = (days) => (days === 1 ? "tomorrow" : `in ${days} days`);
const WORDS = {
  start: "Ask me a question",
  again: (count) => `Repeat ${count} ${count === 1 ? "question" : "questions"}`,
  due: "Due today",
  later: (how, days) => `${how}, again ${when(days)}`,
  complete: "Complete",
  solved: "Problem solved",
  weak: (said, all) => (Number.isInteger(said) ? `Weak: ${said} of ${all} points` : "Weak"),
  repeatWeak: (count) => `Repeat ${count} weak ${count === 1 ? "answer" : "answers"} now`,
  result: (said, all, days) => `You ticked ${said} of ${all} points. That question comes again ${said < all ? "until you tick them all" : when(days)}.`,
  notKept: "This browser saves nothing, so it will forget that.",
  keepsNothing: "This browser’s storage is blocked or full, so it will forget when a question comes again.",
  finished: "No more questions are due today.",
  tonightFinished: "Your answers for tonight are complete.",
  stopClock: "Stop the clock",
  startClock: "Start the clock",
  showIt: "Now show it in the simulator",
  skipRun: "Skip to the model answer",
  compare: "Compare with the model answer",
  relatedRun: "See a related run",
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
  // eslint-disable-next-line no-restricted-globals -- a running clock is not pending work
  ticking = on ? setInterval(() => { seconds += 1; showSeconds(); }, 1000) : undefined;
  byId("stop-clock").textContent = on ? WORDS.stopClock : WORDS.startClock;
}

// ---- The order of the questions ------------------------------------------------------------------------------------

const listed = (list) => [...room.querySelectorAll(`${list} a`)].map((link) => link.getAttribute("href").slice(1));
const [ids, tonight] = [listed(".question-list"), listed("[data-tonight]")];
const progress = () => ({ ids, tonight, reviews: reviews(), now: new Date() });

/** The result of the last question. The next screen shows it once. */
let result = "";

/** The question that the typed answer, the clock and the ticks belong to. */
let begun;

/** Its review before this answer. An answer that goes on after a visit to the lesson counts only once. */
let reviewBefore;

/** Its review as this page last saw it. Another one comes from a later answer in another tab. */
let reviewSeen;

/** The steps of that question that the reader has seen. */
const seen = new Set();

const ticksOf = (question) => question.querySelectorAll("input:checked").length;
const pointsOf = (question) => question.querySelectorAll("input").length;

/** The adversary has judged a solved problem, so it needs no ticks. */
const countsAsComplete = (question) => ticksOf(question) === pointsOf(question) || (ticksOf(question) === 0 && hasSolved(question));

/** Records the ticks of the question, which is then over. Returns the id of the next one. */
function grade(question) {
  const [id, said, all] = [question.id, ticksOf(question), pointsOf(question)];
  const { due, weak } = waiting(progress());
  const { days, isKept } = record(id, reviewBefore, said, countsAsComplete(question));
  const after = progress();
  const endsTonight = tonight.includes(id) && tonight.every((one) => after.reviews.get(one)?.streak > 0);
  const next = nextQuestion(after, id, weak.includes(id) && !due.includes(id));
  const end = firstQuestion(after) ? endsTonight && WORDS.tonightFinished : WORDS.finished;
  const judged = said < all && countsAsComplete(question) ? `${WORDS.later(WORDS.solved, days)}.` : WORDS.result(said, all, days);
  result = [judged, !isKept && WORDS.notKept, !next && end].filter(Boolean).join(" ");
  begun = undefined;
  return next;
}

function finish(question) {
  // The next attempt has to come from memory.
  keepTypedAnswer(question.id, "");
  location.hash = grade(question) ?? "";
}

/** Ticks count on every way out of a question. So does a first answer without ticks, but not a mere look at the model answer. */
function leave() {
  if (!begun || JSON.stringify(reviews().get(begun.id)) !== JSON.stringify(reviewSeen)) return;
  const isFirstAnswer = seen.has(comparing) && seen.size > 1 && !reviews().has(begun.id) && !hasSolved(begun);
  if (ticksOf(begun) > 0 || isFirstAnswer) grade(begun);
}

// ---- The way to a problem or a lesson, and back --------------------------------------------------------------------

/** The reader may never return, so the ticks count now. The tab also keeps the answer for the way back. */
function leavePage() {
  if (!begun) return;
  const ticks = [...begun.querySelectorAll("input")].map((point) => point.checked);
  try {
    siteStorage("session").setItem(KEY, JSON.stringify({ id: begun.id, typed: ownAnswer.value, ticks, reviewBefore, wasAsked: seen.has(answering) }));
  } catch {
    // The reader then compares from memory.
  }
  leave();
  result = "";
}

function returnToPage() {
  try {
    const kept = JSON.parse(siteStorage("session").getItem(KEY));
    siteStorage("session").removeItem(KEY);
    if (!kept || kept.id !== begun?.id) return;
    // A full storage has not taken it.
    ownAnswer.value ||= kept.typed;
    begun.querySelectorAll("input").forEach((point, index) => { point.checked = kept.ticks[index]; });
    ({ reviewBefore } = kept);
    if (kept.wasAsked) seen.add(answering);
  } catch {
    // Nothing was kept.
  }
}

// ---- The screens ---------------------------------------------------------------------------------------------------

/** Stores the answer so far. The review before it tells this attempt from the next. */
function keepAttempt() {
  if (!begun) return;
  const ticks = [...begun.querySelectorAll("input")].map((point) => point.checked);
  keepTypedAnswer(begun.id, JSON.stringify({ typed: ownAnswer.value, ticks, before: reviewBefore }));
}

/** An answer that was left without the last button stays until its question is due again. */
function unfinishedAttempt({ id }) {
  const review = reviews().get(id);
  try {
    const attempt = JSON.parse(typedAnswer(id));
    const isOver = review && JSON.stringify(attempt.before) !== JSON.stringify(review) && daysUntil(review, new Date()) <= 0;
    return isOver ? undefined : attempt;
  } catch {
    // Nothing was kept.
    return undefined;
  }
}

function begin(question) {
  if (begun === question) return;
  leave();
  room.querySelector("iframe")?.remove();
  begun = question;
  const attempt = question && unfinishedAttempt(question);
  reviewSeen = reviews().get(question?.id);
  reviewBefore = attempt ? attempt.before : reviewSeen;
  seen.clear();
  ownAnswer.value = attempt?.typed ?? "";
  question?.querySelectorAll("input").forEach((point, index) => { point.checked = Boolean(attempt?.ticks?.[index]); });
  for (const followUp of question?.querySelectorAll("details") ?? []) followUp.open = false;
  seconds = 0;
  showSeconds();
}

function statusOf(review, question) {
  if (!review) return hasSolved(question) ? WORDS.solved : "";
  const days = daysUntil(review, new Date());
  if (days <= 0) return WORDS.due;
  return WORDS.later(review.streak > 0 ? WORDS.complete : WORDS.weak(review.said, pointsOf(question)), days);
}

function overview() {
  showRevision(byId("revision"));
  showRoundStart(progress());
  const known = reviews();
  const planned = tonight.length > 0 ? tonight : ids;
  showPlan(room, { done: planned.filter((id) => known.get(id)?.streak > 0).length, all: planned.length });
  room.querySelectorAll(".question-list span").forEach((status, index) => {
    const review = known.get(questions[index].id);
    status.textContent = statusOf(review, questions[index]);
  });
  const { due, weak } = waiting(progress());
  const start = byId("ask-me");
  const next = firstQuestion(progress());
  const startsWeak = due.length === 0 && weak.includes(next);
  const repeatWeak = WORDS.repeatWeak(weak.length);
  Object.assign(start, { hidden: !next, href: `#${next ?? ""}`, textContent: startsWeak ? repeatWeak : WORDS.start });
  if (due.length > 0) start.textContent = WORDS.again(due.length);
  const hidden = startsWeak || weak.every((id) => due.includes(id));
  Object.assign(byId("repeat-now"), { hidden, href: `#${weak[0] ?? ""}`, textContent: repeatWeak });
  return byId("overview");
}

function answering(question) {
  byId("answering").querySelector("h1").textContent = question.querySelector("h1").textContent;
  const linkTo = (step, textContent) => ({ href: `#${question.id}/${step}`, textContent });
  // No run settles a question of judgement, so its main button leads past the simulator.
  const [main, other] = "judgement" in question.dataset
    ? [linkTo("answer", WORDS.compare), linkTo("run", WORDS.relatedRun)]
    : [linkTo("run", WORDS.showIt), linkTo("answer", WORDS.skipRun)];
  Object.assign(byId("main-way"), main);
  Object.assign(byId("other-way"), other);
  runClock(true);
  return byId("answering");
}

function showing(question) {
  // A problem has a page of its own, which leads on to the model answer.
  Object.assign(byId("to-problem"), { href: question.dataset.problem ?? "", hidden: !question.dataset.problem });
  byId("to-answer").href = `#${question.id}/answer`;
  byId("asked").textContent = question.querySelector("h1").textContent;
  Object.assign(byId("run-note"), { textContent: question.dataset.note, hidden: !question.dataset.note });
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
  const isRound = Boolean(question) && ROUND_STEPS.includes(step);
  // The round has no ticks and no typed answer to keep.
  begin(isRound ? undefined : question);
  returnToPage();
  runClock(false);
  const inRound = () => showRoundStep(question, step, progress);
  const showStep = isRound ? inRound : new Map([["run", showing], ["answer", comparing]]).get(step) ?? answering;
  seen.add(showStep);
  const screen = question ? showStep(question) : overview();
  room.dataset.step = isRound ? step : "";
  for (const section of room.querySelectorAll(":scope > section")) section.hidden = section !== screen;
  result ||= takeRoundResult();
  for (const note of screen.querySelectorAll("[role=status]")) Object.assign(note, { textContent: result, hidden: !result });
  result = "";
  // The plan links to the heading above the questions.
  const section = screen.querySelector("h2:target");
  (section ?? screen.querySelector("h1")).focus({ preventScroll: true });
  if (section) section.scrollIntoView();
  else scrollTo(0, 0);
}

room.addEventListener("input", keepAttempt);
byId("stop-clock").addEventListener("click", () => runClock(!ticking));
for (const question of questions) question.querySelector("button").addEventListener("click", () => finish(question));
addEventListener("hashchange", show);
addEventListener("pagehide", leavePage);
// The browser may keep this page for Back.
addEventListener("pageshow", ({ persisted }) => persisted && show());

applyTheme();
followStudent({ reloads: true });
if (!canStore()) result = WORDS.keepsNothing;
show();
room.classList.add("running");
saveAfterFirstUse();
// A frame is already downloading the program.
if (!room.querySelector("iframe")) loadAhead();

// Without this, "Report a mistake" names only the page, and not the place in it.
counted("report", import("./report.js")).catch(() => {});
