// @ts-nocheck
// The start page's script. It switches the views, shows the reader's progress and restores their place.
// It also filters the cases, and loads the search when somebody uses its field.
// boot.js follows the address, and reports each change as a `route` event.

import { loadAhead } from "./loader.js";
import { counted } from "./pending.js";
import * as progress from "./progress.js";
import { ROOT, built, element, fileUrl, lessonOf, listed, urlOf } from "./site.js";
import { canStore, currentStudent, siteStorage, students, switchStudent } from "./storage.js";

/** Other downloads wait this long at most for the playground. */
const PLAYGROUND_FIRST_MS = 10_000;

const WORDS = {
  done: "Done",
  solved: "Solved",
  toRevise: (count) => `${count} to revise`,
  notKept: "This browser’s storage is blocked or full, so it will forget your progress.",
  workingAs: (who) => `You are working as ${who}. Switch to `,
  system: "System",
  allSystems: "All",
  otherSystem: "Other",
  cases: (count) => `${count} ${count === 1 ? "case" : "cases"}`,
  searchLoads: "Loading the search…",
  searchFailed: "The search could not be loaded. Check the connection, and reload the page.",
  goOn: (title) => `Go on with “${title}”`,
  left: (done, all, minutes) => (done < all ? `${done} of ${all} core lessons done, ${minutes} min to go.` : `All ${all} core lessons done. The rest is optional.`),
  afterStory: " You have seen the first race, so chapter 1 skips it.",
  solvedOf: (solved, all) => `${solved} of ${all} solved. They get harder as you go.`,
  unknown: (what, name) => `There is no ${what} “${name}” here. The link may be cut off. Here are the lessons.`,
};

const FRONT = "#/";
/** A course without chapters has no view of its own. This is then the first view, scrolled past the playground. */
const COURSE = "#/lessons";
const CHALLENGES = "#/challenges";
const SUMMARY = "#/learned";
const CASES = "#/cases";
const SEARCH = "#/search";
const SETTINGS_KEY = "lockscope.settings";
const PATH_KEY = "lockscope.path";
const PLACES_KEY = "lockscope.places";

const siteTitle = document.title;
const home = document.getElementById("home");
const header = document.querySelector(".top");
const startButtons = [...home.querySelectorAll(".start-button")];
/** The views by their URL fragment. */
const views = new Map([...home.querySelectorAll(".home-view")].map((view) => [view.id ? `#${view.id}` : FRONT, view]));
const courseView = views.get(COURSE) ?? views.get(FRONT);
const coreCards = [...courseView.querySelectorAll(".card-link[data-minutes]")];
const lessonCards = [...courseView.querySelectorAll(".card-link[data-lesson], .chapter > div > .links a")];

/** Storage may be blocked or full. The page then works as on a first visit. */
function tryStorage(access) {
  try {
    return access();
  } catch {
    return null;
  }
}

// ---- Progress ------------------------------------------------------------------------------------------------------

const firstVisitText = startButtons[0]?.textContent;
const summaryLead = views.get(SUMMARY)?.querySelector("hgroup p");
const endOfCore = summaryLead?.textContent;
/** A link that names no part, exercise or view leads to where the reader has stopped. */
const plainLinks = [...home.querySelectorAll("a[data-lesson]:not(.start-button)")].filter((link) => !link.hash);
/** Each challenge's link, with its address before any attempt. */
const challengeLinks = new Map([...home.querySelectorAll(".challenges a")].map((link) => [link, link.hash]));
const isDone = (card) => progress.isDone(card.dataset.lesson);
const indexOfLesson = (id) => lessonCards.findIndex((card) => card.dataset.lesson === id);
const titleOf = (card) => (card.querySelector(".card-title") ?? card.firstChild).textContent;

