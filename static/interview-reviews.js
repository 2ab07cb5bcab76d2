// Stores the days on which the interview's questions come again.

import { daysUntil, reviewed } from "./interview-rules.js";
import { siteStorage } from "./storage.js";

/** @import { Review } from "./interview-rules.js" */

export const KEY = "lockscope.interview";

/**
 * The reviews that could not be stored, because storage is blocked or full.
 * @type {Map<string, Review>}
 */
const unsaved = new Map();

/** @returns {[string, Review][]} */
function saved() {
  try {
    const all = Object.entries(JSON.parse(siteStorage().getItem(KEY) ?? ""));
    return all.filter(([, review]) => Number.isInteger(review?.streak) && /^\d{4}-\d\d-\d\d$/.test(review.due));
  } catch {
    return [];
  }
}

export const reviews = () => new Map([...saved(), ...unsaved]);

/**
 * Records an answer. Returns the days until the question comes again, and whether the browser has kept that.
 * @param {string} id
 * @param {Review | undefined} before
 * @param {number | undefined} said the ticks, of which the short round has none
 * @param {boolean} isComplete
 */
export function record(id, before, said, isComplete) {
  const all = reviews();
  // When two browsers' work is merged, the later answer counts.
  const review = { ...reviewed(before, said, isComplete, new Date()), answered: new Date().toISOString() };
  try {
    siteStorage().setItem(KEY, JSON.stringify(Object.fromEntries(all.set(id, review))));
    unsaved.clear();
  } catch {
    unsaved.set(id, review);
  }
  return { days: daysUntil(review, new Date()), isKept: unsaved.size === 0 };
}
