// Stands in for the program in the start page's playground, and tells the program of a clicker's keys and whether it is in sight.
//
// The build has drawn each stop of the first story as a still, and a press turns to the next one. The host's attributes
// `data-presses` and `data-tab` tell `src/web/view/playground.rs` where to carry on.

/** Time runs while at least this share of the playground is in sight. */
const IN_SIGHT = 0.3;
/** @type {Record<string, string | undefined>} */
const CLICKER = { PageDown: "forward", ArrowRight: "forward", " ": "forward", PageUp: "back", ArrowLeft: "back" };
/** The regions whose content differs between stills. The caption's own element stays, so that a screen reader announces it. */
const CHANGING = [".caption-words", ".panel-options", ".panel-steps", ".stage"];
const BELOW_PICTURES = "[data-press=free], [data-press=story], [data-press=again], [data-press=client], [data-press=same-pause]";

/**
 * An element that the build always writes.
 * @param {ParentNode} parent
 * @param {string} selector
 */
const partOf = (parent, selector) => /** @type {HTMLElement} */ (parent.querySelector(selector));

const host = partOf(document, "#playground");
const still = partOf(host, "[data-still]");
const laterStills = [...host.querySelectorAll("template")];
let presses = 0;

function turnStill() {
  const next = /** @type {DocumentFragment} */ (laterStills[presses].content.cloneNode(true));
  presses += 1;
  host.dataset.presses = String(presses);
  const hadFocus = still.contains(document.activeElement);
  for (const region of CHANGING) partOf(still, region).replaceChildren(...partOf(next, region).childNodes);
  const main = partOf(next, ".main-button");
  partOf(still, ".main-button").replaceWith(main);
  if (hadFocus) main.focus({ preventScroll: true });
}

/** Only the first tab has stills, so any other one waits for the program. */
function chooseTab(/** @type {string} */ tab) {
  for (const button of still.querySelectorAll(".play-tabs button")) button.ariaPressed = String(button.getAttribute("data-tab") === tab);
  still.classList.toggle("play-loading", tab !== "0");
  host.dataset.tab = tab;
  host.dataset.presses = String(tab === "0" ? presses : 0);
}

function pressStill(/** @type {MouseEvent} */ { target, detail }) {
  const button = target instanceof Element ? target.closest("[data-press], [data-act]") : null;
  // The second click of a double click would skip a stop unread.
  if (!(button instanceof HTMLElement) || detail === 2) return;
  const { press, act, tab } = button.dataset;
  if (press === "reload") location.reload();
  else if (tab) chooseTab(tab);
  else if (press === "main" || act) turnStill();
}

/**
 * Removes the stills once the program has drawn beside them. The focus moves to the same button there.
 * @type {MutationCallback}
 */
function giveWay(_, observer) {
  const live = host.querySelector(".play:not([data-still])");
  if (!live) return;
  observer.disconnect();
  const focused = document.activeElement;
  const { stop, press, tab } = focused instanceof HTMLElement && still.contains(focused) ? focused.dataset : /** @type {DOMStringMap} */ ({});
  const same = (stop && `[data-stop="${stop}"]`) ?? (tab && `[data-tab="${tab}"]`) ?? `[data-press="${press}"]`;
  const unique = ["h1", ".main-button", ".play-lead a"].find((selector) => still.querySelector(selector) === focused);
  for (const part of [still, ...laterStills]) part.remove();
  const heir = live.querySelector(unique ?? same);
  if (heir instanceof HTMLElement) heir.focus({ preventScroll: true });
  // A stalled download has arrived after all.
  document.documentElement.classList.remove("without-program");
}

function reportSight(/** @type {IntersectionObserverEntry[]} */ entries) {
  const isAlone = document.documentElement.classList.contains("stage-alone");
  host.toggleAttribute("data-unseen", entries[entries.length - 1].intersectionRatio < IN_SIGHT && !isAlone);
  host.dispatchEvent(new Event("sight"));
}

/** Whether time has stopped a moment ago, so that a key was meant to skip. The style sheet keeps pointers off meanwhile. */
function isLateSkip() {
  const main = host.querySelector("#main:not([aria-disabled])");
  return main !== null && getComputedStyle(main).pointerEvents === "none";
}

function ignoreLateSkip(/** @type {KeyboardEvent} */ event) {
  const isOnMain = event.target instanceof Element && event.target.id === "main";
  if (isOnMain && [" ", "Enter"].includes(event.key) && isLateSkip()) event.preventDefault();
}

/** A clicker sends page keys or arrows. A control that has its own use for a key keeps it. */
function reportClicker(/** @type {KeyboardEvent} */ event) {
  const { key, target } = event;
  const direction = CLICKER[key];
  if (!direction || !(target instanceof Element)) return;
  const isTaken = key === " " ? target.closest("button, select, input") : key.startsWith("Arrow") && target.closest("select, input");
  const isPlain = !(event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey);
  if (isTaken || target.closest("dialog") || !isPlain || !document.documentElement.classList.contains("stage-alone")) return;
  event.preventDefault();
  if (still.isConnected && direction === "forward" && laterStills[presses]) turnStill();
  else if (direction === "back" || !isLateSkip()) host.dispatchEvent(new Event(direction));
}

function leadToCourse(/** @type {MouseEvent} */ { target }) {
  if (!(target instanceof Element && target.closest("[data-press=course]"))) return;
  const heading = partOf(document, ".course-title");
  heading.scrollIntoView();
  heading.focus({ preventScroll: true });
}

/** A phone has these buttons below its first screen, but their result is in the pictures. */
function showResult(/** @type {MouseEvent} */ event) {
  // The program may have replaced the pressed label already, so the target no longer leads to its button.
  const isBelow = event.composedPath().some((part) => part instanceof Element && part.matches(BELOW_PICTURES));
  if (isBelow && partOf(host, ".stage").getBoundingClientRect().top < 0) scrollTo(0, 0);
}

host.addEventListener("click", leadToCourse);
host.addEventListener("click", showResult);
// Enter presses a button as it goes down, and Space as it comes up.
host.addEventListener("keydown", ignoreLateSkip);
host.addEventListener("keyup", ignoreLateSkip);
addEventListener("keydown", reportClicker);
still.addEventListener("click", pressStill);
new MutationObserver(giveWay).observe(host, { childList: true });
new IntersectionObserver(reportSight, { threshold: IN_SIGHT }).observe(host);