/** The card of the last opened lesson, or of the next one that is not done. The core comes first. */
function cardToGoOnWith() {
  const lastId = progress.lastLesson();
  const unlisted = [...home.querySelectorAll(".unlisted a")].find((one) => one.dataset.lesson === lastId);
  if (unlisted && !isDone(unlisted)) return unlisted;
  const last = indexOfLesson(lastId);
  if (last < 0 && !lessonCards.some(isDone)) return undefined;
  const onward = lessonCards.slice(Math.max(last, 0));
  return [...last < 0 ? [] : onward.slice(0, 1), ...coreCards, ...onward, ...lessonCards].find((card) => !isDone(card));
}

/** The part of the first lesson that follows its race, for a reader who has played that in the playground. */
function partAfterStory() {
  const [{ lesson, afterStory } = {}, story] = [startButtons[0]?.dataset, home.querySelector("#playground")?.dataset.story];
  return progress.isDone(`play.${story}`) && !progress.isDone(lesson) ? afterStory : undefined;
}

/** Where a lesson's link leads: to the part that the reader has reached, unless the lesson is done. */
function addressOf(lesson) {
  const part = progress.placeIn(lesson) || (lesson === startButtons[0]?.dataset.lesson && partAfterStory());
  return urlOf(`#/lesson/${lesson}${part && !progress.isDone(lesson) ? `?part=${part}` : ""}`);
}

/** Writes a line of progress after an element, in place of the one that was there. */
function showAfter(anchor, words) {
  if (anchor.nextElementSibling?.matches(".progress-line")) anchor.nextElementSibling.remove();
  anchor.after(element("p", { className: "progress-line", textContent: words }));
}

/** Without this line, a student whose progress has seemingly gone would not find it again. */
function showStudents() {
  const [note, all] = [home.querySelector("#students"), students()];
  const switchTo = ({ id, label }) => element("button", {
    type: "button", className: "link", textContent: label, onclick: () => switchStudent(id) && location.reload(),
  });
  const others = all.filter(({ id }) => id !== currentStudent()).flatMap((other) => [", ", switchTo(other)]).slice(1);
  if (others.length > 0) note.replaceChildren(WORDS.workingAs(all.find(({ id }) => id === currentStudent())?.label), ...others);
  else note.textContent = canStore() ? "" : WORDS.notKept;
  note.hidden = !note.textContent;
}

/** A lesson whose predictions went wrong is not yet done. */
async function markMistakes() {
  const lessons = await (await counted("revision", import("./revision.js"))).lessonsToRevise();
  for (const mark of home.querySelectorAll(".card-facts .card-done")) {
    const count = lessons.filter((id) => id === mark.closest("a").dataset.lesson).length;
    if (count > 0) Object.assign(mark, { textContent: WORDS.toRevise(count), className: "card-done has-mistakes" });
  }
}

function showProgress() {
  for (const link of home.querySelectorAll(".card-link[data-lesson], .problems a, .links a")) {
    link.querySelector(".card-done")?.remove();
    if (!isDone(link)) continue;
    const textContent = link.closest(".problems, .challenges") || link.dataset.lesson.startsWith("problem-") ? WORDS.solved : WORDS.done;
    (link.querySelector(".card-facts") ?? link).append(element("span", { className: "card-done", textContent }));
  }
  for (const link of plainLinks) link.href = addressOf(link.dataset.lesson);
  for (const link of home.querySelectorAll(".unlisted a")) link.parentElement.hidden = !isDone(link);
  // Without a network, the marks stay as they are.
  if (home.querySelector(".card-facts .card-done")) markMistakes().catch(() => {});
  for (const [link, start] of challengeLinks) link.hash = progress.placeIn(link.dataset.lesson) || start;
  const challenges = [...challengeLinks.keys()];
  if (challenges.length > 0) showAfter(views.get(CHALLENGES).querySelector("h2"), WORDS.solvedOf(challenges.filter(isDone).length, challenges.length));
  const [card, open] = [cardToGoOnWith(), coreCards.filter((one) => !isDone(one))];
  const minutes = open.reduce((sum, one) => sum + Number(one.dataset.minutes), 0);
  const left = WORDS.left(coreCards.length - open.length, coreCards.length, minutes) + (!card && partAfterStory() ? WORDS.afterStory : "");
  for (const button of startButtons) {
    button.href = addressOf((card ?? button).dataset.lesson);
    button.textContent = card ? WORDS.goOn(titleOf(card)) : firstVisitText;
    if (coreCards.length > 0) showAfter(button, left);
  }
  if (summaryLead) summaryLead.textContent = open.length > 0 ? left : endOfCore;
}

