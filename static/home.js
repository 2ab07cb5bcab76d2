// The start page's script. It switches the views, shows the reader's progress and restores their place.
// boot.js decides between the start page and a lesson, and reports each decision as a `route` event.

const WORDS = {
  done: "Done",
  goOn: (title) => `Go on with “${title}”`,
  unknown: (what, name) => `There is no ${what} “${name}” here. The link may be cut off. Here are the lessons.`,
};

const LESSONS = "#/";
const LAST_LESSON_KEY = "lockscope.last-lesson";
const LAST_PART_KEY = "lockscope.last-part";
const PATH_KEY = "lockscope.path";
const PLACES_KEY = "lockscope.places";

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

/** Keeps the part at which the reader left a lesson, for "Go on with". */
function rememberPart(address) {
  const [route, query] = new URL(address).hash.split("?");
  if (!route.startsWith("#/lesson/")) return;
  const part = new URLSearchParams(query).get("part");
  tryStorage(() => (part ? localStorage.setItem(LAST_PART_KEY, `${route}?part=${part}`) : localStorage.removeItem(LAST_PART_KEY)));
  showProgress();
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
  startButton.href = card && lastPart?.startsWith(`${card.dataset.route}?`) ? lastPart : (card ?? startButton).dataset.route;
  startButton.textContent = card ? WORDS.goOn(card.querySelector(".card-title").textContent) : firstVisitText;
}

// ---- The reader's place --------------------------------------------------------------------------------------------

const fragment = () => location.hash || LESSONS;
const linksOf = (view) => [...view.querySelectorAll("a")];

/** The fragment of the last `route` event. */
let routed;

/** For each view's fragment: its scroll position, and the index of the link by which the reader left it. */
const places = savedPlaces() ?? {};

/** A static page replaces this document, so the places wait in storage until the reader comes back. */
function savedPlaces() {
  const isReturn = performance.getEntriesByType("navigation")[0]?.type === "back_forward" || !views.has(fragment());
  return isReturn ? tryStorage(() => JSON.parse(sessionStorage.getItem(PLACES_KEY))) : null;
}

function rememberPlace(link) {
  // On Back the browser scrolls before the view changes. That position belongs to the next view.
  if (routed !== fragment() || !views.has(routed)) return;
  const index = link ? linksOf(views.get(routed)).indexOf(link) : places[routed]?.link;
  places[routed] = { top: scrollY, link: index };
}

function restorePlace(view, isFirstRoute) {
  const place = places[routed];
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
  document.title = view === views.get(LESSONS) ? "Lockscope" : `${view.querySelector("h1").textContent} · Lockscope`;
}

function onRoute({ detail: { lessonId } }) {
  const isFirstRoute = routed === undefined;
  routed = fragment();
  if (home.isConnected) {
    const view = views.get(routed) ?? views.get(LESSONS);
    showView(view);
    explainUnknownAddress(lessonId);
    showProgress();
    restorePlace(view, isFirstRoute);
  } else if (indexOfLesson(lessonId) >= 0) {
    tryStorage(() => localStorage.setItem(LAST_LESSON_KEY, lessonId));
  }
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

// The ids and the static links serve readers without scripts. An id would make the browser scroll by itself.
for (const view of views.values()) view.removeAttribute("id");
for (const link of home.querySelectorAll("[data-route]")) link.href = link.dataset.route;
showView(views.get(fragment()) ?? views.get(LESSONS));

home.addEventListener("route", onRoute);
home.addEventListener("click", onClick);
addEventListener("scroll", () => rememberPlace(), { passive: true });
addEventListener("pagehide", () => tryStorage(() => sessionStorage.setItem(PLACES_KEY, JSON.stringify(places))));
addEventListener("hashchange", ({ oldURL }) => oldURL && rememberPart(oldURL));
addEventListener("pagehide", () => rememberPart(location.href));
// The reader may finish a lesson in another tab.
addEventListener("storage", showProgress);
