// @ts-nocheck
// The interview room's rules: when a question comes again, and which one is next. A test runs them without a browser.

/**
 * The complete answers in a row, a day such as 2026-03-01, and the ticks of the last answer. Release 0.2.0 kept no ticks.
 * @typedef {{ streak: number, due: string, said?: number }} Review
 * @typedef {{ ids: string[], tonight: string[], reviews: Map<string, Review>, now: Date }} Progress
 */

/** The days until a question comes again: after a weak answer, then after one, two and more complete ones.
 * The first repeat is on the next morning, because the interview may be on that day. */
const DAYS = [1, 1, 3, 7, 21];

/** The day so many days from now, by the reader's calendar. */
function dayIn(days, now) {
  return new Date(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate() + days)).toISOString().slice(0, 10);
}

/** In how many days a review is due. It is 0 or less once it is due. */
export const daysUntil = ({ due }, now) => Math.round((Date.parse(due) - Date.parse(dayIn(0, now))) / 86_400_000);

/**
 * A question's review after an answer with so many ticks.
 * @param {Review | undefined} before
 * @returns {Review}
 */
export function reviewed(before, said, isComplete, now) {
  // A complete answer before the question is due shows only that the model answer is still fresh.
  if (isComplete && before && daysUntil(before, now) > 0) return { ...before, said, streak: Math.max(before.streak, 1) };
  const streak = isComplete ? (before?.streak ?? 0) + 1 : 0;
  return { streak, said, due: dayIn(DAYS[Math.min(streak, DAYS.length - 1)], now) };
}

/**
 * The questions that are due, those that were never answered, and those whose last answer was weak.
 * @param {Progress} progress
 */
export function waiting({ ids, reviews, now }) {
  const due = ids.filter((id) => reviews.has(id) && daysUntil(reviews.get(id), now) <= 0);
  return { due, fresh: ids.filter((id) => !reviews.has(id)), weak: ids.filter((id) => reviews.get(id)?.streak === 0) };
}

/**
 * The question to begin with. Tonight's questions must be complete before any other new one comes.
 * @param {Progress} progress
 */
export function firstQuestion(progress) {
  const { due, fresh, weak } = waiting(progress);
  const open = [...fresh, ...weak];
  return due[0] ?? open.find((id) => progress.tonight.includes(id)) ?? open[0];
}

/**
 * The question after `last`, or none at the end of its group. The interview may be tomorrow morning,
 * so weak answers come again today, in turns. A reader who `isRepeating` them wants the other weak ones first.
 * @param {Progress} progress
 */
export function nextQuestion(progress, last, isRepeating) {
  const { ids, tonight } = progress;
  const { due, fresh, weak } = waiting(progress);
  const nextWeak = weak.find((id) => ids.indexOf(id) > ids.indexOf(last)) ?? weak.find((id) => id !== last);
  const nextFresh = fresh.find((id) => tonight.includes(id) === tonight.includes(last));
  return (isRepeating ? nextWeak : undefined) ?? due[0] ?? nextFresh ?? nextWeak;
}

/**
 * The progress of the short round that has this question. The questions form rounds of `size`, in their order.
 * @param {Progress} progress
 * @param {string} id
 * @param {number} size
 * @returns {Progress}
 */
export function roundOf(progress, id, size) {
  const start = Math.floor(progress.ids.indexOf(id) / size) * size;
  const ids = progress.ids.slice(start, start + size);
  return { ...progress, ids, tonight: ids };
}

/**
 * The questions that need no further answer today.
 * @param {Progress} progress
 */
export function known(progress) {
  const open = Object.values(waiting(progress)).flat();
  return progress.ids.filter((id) => !open.includes(id));
}
