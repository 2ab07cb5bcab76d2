// Finds and ranks the pages of the search index, which `src/site/pages/search_index.rs` writes.
//
// MiniSearch does the ranking (BM25), and finds misspelt words. This file completes unfinished words, and decides
// what a term is: a word's stem, or the stems of two neighbouring words, so that a phrase counts more than its words.

import MiniSearch from "./vendor/minisearch-7.2.0.js";
import { stemmer } from "./vendor/stemmer-2.0.1.js";

/**
 * @typedef {{ heading: string, at: string, text: string, aside?: "deeper" | "source" }} Passage
 * @typedef {{ kind: string, title: string, file: string, about?: string, asks: string, passages: Passage[] }} Page
 * @typedef {{ typed: string, synonym: string, terms: string[] }} Synonym `terms` are those of the lessons' word.
 * @typedef {{ page: Page, passages: Passage[], terms: string[] }} Hit The best passage comes first.
 * @typedef {{ id: number, score: number, terms: string[] }} Result
 */

/** The weight of a match in each field of a page. */
const FIELD_BOOSTS = { title: 2, asks: 1.2, headings: 1, text: 1 };
/** A case covers a single project, so it ranks below the page that teaches its subject. */
const KIND_BOOSTS = /** @type {Record<string, number>} */ ({ case: 0.7, challenge: 0.5 });
/** "Expiration" and "expired" share a stem, so a lesson whose title has the query's own words gets this weight. */
const EXACT_TITLE_BOOST = 1.5;
/** That weight grows by this times the query's share of the title, because further words narrow a lesson's subject. */
const TITLE_SHARE_BOOST = 1;
const PASSAGE_BOOSTS = { story: 1, deeper: 0.8, source: 0.4 };
const PAIR_BOOST = 0.6;
/** The weight of the first synonym. Each further synonym's weight is multiplied by this again. */
const SYNONYM_BOOST = 0.7;
/** Pages below this fraction of the best score are dropped, because they tend to match only a common word. */
const LEAST_SHARE = 0.12;
const MOST_HITS = 30;
/** The share of a word's letters that may be wrong, if no page has that word. */
const TYPOS = 0.2;
/** How often a phrase must occur before it replaces a whole word. Rarer neighbours tend to be chance. */
const LEAST_USES = 3;
const STOP_WORDS = new Set(`a an and are as at be by can could did do does for from has have how i if in is it its me my of on or
  s should so t than that the their then there these this to us vs was we what when where which while who why will with would you your`.split(/\s+/));

/** These writing systems have no spaces. Each character counts as a word, and pairs approximate real words. */
const UNSPACED = "[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Thai}]";
const WORD = new RegExp(`${UNSPACED}|(?:(?!${UNSPACED})[\\p{L}\\p{M}\\p{N}])+`, "gu");

/** @type {Map<string, string>} */
const knownStems = new Map();

/** The stem of a word, or an empty string for a stop word. */
function stemOf(/** @type {string} */ word) {
  const small = word.toLowerCase();
  if (!knownStems.has(small)) knownStems.set(small, STOP_WORDS.has(small) ? "" : stemmer(small));
  return knownStems.get(small) ?? "";
}

const wordsOf = (/** @type {string} */ text) => text.toLowerCase().match(WORD) ?? [];
const stemsOf = (/** @type {string} */ text) => wordsOf(text).map(stemOf).filter(Boolean);
const pairsOf = (/** @type {string[]} */ stems) => stems.slice(1).map((stem, place) => `${stems[place]} ${stem}`);
const isPair = (/** @type {string} */ term) => term.includes(" ");

/** A text's search terms: each word's stem, and each pair of adjacent stems. */
function termsOf(/** @type {string} */ text) {
  const stems = stemsOf(text);
  return [...stems, ...pairsOf(stems)];
}

/** The terms that stand for a whole phrase: its pairs, or its only word. */
function termsOfPhrase(/** @type {string} */ phrase) {
  const stems = stemsOf(phrase);
  return stems.length > 1 ? pairsOf(stems) : stems;
}

