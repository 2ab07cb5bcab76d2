// The interview room's rules. These tests start no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// Node takes a `.js` file outside a package for CommonJS.
const source = readFileSync(new URL("../../static/interview-rules.js", import.meta.url), "utf8");
const { daysUntil, firstQuestion, known, nextQuestion, reviewed, roundOf } = await import(`data:text/javascript,${encodeURIComponent(source)}`);

const evening = (day) => new Date(`${day}T23:30`);
const now = evening("2030-01-31");
const WEAK = { streak: 0, due: "2030-02-01" };
const COMPLETE = { streak: 1, due: "2030-02-03" };
const progress = (reviews, tonight = [..."abc"]) => ({ ids: [..."abcde"], tonight, reviews: new Map(Object.entries(reviews)), now });

/** The questions until the room returns to its list. The first answer to each of `weak` is weak. */
function asked(state, weak) {
  let order = "";
  for (let id = firstQuestion(state); id && order.length < 20; id = nextQuestion(state, id, false)) {
    state.reviews.set(id, reviewed(state.reviews.get(id), 1, !weak.includes(id) || order.includes(id), now));
    order += id;
  }
  return order;
}

test("complete answers come again after 1, 3, 7 and 21 days, and a weak one starts over", () => {
  let review;
  const gaps = [true, true, true, true, true, false, true].map((isComplete) => {
    const today = review ? evening(review.due) : now;
    review = reviewed(review, 1, isComplete, today);
    return daysUntil(review, today);
  });
  assert.deepEqual(gaps, [1, 3, 7, 21, 21, 1, 1]);
});

test("an early complete answer keeps the stored date", () => {
  assert.deepEqual(reviewed(COMPLETE, 3, true, now), { ...COMPLETE, said: 3 });
  assert.deepEqual(reviewed(WEAK, 3, true, now), { due: WEAK.due, streak: 1, said: 3 });
});

test("tonight's weak answers come again before any other question, and then the evening ends", () => {
  const state = progress({});
  assert.equal(asked(state, "ac"), "abcac");
  assert.equal(asked(state, "d"), "ded");
  assert.equal(firstQuestion(state), undefined);
  assert.equal(asked(progress({}, []), "b"), "abcdeb");
});

test("the only weak answer waits in the list, and does not follow itself", () => {
  const state = progress({ a: COMPLETE, b: COMPLETE, c: WEAK });
  assert.deepEqual([nextQuestion(state, "c", true), firstQuestion(state)], [undefined, "c"]);
});

test("a due question comes first, unless the reader is repeating weak answers", () => {
  const due = { streak: 2, due: "2030-01-31" };
  const state = progress({ removed: due, a: WEAK, d: WEAK, e: due });
  assert.deepEqual([firstQuestion(state), nextQuestion(state, "a", false), nextQuestion(state, "a", true)], ["e", "e", "d"]);
});

test("a short round keeps to its own questions, and ends once each is known", () => {
  const state = progress({ d: { streak: 2, due: "2030-01-31" } });
  const round = roundOf(state, "b", 3);
  assert.equal(asked(round, "a"), "abca");
  assert.deepEqual([known(round), known(roundOf(state, "e", 3))], [[..."abc"], []]);
  assert.equal(asked(roundOf(state, "e", 3), ""), "de");
});
