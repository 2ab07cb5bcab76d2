// The start page's script. It switches the views, shows the reader's progress and restores their place.
// boot.js follows the address, and reports each change as a `route` event.

import { loadAhead } from "./loader.js";
import { saveForOffline } from "./offline.js";
import { ROOT, built, lessonOf, urlOf } from "./site.js";

/** A site that is already saved says so within this time. */
const SAVED_SITE_ANSWERS_MS = 1000;

const WORDS = {
  done: "Done",
  saving: "Saving for offline use…",
  offline: "Ready offline",
  goOn: (title) => `Go on with “${title}”`,
  unknown: (what, name) => `There is no ${what} “${name}” here. The link may be cut off. Here are the lessons.`,
};

const LESSONS = "#/";
const LAST_LESSON_KEY = "lockscope.last-lesson";
const LAST_PART_KEY = "lockscope.last-part";
const PATH_KEY = "lockscope.path";
const PLACES_KEY = "lockscope.places";

const siteTitle = document.title;
const home = document.getElementById("home");
const startButton = home.querySelector(".start-button");
/** The views by their URL fragment. */
const views = new Map([...home.querySelectorAll(".home-view")].map((view) => [view.id ? `#${view.id}` : LESSONS, view]));
const lessonCards = [...views.get(LESSONS).querySelectorAll(".card-link[data-lesson]")];

/** Storage may be blocked or full. The page then works as on a first visit. */
function tryStorage(access) {
  try {
    return access();
  } catch {
    return null;
  }
}

// ---- Progress ------------------------------------------------------------------------------------------------------

const firstVisitText = startButton?.textContent;
const isDone = (card) => tryStorage(() => localStorage.getItem(`lockscope.done.${card.dataset.lesson}`)) === "1";
const indexOfLesson = (id) => lessonCards.findIndex((card) => card.dataset.lesson === id);

/** The card of the last opened lesson, or of the next one that is not done. */
function cardToGoOnWith() {
  const last = indexOfLesson(tryStorage(() => localStorage.getItem(LAST_LESSON_KEY)));
  if (last < 0 && !lessonCards.some(isDone)) return undefined;
  return [...lessonCards.slice(Math.max(last, 0)), ...lessonCards].find((card) => !isDone(card));
}

function showProgress() {
  for (const card of home.querySelectorAll(".card-link[data-lesson]")) {
    card.querySelector(".card-done")?.remove();
    if (!isDone(card)) continue;
    const mark = Object.assign(document.createElement("span"), { className: "card-done", textContent: WORDS.done });
    card.querySelector(".card-facts").append(mark);
  }
  if (!startButton) return;
  const card = cardToGoOnWith();
  const lastPart = tryStorage(() => localStorage.getItem(LAST_PART_KEY));
  const route = `#/lesson/${(card ?? startButton).dataset.lesson}`;
  startButton.href = urlOf(card && lastPart?.startsWith(`${route}?`) ? lastPart : route);
  startButton.textContent = card ? WORDS.goOn(card.querySelector(".card-title").textContent) : firstVisitText;
}

// ---- The reader's place --------------------------------------------------------------------------------------------

/** A link to a round of the playground belongs to the view of the lessons. */
const isRound = () => "playground" in built && /^#\/play(\?|$)/.test(location.hash);
const fragment = () => (isRound() ? LESSONS : location.hash || LESSONS);
const linksOf = (view) => [...view.querySelectorAll("a")];

/** The fragment of the last `route` event. */
let routed;

/** For each view's fragment: its scroll position, and the index of the link by which the reader left it. */
const places = savedPlaces() ?? {};

/** A lesson's page replaces this document, so the places wait in storage until the reader comes back. */
function savedPlaces() {
  const type = performance.getEntriesByType("navigation")[0]?.type;
  const fromLesson = type === "navigate" && document.referrer.startsWith(`${ROOT}lessons/`);
  const isReturn = type === "back_forward" || fromLesson || !views.has(fragment());
  return isReturn ? tryStorage(() => JSON.parse(sessionStorage.getItem(PLACES_KEY))) : null;
}