/**
 * The words of a text that match these terms, in order.
 * @param {string} text
 * @param {string[]} terms
 */
export function matchesIn(text, terms) {
  const words = [...text.matchAll(WORD)].map(({ index, 0: word }) => ({ from: index, to: index + word.length, stem: stemOf(word) })).filter(({ stem }) => stem);
  return words.filter(({ stem }, place) => [stem, `${words[place - 1]?.stem} ${stem}`, `${stem} ${words[place + 1]?.stem}`].some((term) => terms.includes(term)));
}

/**
 * The page's passages that contain any of the terms, best first. If none does, returns the opening passage.
 * @param {Page} page
 * @param {Map<string, number>} weights by term
 */
function bestPassages({ passages }, weights) {
  const scoreOf = (/** @type {string} */ text) => [...new Set(termsOf(text))].reduce((sum, term) => sum + (weights.get(term) ?? 0), 0);
  const scored = passages.map((passage) => ({
    passage, score: (scoreOf(passage.heading) + scoreOf(`${passage.heading} ${passage.text}`)) * PASSAGE_BOOSTS[passage.aside ?? "story"],
  }));
  const found = scored.filter(({ score }) => score > 0).sort((one, other) => other.score - one.score);
  return found.length > 0 ? found.map(({ passage }) => passage) : passages.slice(0, 1);
}

/** The word that occurs most often in a list, or `undefined` for an empty list. */
function commonest(/** @type {string[]} */ words) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].sort((one, other) => other[1] - one[1])[0]?.[0];
}

/**
 * Returns the function that gives a query's words without stop words, and completes unfinished ones from these texts.
 * The index cannot do that, because it has only stems: "fencin" begins "fencing", but not "fenc".
 */
function completer(/** @type {string[]} */ texts) {
  const prose = ` ${wordsOf(texts.join(" ")).join(" ")}`;
  /** Each occurrence of a word with this start. Words have no punctuation, so the pattern needs no escapes. */
  const startingWith = (/** @type {string} */ start, lead = " ") => Array.from(prose.matchAll(new RegExp(`${lead}(${start}[^ ]*)`, "g")), (match) => match[1]);

  /** Keeps a word that the texts have in some form, and otherwise takes its commonest completion. */
  function finished(/** @type {string} */ word, /** @type {string[]} */ completions) {
    const stem = stemOf(word);
    return stem && completions.some((other) => stemOf(other) === stem) ? word : commonest(completions);
  }

  return (/** @type {string} */ query) => wordsOf(query).map((word, place, words) => {
    // A stop word alone would find nothing, so it counts as the start of a longer word.
    const mayGrow = stemOf(word) || words.length === 1;
    const byItself = (mayGrow && finished(word, startingWith(word).filter(stemOf))) || word;
    const before = words[place - 1] ?? "";
    const isBeingTyped = place === words.length - 1 && query.toLowerCase().endsWith(word);
    if (!isBeingTyped || !stemOf(before)) return byItself;
    // The last word may be unfinished even if it is a whole word or a stop word, as in "network part" or "fencing to".
    const inPhrase = startingWith(word, ` ${before} `);
    return ((byItself !== word || inPhrase.length >= LEAST_USES) && finished(word, inPhrase)) || byItself;
  }).filter(stemOf);
}

/** A page's weight for having all these words in its title, in the same form or with a longer ending. */
function titleBoost(/** @type {Page} */ { kind, title }, /** @type {string[]} */ words) {
  const own = wordsOf(title).filter(stemOf);
  const matches = (/** @type {string} */ word, /** @type {string} */ other) => other.startsWith(word) && stemOf(other) === stemOf(word);
  if (kind !== "lesson" || !words.every((word) => own.some((other) => matches(word, other)))) return 1;
  return EXACT_TITLE_BOOST + TITLE_SHARE_BOOST * own.filter((other) => words.some((word) => matches(word, other))).length / own.length;
}

