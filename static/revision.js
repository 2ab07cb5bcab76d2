// Reads the learner's guesses from saved work, and lists the ideas to revise.

import { counted } from "./pending.js";
import { QUIZ, ideasToRevise, isInQuiz } from "./revision-rules.js";
import { element, fileUrl } from "./site.js";
import { siteStorage } from "./storage.js";

/** @import { AnswerKey, Guess, Tally } from "./revision-rules.js" */

const WORDS = {
  title: "Ideas to revise",
  score: (/** @type {number} */ right, /** @type {number} */ all) => `${right} of your ${all} predictions came true.`,
  clear: "Nothing is left to revise.",
  leaves: "An idea leaves this list once you have got it right twice in the quiz, or again in its lesson.",
  chosen: (/** @type {Tally} */ { chosen, offered }) => `Your guess assumed this in ${chosen} of ${offered} ${offered === 1 ? "question" : "questions"}:`,
  guessed: "You guessed:",
  lesson: (/** @type {string} */ title) => `See it in “${title}”`,
  again: "Try it with other numbers",
  more: (/** @type {number} */ count) => `${count} more`,
  failed: "The list could not be loaded. Check the connection, and reload the page.",
};
const FIRST_IDEAS = 3;

/**
 * The guesses in one lesson's saved work. `src/state/saved_work/document.rs` has its format.
 * @param {string} work
 * @returns {(Guess & { changed: number })[]}
 */
function guessesIn(work) {
  try {
    /** @type {{ id: string, answer: number, changed: number }[]} */
    const answers = JSON.parse(siteStorage().getItem(`lockscope.kept.${work}`) ?? "").lessons[work].answers;
    return answers.filter(({ answer }) => Number.isInteger(answer)).map((guess) => ({ ...guess, work }));
  } catch {
    // There are none, or the lesson's own page reports the damage.
    return [];
  }
}

/** @returns {Promise<AnswerKey>} */
const loadKey = () => counted("answer key", fetch(fileUrl("revision/answers.json"), { cache: "no-cache" }).then((key) => key.json()));

/** The site's answer key, and the guesses that it knows, the oldest first. Those of earlier releases have no date, and count as the oldest. */
export async function loadLearner() {
  const key = await loadKey();
  const guesses = Object.keys(key.questions).flatMap(guessesIn).sort((one, other) => one.changed - other.changed);
  return { key, guesses: guesses.filter(({ work, id }) => key.questions[work]?.[id]) };
}

/** The id of a lesson for each of its guesses whose idea is still to revise. */
export async function lessonsToRevise() {
  const { key, guesses } = await loadLearner();
  return ideasToRevise(key, guesses).flatMap(({ works }) => works.map((work) => work.split(".")[0]));
}

/**
 * @param {AnswerKey} key
 * @param {Tally} tally
 */
function ideaCard(key, tally) {
  const { question, belief, truth, lesson, address } = key.ideas[tally.id];
  const ways = element("p", { className: "onward" }, element("a", { href: fileUrl(address) }, WORDS.lesson(lesson)));
  const again = `${fileUrl(`lessons/${QUIZ}.html`)}?${new URLSearchParams({ idea: tally.id })}`;
  if (isInQuiz(key, tally.id)) ways.append(element("a", { href: again }, WORDS.again));
  const lead = element("p", { className: "quiet" }, question ? `${question} ${WORDS.guessed}` : WORDS.chosen(tally));
  return element("li", {}, lead, element("q", {}, belief), element("p", { className: "idea-truth" }, truth), ways);
}

/**
 * A list of the first cards, and a fold with the others.
 * @param {HTMLElement[]} cards
 * @param {number} shown
 */
function foldedList(cards, shown) {
  const rest = cards.slice(shown);
  const more = element("details", { hidden: rest.length === 0 }, element("summary", {}, WORDS.more(rest.length)), element("ol", {}, ...rest));
  return [element("ol", {}, ...cards.slice(0, shown)), more];
}

/**
 * The wrong beliefs behind one round's guesses, for its score screen. That screen has room for only one card.
 * @param {Guess[]} guesses
 */
export async function ideasOfRound(guesses) {
  const key = await loadKey();
  const cards = ideasToRevise(key, guesses).map((tally) => ideaCard(key, tally));
  return cards.length > 0 ? foldedList(cards, 1) : [];
}

/** @param {{ key: AnswerKey, guesses: Guess[] }} learner */
function ideaList({ key, guesses }) {
  if (guesses.length === 0) return [];
  const right = guesses.filter(({ work, id, answer }) => key.questions[work][id][answer] === null).length;
  const cards = ideasToRevise(key, guesses).map((tally) => ideaCard(key, tally));
  const score = element("p", {}, `${WORDS.score(right, guesses.length)} ${cards.length > 0 ? WORDS.leaves : WORDS.clear}`);
  return [score, ...foldedList(cards, FIRST_IDEAS)];
}

/** @param {HTMLElement} host */
export async function showRevision(host) {
  const content = await loadLearner().then(ideaList, () => [element("p", { className: "note" }, WORDS.failed)]);
  host.replaceChildren(...(content.length > 0 ? [element("h2", {}, WORDS.title), ...content] : []));
}