function rememberPlace(link) {
  // On Back the browser scrolls before the view changes. That position belongs to the next view.
  if (routed !== fragment() || !views.has(routed)) return;
  const index = link ? linksOf(views.get(routed)).indexOf(link) : places[routed]?.link;
  places[routed] = { top: scrollY, link: index };
}

function restorePlace(view, isFirstRoute) {
  const place = isRound() ? { top: 0 } : places[routed];
  // A frame must not take the focus from the page around it.
  if (!isFirstRoute || window === window.top) {
    (linksOf(view)[place?.link] ?? view.querySelector("h1")).focus({ preventScroll: true });
  }
  // After a reload, the browser restores the position.
  if (place || !isFirstRoute) scrollTo(0, place?.top ?? 0);
}

// ---- Views ---------------------------------------------------------------------------------------------------------

/** Truncates untrusted text to one line. */
const shortened = (text) => (text.length > 80 ? `${text.slice(0, 79)}…` : text);

function explainUnknownAddress(lessonId) {
  const note = home.querySelector("#unknown");
  const name = shortened(lessonId ?? routed.replace(/^#\/?/, ""));
  note.hidden = views.has(routed);
  note.textContent = note.hidden ? "" : WORDS.unknown(lessonId ? "lesson" : "page", name);
}

function showView(view) {
  for (const other of views.values()) other.hidden = other !== view;
  for (const link of home.querySelectorAll("nav a")) link.ariaCurrent = views.get(link.hash) === view ? "page" : null;
  document.title = view === views.get(LESSONS) ? siteTitle : `${view.querySelector("h1").textContent} · ${siteTitle}`;
}

let prepared;

/** Uses the time in which the reader chooses: first for the program, then for all other files. */
async function prepareLessons() {
  await loadAhead();
  const say = (words) => { home.querySelector("#offline").textContent = words; };
  const longWait = setTimeout(say, SAVED_SITE_ANSWERS_MS, WORDS.saving);
  const isSaved = await saveForOffline();
  clearTimeout(longWait);
  say(isSaved ? WORDS.offline : "");
}

function onRoute() {
  const isFirstRoute = routed === undefined;
  routed = fragment();
  if (!home.isConnected) return;
  const view = views.get(routed) ?? views.get(LESSONS);
  showView(view);
  explainUnknownAddress(lessonOf(routed)?.id);
  showProgress();
  restorePlace(view, isFirstRoute);
  prepared ??= prepareLessons();
}

/** Tells the lesson page the reader's path, so that "Next lesson" follows it. Each line has an id and a title. */
function rememberPath() {
  const cards = routed?.startsWith("#/path/") ? views.get(routed)?.querySelectorAll(".card-link[data-lesson]") : [];
  const lines = [...cards ?? []].map((card) => `${card.dataset.lesson} ${card.querySelector(".card-title").textContent}`);
  tryStorage(() => sessionStorage.setItem(PATH_KEY, lines.join("\n")));
}

function onClick({ target }) {
  const link = target.closest("a");
  if (!link) return;
  if (link.getAttribute("href") === routed) scrollTo(0, 0);
  rememberPlace(link);
  rememberPath();
}

// The ids serve readers without scripts. An id would make the browser scroll by itself.
for (const view of views.values()) view.removeAttribute("id");
// A theme or the class view in the address holds for the lessons too.
for (const link of location.search ? home.querySelectorAll("a[data-lesson]") : []) link.search = location.search;
showView(views.get(fragment()) ?? views.get(LESSONS));

addEventListener("route", onRoute);
home.addEventListener("click", onClick);
addEventListener("scroll", () => rememberPlace(), { passive: true });
addEventListener("pagehide", () => tryStorage(() => sessionStorage.setItem(PLACES_KEY, JSON.stringify(places))));
// The reader may finish a lesson in another tab, or while the browser keeps this page for Back.
addEventListener("pageshow", showProgress);
addEventListener("storage", showProgress);