// ---- The reader's place --------------------------------------------------------------------------------------------

/** A link to a round of the playground belongs to the view of the lessons. */
const isRound = () => "playground" in built && /^#\/play(\?|$)/.test(location.hash);
/** The address without the query of the cases or of the search. */
const fragment = () => (isRound() || (location.hash === COURSE && !views.has(COURSE)) ? FRONT : location.hash.replace(/^(#\/(?:cases|search))\?.*/, "$1") || FRONT);
const parameter = (name) => new URLSearchParams(location.hash.replace(/^[^?]*/, "")).get(name) ?? "";
const withParameter = (view, name, value) => (value ? `${view}?${new URLSearchParams({ [name]: value })}` : view);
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
  return isReturn ? tryStorage(() => JSON.parse(siteStorage("session").getItem(PLACES_KEY))) : null;
}

function rememberPlace(link) {
  // On Back the browser scrolls before the view changes. That position belongs to the next view.
  if (routed !== fragment() || !views.has(routed)) return;
  const index = link ? linksOf(views.get(routed)).indexOf(link) : places[routed]?.link;
  places[routed] = { top: scrollY, link: index, hash: location.hash };
}

function restorePlace(view, isFirstRoute) {
  // A reader who has left by one of the course's links returns to that link instead.
  const course = location.hash === COURSE && !(places[routed]?.link >= 0) && view.querySelector(".course-title");
  if (course && window === window.top) {
    course.scrollIntoView();
    return course.focus({ preventScroll: true });
  }
  // A link to a run shows the stage. The reader's own run is in the address too, and Back returns to where they were.
  const place = isRound() && places[routed]?.hash !== location.hash ? { top: 0 } : places[routed];
  // A frame must not take the focus from the page around it.
  if (!isFirstRoute || window === window.top) {
    const target = linksOf(view)[place?.link] ?? (routed === SEARCH ? field : view.querySelector("h1"));
    target.closest("details")?.setAttribute("open", "");
    target.focus({ preventScroll: true });
  }
  // After a reload, the browser restores the position.
  if (place || !isFirstRoute) scrollTo(0, place?.top ?? 0);
}

// ---- The filter of the cases ---------------------------------------------------------------------------------------

const caseCards = [...views.get(CASES).querySelectorAll("[data-system]")];
const systemOf = (card) => card.dataset.system || WORDS.otherSystem;
const casesOf = (system) => caseCards.filter((card) => !system || systemOf(card) === system);
const rankOf = (system) => (system === WORDS.otherSystem ? 0 : casesOf(system).length);
const systems = [...new Set(caseCards.map(systemOf))].sort((a, b) => rankOf(b) - rankOf(a));
const caseCount = element("span", { className: "aloud", role: "status" });
const systemButtons = ["", ...systems].map((value) => element("button", {
  type: "button",
  className: "plain",
  value,
  textContent: `${value || WORDS.allSystems} (${casesOf(value).length})`,
  onclick() {
    history.replaceState(null, "", withParameter(CASES, "system", value));
    filterCases();
    caseCount.textContent = WORDS.cases(casesOf(value).length);
  },
}));

/** Shows the cases of the system in the address. An unknown system shows all. */
function filterCases() {
  const system = systems.find((one) => one === parameter("system")) ?? "";
  const shown = casesOf(system);
  for (const button of systemButtons) button.ariaPressed = button.value === system;
  for (const card of caseCards) card.hidden = !shown.includes(card);
  for (const cause of views.get(CASES).querySelectorAll("section")) cause.hidden = !shown.some((card) => cause.contains(card));
}

function addFilter() {
  const filter = element("div", { className: "acts filter", role: "group", ariaLabel: WORDS.system });
  filter.append(...systemButtons, caseCount);
  if (systems.length > 1) views.get(CASES).querySelector("hgroup").after(filter);
}

// ---- The search's field --------------------------------------------------------------------------------------------

const field = header.querySelector("#search input");
const searchStatus = home.querySelector("#search-status");
/** The function that shows the hits, once the search has begun to load. */
let search;
/** Whether the search's address follows another view's in the history. */
let cameFromView = false;

/** Shows the hits for the words in the address. */
async function showHits() {
  const files = home.querySelector("#hits").dataset;
  if (!search) searchStatus.textContent = WORDS.searchLoads;
  search ??= counted("search", import(fileUrl(files.script)).then(({ loadSearch }) => loadSearch(files, views.get(SEARCH), field)));
  try {
    (await search)(parameter("q"));
  } catch {
    search = undefined;
    searchStatus.textContent = WORDS.searchFailed;
  }
}

/** A search is one step in the history, however many letters it has. */
function searchForField() {
  // A lesson from a file has this page now, and must give it back first.
  if (!home.isConnected) return location.assign(withParameter(SEARCH, "q", field.value));
  const address = withParameter(SEARCH, "q", field.value);
  cameFromView ||= routed !== SEARCH;
  try {
    history[routed === SEARCH ? "replaceState" : "pushState"](null, "", address);
  } catch {
    // Safari limits how often a page changes its history.
    location.replace(address);
  }
  delete places[SEARCH];
  onRoute();
}

async function onFieldKey(event) {
  if (event.isComposing) return;
  if (event.key === "Escape" && routed === SEARCH) {
    event.preventDefault();
    if (cameFromView) history.back();
    else location.hash = FRONT;
  } else if (["Enter", "ArrowDown"].includes(event.key)) {
    event.preventDefault();
    if (routed !== SEARCH) searchForField();
    await showHits();
    views.get(SEARCH).querySelector("a")?.focus();
  }
}

function onSlash(event) {
  if (event.key !== "/" || event.ctrlKey || event.metaKey || event.target === field || !home.isConnected) return;
  // The reader may have switched single-key shortcuts off in a lesson.
  if (tryStorage(() => siteStorage().getItem(SETTINGS_KEY))?.includes("letters=off")) return;
  event.preventDefault();
  // A small window shows the field only with the hits.
  if (field.offsetWidth === 0) searchForField();
  field.focus();
  field.select();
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
  // The header has no link for the cases or the summary, which belong to the course.
  const area = [CASES, SUMMARY].some((route) => views.get(route) === view) ? courseView : view;
  for (const link of header.querySelectorAll("nav a")) link.ariaCurrent = (link.hash === COURSE ? courseView : views.get(link.hash)) === area ? "page" : null;
  header.classList.toggle("is-folded", view.querySelector("#playground") !== null);
  header.classList.toggle("is-searching", view === views.get(SEARCH));
  document.title = view === views.get(FRONT) ? siteTitle : `${view.querySelector("h1").textContent} · ${siteTitle}`;
}

let prepared;
let preparedForChallenges;

/** Waits while the playground still loads, because it needs the line first. */
async function playgroundFirst() {
  const isLoading = () => document.querySelector(":root:not(.without-program) #playground:not([data-failed]) [data-still]");
  const latest = Date.now() + PLAYGROUND_FIRST_MS;
  // eslint-disable-next-line no-restricted-globals -- the start of the playground, which it waits for, is counted
  while (isLoading() && Date.now() < latest) await new Promise((next) => { setTimeout(next, 100); });
}

/** Loads the first lesson's program while the reader chooses. */
async function prepareLessons() {
  const loaded = playgroundFirst().then(() => loadAhead());
  // The import fails if the reader has left the page meanwhile.
  const offline = await counted("offline status", import("./offline-status.js")).catch(() => null);
  await offline?.showOfflineStatus(home.querySelector("#offline"), home.querySelector("#save-offline"), loaded);
}

async function onRoute() {
  const isFirstRoute = routed === undefined;
  routed = fragment();
  if (!home.isConnected) return;
  const view = views.get(routed) ?? courseView;
  showView(view);
  explainUnknownAddress(lessonOf(routed)?.id);
  showProgress();
  prepared ??= prepareLessons();
  // A challenge needs the workbench at once, unlike a lesson.
  if (routed === CHALLENGES) preparedForChallenges ??= playgroundFirst().then(() => loadAhead(listed(built.exerciseChunks)));
  const words = routed === SEARCH ? parameter("q") : "";
  // Setting the same words again would end an input method's composition.
  if (field.value !== words) field.value = words;
  if (routed === CASES) filterCases();
  if (routed === SEARCH) {
    // The reader's place is among the hits. Somebody who types keeps the focus.
    const isTyping = document.activeElement === field;
    await showHits();
    if (routed !== SEARCH) return;
    if (isTyping) return scrollTo(0, 0);
  }
  restorePlace(view, isFirstRoute);
}

/** Tells the lesson page the reader's path, so that "Next lesson" follows it. Each line has an id and a title. */
function rememberPath(link) {
  const path = routed?.startsWith("#/path/") ? views.get(routed) : link.closest(".class-plans ol");
  const cards = path?.querySelectorAll(".card-link[data-lesson], .plan-step[data-lesson]") ?? [];
  const lines = [...cards].map((card) => `${card.dataset.lesson} ${card.dataset.title ?? card.querySelector(".card-title").textContent}`);
  tryStorage(() => siteStorage("session").setItem(PATH_KEY, lines.join("\n")));
}

function onClick({ target }) {
  const link = target.closest("a");
  if (!link) return;
  link.closest(":popover-open")?.hidePopover();
  if (link.getAttribute("href") === routed) scrollTo(0, 0);
  rememberPlace(link);
  // An example leads to new hits, and the reader goes on with the first one.
  if (link.hash.startsWith(`${SEARCH}?`)) places[SEARCH] = { top: 0, link: 0 };
  rememberPath(link);
}

// On other pages the search field is a form, which submits to this page as `?q=...`.
const sentWords = new URLSearchParams(location.search).get("q");
if (sentWords !== null) history.replaceState(null, "", location.pathname + withParameter(SEARCH, "q", sentWords));
// The ids serve readers without scripts. An id would make the browser scroll by itself.
for (const view of views.values()) view.removeAttribute("id");
// A theme or Present in the address holds for the lessons too.
for (const link of location.search ? home.querySelectorAll("a[data-lesson]") : []) link.search = location.search;
showView(views.get(fragment()) ?? courseView);
addFilter();
showStudents();

field.addEventListener("input", searchForField);
field.addEventListener("click", () => routed === SEARCH || searchForField());
field.addEventListener("keydown", onFieldKey);
addEventListener("keydown", onSlash);
addEventListener("route", onRoute);
for (const part of [header, home]) part.addEventListener("click", onClick);
addEventListener("scroll", () => rememberPlace(), { passive: true });
addEventListener("pagehide", () => tryStorage(() => siteStorage("session").setItem(PLACES_KEY, JSON.stringify(places))));
// The reader may finish a lesson in another tab, or while the browser keeps this page for Back.
addEventListener("pageshow", showProgress);
addEventListener("storage", showProgress);
