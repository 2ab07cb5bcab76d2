// @ts-nocheck
// Shows the hits of the start page's search. home.js loads this script at the first search.

import { counted } from "./pending.js";
import { element } from "./site.js";

const quoted = (text) => `“${text}”`;
const WORDS = {
  kinds: { page: "Page", lesson: "Lesson", article: "Article", case: "Case", challenge: "Challenge", question: "Interview question" },
  asides: { deeper: "Go deeper", source: "Source" },
  invite: "Type a word or a question to search the lessons, cases and interview questions.",
  found: (count, query) => `${count} ${count === 1 ? "page" : "pages"} for ${quoted(query)}, the best first.`,
  none: (query) => `Nothing found for ${quoted(query)}. Check the spelling, or try a more general word.`,
  examples: "Try one of these",
  toCourse: "Back to the course",
  synonym: (word, typed) => `Matches ${quoted(word)} for ${quoted(typed)}`,
  also: "Also in: ",
  more: (count) => `${count} more`,
};

/** How many results are shown before the list is expanded. */
const FIRST_HITS = 6;
const FURTHER_PARTS = 2;
/** The length of an excerpt, and how much of it may stand before the match. */
const [EXCERPT, LEAD_IN] = [150, 70];

function marked(text, matches) {
  const pieces = [];
  let done = 0;
  for (const { from, to } of matches(text)) {
    pieces.push(text.slice(done, from), element("mark", {}, text.slice(from, to)));
    done = to;
  }
  return [...pieces, text.slice(done)];
}

/** The excerpt with the most distinct matches. It starts at the beginning of a sentence if one is close enough. */
function excerpt(text, matches) {
  const all = matches(text);
  const variety = ({ from }) => new Set(all.filter((other) => other.from >= from && other.to <= from + EXCERPT - LEAD_IN).map(({ stem }) => stem)).size;
  const at = [...all].sort((one, other) => variety(other) - variety(one))[0]?.from ?? 0;
  const sentence = text.slice(0, at).match(/^.*[.?!] /)?.[0].length ?? 0;
  const from = at - sentence <= LEAD_IN ? sentence : text.lastIndexOf(" ", at - LEAD_IN / 2) + 1;
  const to = text.indexOf(" ", from + EXCERPT);
  return `${from === sentence ? "" : "… "}${to < 0 ? text.slice(from) : `${text.slice(from, to)} …`}`;
}

/** A theme or the class view in the address holds for the hits too. */
const addressOf = (page, { at }) => `${page.file}${location.search}${at && `#${at}`}`;

function hitCard({ page, passages: [best, ...others], terms }, synonyms, matchesIn) {
  const matches = (text) => matchesIn(text, terms);
  const isPart = (passage) => passage !== page.passages[0];
  const place = isPart(best) ? [WORDS.asides[best.aside], best.heading].filter(Boolean).join(": ") : "";
  const where = [WORDS.kinds[page.kind], page.about, place].filter(Boolean).join(" › ");
  const words = excerpt(best.text, matches);
  const line = (className, text) => text && element("span", { className }, ...marked(text, matches));
  const synonym = synonyms.find((one) => matchesIn([page.title, where, words].join(". "), one.terms).length > 0);
  const why = synonym && element("span", { className: "quiet" }, WORDS.synonym(synonym.synonym, synonym.typed));
  const link = element("a", { className: "hit", href: addressOf(page, best) },
    line("card-title", page.title), line("hit-place", where), line("hit-words", words), why);
  const further = others.filter((passage) => isPart(passage) && passage.at.startsWith("part=")).slice(0, FURTHER_PARTS)
    .map((passage) => element("a", { href: addressOf(page, passage), ariaLabel: `${passage.heading}, ${page.title}` }, passage.heading));
  return element("li", {}, link, further.length > 0 && page.kind === "lesson" && element("p", { className: "hit-further" }, WORDS.also, ...further));
}

function hitList(cards) {
  const rest = cards.splice(FIRST_HITS);
  const more = rest.length > 0 && element("details", {}, element("summary", {}, WORDS.more(rest.length)), element("ol", {}, ...rest));
  return element("section", {}, element("ol", {}, ...cards), more);
}

function suggestions(examples) {
  const links = examples.map((q) => element("a", { href: `#/search?${new URLSearchParams({ q })}` }, q));
  return element("section", { className: "examples" },
    links.length > 0 && element("h2", {}, WORDS.examples),
    element("p", { className: "acts" }, ...links),
    element("a", { href: "#/lessons" }, WORDS.toCourse));
}

/** The arrow keys walk through the hits, and back into the field. */
function walk(event, list, field) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = [field, ...list.querySelectorAll(".hit, summary, .examples a")].filter((stop) => !stop.closest("details:not([open]) ol"));
  if (!step || !stops.includes(event.target)) return;
  event.preventDefault();
  stops[stops.indexOf(event.target) + step]?.focus();
}

const loadStyle = (href) => new Promise((onload, onerror) => {
  document.head.append(element("link", { rel: "stylesheet", href, onload, onerror }));
});

/** Loads the rest of the search. Returns the function that shows a query's hits in the view. */
export async function loadSearch(files, view, field) {
  const [index, { matchesIn, searcher }] = await counted("search", Promise.all([
    fetch(files.index).then((response) => response.json()),
    import(`./${files.matching}`),
    loadStyle(files.style),
  ]));
  const search = searcher(index);
  // A site with its own lessons may have nothing on some examples.
  const examples = index.examples.filter((example) => search(example).hits.length > 0);
  const [status, list] = [view.querySelector("[role=status]"), view.querySelector("#hits")];
  list.onkeydown = (event) => walk(event, list, field);
  let shown;
  return (typed) => {
    const query = typed.slice(0, field.maxLength).trim();
    // The same hits keep their focus, and stay unfolded.
    if (query === shown) return;
    shown = query;
    const { hits, synonyms } = search(query);
    if (hits.length > 0) {
      status.textContent = WORDS.found(hits.length, query);
      list.replaceChildren(hitList(hits.map((hit) => hitCard(hit, synonyms, matchesIn))));
    } else {
      status.textContent = query ? WORDS.none(query) : WORDS.invite;
      list.replaceChildren(suggestions(examples));
    }
  };
}
