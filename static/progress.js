// The record of a learner's progress. The course, the challenges, the quiz, the plan and the program all use it.
//
// Each fact has a key of its own, so that two tabs never overwrite each other's news.
// `src/state/saved_work/work_file.rs` carries these keys to another browser.

import { siteStorage } from "./storage.js";

/** Storage may be blocked or full. The site then works as on a first visit. */
function read(/** @type {string} */ fact) {
  try {
    return siteStorage().getItem(`lockscope.${fact}`);
  } catch {
    return null;
  }
}

/** Returns whether the browser has stored the fact. */
function write(/** @type {string} */ fact, value = "1") {
  try {
    siteStorage().setItem(`lockscope.${fact}`, value);
    return true;
  } catch {
    return false;
  }
}

/** Whether a lesson, a problem, a story of the playground (`play.NAME`) or an exercise (`LESSON.LEVEL`) is done. */
export const isDone = (/** @type {string} */ name) => read(`done.${name}`) === "1";
export const markDone = (/** @type {string} */ name) => write(`done.${name}`);
export const forgetDone = (/** @type {string} */ name) => write(`done.${name}`, "");

/** Whether the learner has asked for the solution of an exercise. */
export const wasShown = (/** @type {string} */ exercise) => read(`shown.${exercise}`) === "1";
export const markShown = (/** @type {string} */ exercise) => write(`shown.${exercise}`);

export const hasRead = (/** @type {string} */ page) => read(`read.${page}`) === "1";
export const markAsRead = (/** @type {string} */ page) => write(`read.${page}`);

/** The lesson of the course that the learner has worked on last. Looking at a finished one does not count. */
export const lastLesson = () => read("last-lesson");
export const keepLastLesson = (/** @type {string} */ lesson) => isDone(lesson) || write("last-lesson", lesson);

/** The part at which the learner has stopped in a lesson. It is empty for the opening. An exercise has the query of their last attempt. */
export function placeIn(/** @type {string} */ lesson) {
  // Versions up to 0.8.0 kept one place, as a route.
  return read(`place.${lesson}`) ?? read("last-part")?.split(`#/lesson/${lesson}?part=`)[1] ?? "";
}
export const keepPlace = (/** @type {string} */ lesson, /** @type {string} */ part) => write(`place.${lesson}`, part);

/** The ids of the questions in the round of the quiz that was opened last. */
export const lastRound = () => read("last-round")?.split("-");
export const keepLastRound = (/** @type {string[]} */ questions) => write("last-round", questions.join("-"));

/** The ids of the questions in the last full round that the learner has begun. The quiz's place belongs to that round. */
export const fullRound = () => read("full-round")?.split("-");
export const keepFullRound = (/** @type {string[]} */ questions) => write("full-round", questions.join("-"));

/** What the learner has typed for a question of the interview, until they finish that question. */
export const typedAnswer = (/** @type {string} */ question) => read(`answer.${question}`) ?? "";
export const keepTypedAnswer = (/** @type {string} */ question, /** @type {string} */ text) => write(`answer.${question}`, text);
