// Shows how far a candidate has come in the plan for tonight. `src/site/pages/tools/plan.rs` writes its steps.

import { fullRound, hasRead, isDone as isFinished, markAsRead, placeIn } from "./progress.js";
import { QUIZ, ROUND } from "./revision-rules.js";
import { loadLearner } from "./revision.js";

/**
 * @typedef {{ done: number, all: number }} Count
 * @typedef {{ isDone: boolean, status: string }} Progress
 */

const WORDS = {
  read: "Read",
  opened: "Opened",
  solved: "Solved",
  count: (/** @type {Count} */ { done, all }) => (done > 0 ? `${done} of ${all}` : ""),
  score: (/** @type {Count} */ { done, all }) => (all > 0 ? `${done} of ${all} right${all < ROUND ? " so far" : ""}` : ""),
  next: (/** @type {string} */ step) => `Next: ${step}`,
};

/** The fragment that leads to where the learner has stopped. */
const toPlace = (/** @type {string} */ lesson) => (placeIn(lesson) && !isFinished(lesson) ? `#part=${placeIn(lesson)}` : "");

/** The score in the learner's last full round: `done` correct out of `all` answered. */
async function quizScore() {
  const [{ key, guesses }, round] = [await loadLearner(), fullRound()];
  // Versions up to 0.8.0 kept no round, so the last answers stand for it.
  const last = guesses.filter(({ work, id }) => work === QUIZ && (round?.includes(id) ?? true)).slice(-ROUND);
  return { done: last.filter(({ id, answer }) => key.questions[QUIZ][id][answer] === null).length, all: last.length };
}

/** @type {(count: Count) => Progress} */
const counted = (count) => ({ isDone: count.done === count.all, status: WORDS.count(count) });

/**
 * @param {HTMLElement} room
 * @param {Count} questions tonight's spoken questions, and those with a complete answer
 */
export async function showPlan(room, questions) {
  const plan = /** @type {HTMLElement} */ (room.querySelector(".plan"));
  const lessons = plan.dataset.lessons?.split(" ") ?? [];
  const open = lessons.filter((id) => !isFinished(id));
  const [lesson, round] = [open[0] ?? lessons[0], fullRound()];
  // If the answer key cannot be loaded, for example offline, show the quiz as not taken.
  const score = await quizScore().catch(() => ({ done: 0, all: 0 }));
  /** @type {Record<string, (page: string) => Progress>} */
  const measures = {
    reading: (page) => ({ isDone: hasRead(page), status: hasRead(page) ? WORDS.read : "" }),
    lessons: () => counted({ done: lessons.length - open.length, all: lessons.length }),
    quiz: () => ({ isDone: score.all === ROUND, status: WORDS.score(score) }),
    questions: () => counted(questions),
    problem: (page) => {
      const isDone = isFinished(page.replace(/^lessons\/|\.html$/g, ""));
      return { isDone, status: isDone ? WORDS.solved : "" };
    },
    sheet: (page) => ({ isDone: hasRead(page), status: hasRead(page) ? WORDS.opened : "" }),
  };
  for (const step of plan.querySelectorAll("li")) {
    const [link, mark] = /** @type {HTMLElement[]} */ ([step.querySelector("a"), step.querySelector("b")]);
    const [kind, page] = [step.dataset.step ?? "", link.getAttribute("href") ?? ""];
    const { isDone, status } = measures[kind](page);
    step.classList.toggle("is-done", isDone);
    mark.textContent = status;
    if (kind === "lessons") link.setAttribute("href", `lessons/${lesson}.html${toPlace(lesson)}`);
    if (kind === "quiz") link.setAttribute("href", `lessons/${QUIZ}.html${round && !isDone ? `?ask=${round.join("-")}${toPlace(QUIZ)}` : ""}`);
    // The cheat sheet has no script to mark itself as read, so do that when its link is clicked.
    if (kind === "sheet") link.onclick = () => markAsRead(page);
  }
  // A candidate who has skipped a step goes on after the last finished one. The problem is optional.
  const steps = [...plan.querySelectorAll("li:not([data-step=problem])")];
  const later = steps.slice(steps.findLastIndex((step) => step.matches(".is-done")) + 1);
  const next = [...later, ...steps].find((step) => !step.matches(".is-done"))?.querySelector("a");
  const button = /** @type {HTMLAnchorElement} */ (room.querySelector("#next-step"));
  button.hidden = !next;
  if (next) Object.assign(button, { href: next.href, textContent: WORDS.next(next.textContent ?? ""), onclick: next.onclick });
}
