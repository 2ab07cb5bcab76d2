// The short round: `#ID/round` asks a question, and `#ID/round-answer` shows its answer and asks whether the learner knew it.

import { record } from "./interview-reviews.js";
import { firstQuestion, known, nextQuestion, roundOf } from "./interview-rules.js";
import { element } from "./site.js";

/** @import { Progress } from "./interview-rules.js" */

const [ASKS, REVEALS] = ["round", "round-answer"];
export const ROUND_STEPS = [ASKS, REVEALS];

const WORDS = {
  start: "Start the short round",
  goOn: "Go on with the short round",
  another: (/** @type {number} */ count) => `Another round of ${count}`,
  count: (/** @type {Progress} */ round) => `Short round: ${known(round).length} of ${round.ids.length} known`,
  again: "You missed this one before.",
  think: "Think through your answer first. What would you say, and what would you draw?",
  reveal: "Show the answer",
  knew: "I knew it",
  missed: "I missed it",
  leave: "Leave",
  knewAll: (/** @type {number} */ all) => `Round finished: you marked all ${all} answers as known.`,
  knewMost: (/** @type {number} */ count, /** @type {number} */ all) => `Round finished: you marked ${count} of ${all} answers as known. The one that you missed comes again tomorrow.`,
  notKept: "This browser saves nothing, so it will forget that.",
};

const room = /** @type {HTMLElement} */ (document.querySelector(".interview"));
const start = /** @type {HTMLAnchorElement} */ (room.querySelector("#start-round"));
const size = Number(start.dataset.size);

const [count, bar] = [element("span"), element("progress", { ariaHidden: "true" })];
const [asked, hint] = [element("h1", { tabIndex: -1 }), element("p", { className: "lead" })];
const asking = element("section", { hidden: true }, asked, hint);
const buttons = element("div", { className: "round-buttons" });
room.prepend(element("div", { className: "round-head" }, count, element("a", { href: "#" }, WORDS.leave), bar));
room.append(asking, buttons);

let result = "";

/** How the round has ended. Only the first call after its end gets that. */
export function takeRoundResult() {
  const taken = result;
  result = "";
  return taken;
}

/** @param {Progress} progress */
export function showRoundStart(progress) {
  // With nothing left for today, the first round is there for practice.
  const first = firstQuestion(progress) ?? progress.ids[0];
  const round = roundOf(progress, first, size);
  const done = known(round).length;
  const fresh = round.ids[0] === progress.ids[0] ? WORDS.start : WORDS.another(round.ids.length);
  Object.assign(start, { href: `#${first}/${ASKS}`, textContent: done > 0 && done < round.ids.length ? WORDS.goOn : fresh });
}

/**
 * @param {string} id
 * @param {boolean} knewIt
 * @param {() => Progress} progress
 */
function grade(id, knewIt, progress) {
  const before = roundOf(progress(), id, size);
  const { isKept } = record(id, before.reviews.get(id), undefined, knewIt);
  const round = roundOf(progress(), id, size);
  // Nothing is due in a round that was all known before, so it goes in order.
  const isPractice = known(before).includes(id) && known(before).length === before.ids.length;
  const next = (isPractice ? round.ids[round.ids.indexOf(id) + 1] : undefined) ?? nextQuestion(round, id, false);
  const [done, all] = [known(round).length, round.ids.length];
  if (!next) result = [done === all ? WORDS.knewAll(all) : WORDS.knewMost(done, all), !isKept && WORDS.notKept].filter(Boolean).join(" ");
  location.hash = next ? `${next}/${ASKS}` : "";
}

/**
 * @param {string} className
 * @param {string} text
 * @param {() => void} act
 */
function button(className, text, act) {
  // The next button appears in the same place, so a double tap would press it unread.
  const onclick = (/** @type {MouseEvent} */ { detail }) => detail < 2 && act();
  return element("button", { type: "button", className, onclick }, text);
}

/**
 * Prepares a step of the round, and returns the section to show.
 * @param {HTMLElement} question the section with its model answer
 * @param {string} step
 * @param {() => Progress} progress
 * @returns {HTMLElement}
 */
export function showRoundStep(question, step, progress) {
  const { id } = question;
  const round = roundOf(progress(), id, size);
  count.textContent = WORDS.count(round);
  Object.assign(bar, { max: round.ids.length, value: known(round).length });
  if (step === REVEALS) {
    buttons.replaceChildren(button("plain", WORDS.missed, () => grade(id, false, progress)), button("primary", WORDS.knew, () => grade(id, true, progress)));
    return question;
  }
  asked.textContent = question.querySelector("h1")?.textContent;
  hint.textContent = round.reviews.get(id)?.streak === 0 ? `${WORDS.again} ${WORDS.think}` : WORDS.think;
  buttons.replaceChildren(button("primary", WORDS.reveal, () => { location.hash = `${id}/${REVEALS}`; }));
  return asking;
}
