// Makes a round of the quiz, which the program then opens like a lesson. `src/site/quiz/` makes its questions.
//
// The address lists the round's questions in `?ask=`, so a reload keeps them, and a class can share them.

import { loadStyle } from "./loader.js";
import { keepFullRound, keepLastRound, keepPlace, lastRound } from "./progress.js";
import { QUIZ, ROUND, drawRound } from "./revision-rules.js";
import { ideasOfRound, loadLearner } from "./revision.js";
import { built } from "./site.js";

/** @import { Instance } from "./revision-rules.js" */

/** The program simulates all of a round's runs when it opens. */
const MOST_QUESTIONS = 20;
const CHANGED = "Some questions of this link are not on this site, so your round may differ from the sender’s.";

/** @param {Instance[]} questions */
const idsOf = (questions) => questions.map(({ prediction }) => prediction.id);

/** @param {{ instances: Instance[], main: string[] }} bank */
async function drawIntoAddress(bank) {
  const learner = await loadLearner().catch(() => ({ key: { questions: {}, ideas: {} }, guesses: [] }));
  const url = new URL(location.href);
  const wishes = { idea: url.searchParams.get("idea"), lesson: url.searchParams.get("lesson") };
  const questions = drawRound(bank, { ...learner, ...wishes, previous: lastRound() });
  for (const name of ["idea", "lesson"]) url.searchParams.delete(name);
  url.searchParams.set("ask", idsOf(questions).join("-"));
  history.replaceState(history.state, "", url);
  return questions;
}

// `quiz_result.rs` puts this element on the score screen. It passes the guesses itself, as `ID:ANSWER ID:ANSWER`,
// because saved work may lag behind or be switched off.
customElements.define("round-ideas", class extends HTMLElement {
  static observedAttributes = ["data-guesses"];

  async attributeChangedCallback() {
    const pairs = [...(this.dataset.guesses ?? "").matchAll(/(\w+):(\d+)/g)];
    const guesses = pairs.map(([, id, answer]) => ({ work: QUIZ, id, answer: Number(answer) }));
    // Without the answer key, the score and the links to the answers are still of use.
    this.replaceChildren(...await ideasOfRound(guesses).catch(() => []));
  }
});

/** The ids of the questions on this page. */
let asked = /** @type {string[]} */ ([]);

/** Lets the plan lead back to this part. A short round on one idea is a detour. */
export function keepPlaceInRound(/** @type {string} */ part) {
  if (asked.length >= ROUND && keepFullRound(asked)) keepPlace(QUIZ, part);
}

/**
 * The round as a packed lesson.
 * @param {Response} bank all questions of the site
 */
export async function roundOf(bank) {
  if (!bank.ok) return bank;
  // The quiz's rules are in that sheet, so that no lesson waits for them.
  document.documentElement.classList.add("in-quiz");
  await loadStyle(built.style);
  /** @type {{ round: { hook: string }, instances: Instance[], main: string[] }} */
  const { round, instances, main } = await bank.json();
  const wanted = [...new Set(new URLSearchParams(location.search).get("ask")?.match(/[0-9a-f]+/g))];
  const found = wanted.flatMap((id) => instances.filter(({ prediction }) => prediction.id === id)).slice(0, MOST_QUESTIONS);
  const questions = found.length > 0 ? found : await drawIntoAddress({ instances, main });
  asked = idsOf(questions);
  keepLastRound(asked);
  return new Response(JSON.stringify({
    ...round,
    hook: found.length < wanted.length ? `${round.hook} ${CHANGED}` : round.hook,
    variants: questions.flatMap(({ variants }) => variants),
    predictions: questions.map(({ prediction }) => prediction),
  }));
}