/** Returns the function that searches a site. */
export function searcher(/** @type {{ pages: Page[], synonyms: Record<string, string[]> }} */ { pages, synonyms }) {
  const searchOptions = { boost: FIELD_BOOSTS, tokenize: (/** @type {string} */ term) => [term] };
  const index = new MiniSearch({ fields: Object.keys(FIELD_BOOSTS), tokenize: termsOf, searchOptions });
  const documents = pages.map(({ title, about = "", asks, passages }, id) => ({
    id,
    title,
    asks: `${about} ${asks}`,
    headings: passages.slice(1).map(({ heading }) => heading).join(" "),
    text: passages.map(({ text }) => text).join(" "),
  }));
  index.addAll(documents);
  const completedWordsOf = completer([...documents.flatMap(({ title, asks, headings, text }) => [title, asks, headings, text]), ...Object.keys(synonyms)]);
  /** @type {(term: string, options?: object) => Result[]} */
  const pagesWith = (term, options) => index.search(term, options);

  /** Corrects a misspelt stem to a similar indexed one. A stem that some page contains is unchanged. */
  function corrected(/** @type {string} */ stem) {
    if (pagesWith(stem).length > 0) return stem;
    const near = pagesWith(stem, { prefix: true, fuzzy: stem.length > 4 && TYPOS });
    return near.flatMap(({ terms }) => terms).find((term) => !isPair(term)) ?? stem;
  }

  /** The `[phrase, synonyms]` entries whose phrase occurs in these stems. */
  const synonymsOf = (/** @type {string[]} */ stems) => Object.entries(synonyms)
    .filter(([typed]) => stems.length > 0 && ` ${stems.join(" ")} `.includes(` ${stemsOf(typed).join(" ")} `));

  /** Turns a query's words into weighted search terms. `used` lists the synonyms that it was expanded with. */
  function understand(/** @type {string[]} */ queryWords) {
    const completed = queryWords.map(stemOf);
    const hasSynonym = new Set(synonymsOf(completed).flatMap(([typed]) => stemsOf(typed)));
    const stems = completed.map((stem) => (hasSynonym.has(stem) ? stem : corrected(stem)));
    const weights = new Map([...stems, ...pairsOf(stems)].map((term) => [term, isPair(term) ? PAIR_BOOST : 1]));
    const used = synonymsOf(stems).flatMap(([typed, words]) => words.map((synonym, place) => {
      const terms = termsOfPhrase(synonym).filter((term) => !weights.has(term));
      for (const term of terms) weights.set(term, SYNONYM_BOOST ** (place + 1) / terms.length);
      return { typed, synonym, terms };
    }));
    // Weight each term by its rarity across all pages. MiniSearch computes rarity per field, so a common word such as
    // "time" would count as rare in titles.
    for (const [term, weight] of weights) weights.set(term, weight * Math.log(1 + pages.length / Math.max(1, pagesWith(term).length)));
    return { weights, used };
  }

  /** @returns {{ hits: Hit[], synonyms: Synonym[] }} */
  return (/** @type {string} */ query) => {
    const words = completedWordsOf(query);
    const { weights, used } = understand(words);
    // Sum the scores here: MiniSearch multiplies by the number of matched terms, which favours long pages when the
    // query is a whole sentence.
    const scored = pages.map((page) => ({ page, score: 0 }));
    for (const [term, weight] of weights) {
      for (const { id, score } of pagesWith(term)) scored[id].score += score * weight * (KIND_BOOSTS[pages[id].kind] ?? 1);
    }
    const least = LEAST_SHARE * Math.max(...scored.map(({ score }) => score));
    // An exact title changes only the order. If it raised the best score, it would push other pages off the list.
    const good = scored.filter(({ score }) => score > least)
      .map(({ page, score }) => ({ page, score: score * titleBoost(page, words) }))
      .sort((one, other) => other.score - one.score).slice(0, MOST_HITS);
    return { hits: good.map(({ page }) => ({ page, passages: bestPassages(page, weights), terms: [...weights.keys()] })), synonyms: used };
  };
}
