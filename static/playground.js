// @ts-nocheck
// Stands in for the program in the start page's playground, and tells the program of a clicker's keys and whether it is in sight.
//
// A press on the still picture shows at once. It waits in an attribute of the host, where
// `src/web/view/playground.rs` reads it: `data-tab`, `data-switched`, `data-free` or `data-acts`.

/** Time runs while at least this share of the playground is in sight. */
const IN_SIGHT = 0.3;
const CLICKER = { PageDown: "forward", ArrowRight: "forward", " ": "forward", PageUp: "back", ArrowLeft: "back" };

const host = document.getElementById("playground");
const still = host.querySelector("[data-still]");
const all = (selector) => [...still.querySelectorAll(selector)];

function chooseTab(tab) {
  // A tab starts afresh, as it does in the program.
  for (const button of all("[data-tab]")) button.ariaPressed = button === tab;
  for (const button of all("[data-noted]")) button.removeAttribute("data-noted");
  still.querySelector("[role=switch]").ariaChecked = false;
  still.classList.toggle("play-loading", tab.dataset.tab !== "0");
  host.dataset.tab = tab.dataset.tab;
}

function notePress({ target }) {
  const button = target.closest("[data-press], [data-act]");
  if (!button || button.dataset.press === "course") return;
  const { press } = button.dataset;
  if (press === "reload") location.reload();
  else if (press === "tab") chooseTab(button);
  else if (press === "switch") button.ariaChecked = button.ariaChecked !== "true";
  else button.toggleAttribute("data-noted", true);
  host.toggleAttribute("data-switched", all("[role=switch][aria-checked=true]").length > 0);
  host.toggleAttribute("data-free", all("[data-noted][data-press=free]").length > 0);
  // The main button and a card can ask for the same.
  host.dataset.acts = [...new Set(all("[data-noted][data-act]").map((noted) => noted.dataset.act))].join("\n");
  still.dataset.still = "pressed";
}

/** Removes the still once the program has drawn beside it. The focus moves to the same button there. */
function giveWay(_, observer) {
  const live = host.querySelector(".play:not([data-still])");
  if (!live) return;
  observer.disconnect();
  const { stop, press, tab } = still.contains(document.activeElement) ? document.activeElement.dataset : {};
  const same = (stop && `[data-stop="${stop}"]`) ?? (tab && `[data-tab="${tab}"]`) ?? `[data-press="${press}"]`;
  const unique = ["h1", ".main-button"].find((selector) => still.querySelector(selector) === document.activeElement);
  still.remove();
  live.querySelector(unique ?? same)?.focus({ preventScroll: true });
  // A stalled download has arrived after all.
  document.documentElement.classList.remove("without-program");
}

function reportSight(entries) {
  const isAlone = document.documentElement.classList.contains("stage-alone");
  host.toggleAttribute("data-unseen", entries.at(-1).intersectionRatio < IN_SIGHT && !isAlone);
  host.dispatchEvent(new Event("sight"));
}

/** Whether time has stopped a moment ago, so that a key was meant to skip. The style sheet keeps pointers off meanwhile. */
function isLateSkip() {
  const main = host.querySelector("#main:not([aria-disabled])");
  return main !== null && getComputedStyle(main).pointerEvents === "none";
}

function ignoreLateSkip(event) {
  if (event.target.id === "main" && [" ", "Enter"].includes(event.key) && isLateSkip()) event.preventDefault();
}

/** A clicker sends page keys or arrows. A control that has its own use for a key keeps it. */
function reportClicker(event) {
  const { key, target } = event;
  const isTaken = key === " " ? target.closest("button, select, input") : key.startsWith("Arrow") && target.closest("select, input");
  const isPlain = !(event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey);
  if (!CLICKER[key] || isTaken || target.closest("dialog") || !isPlain || !document.documentElement.classList.contains("stage-alone")) return;
  event.preventDefault();
  if (CLICKER[key] === "back" || !isLateSkip()) host.dispatchEvent(new Event(CLICKER[key]));
}

function leadToCourse({ target }) {
  if (!target.closest("[data-press=course]")) return;
  const heading = document.querySelector(".course-title");
  heading.scrollIntoView();
  heading.focus({ preventScroll: true });
}

host.addEventListener("click", leadToCourse);
// Enter presses a button as it goes down, and Space as it comes up.
host.addEventListener("keydown", ignoreLateSkip);
host.addEventListener("keyup", ignoreLateSkip);
addEventListener("keydown", reportClicker);
still.addEventListener("click", notePress);
new MutationObserver(giveWay).observe(host, { childList: true });
new IntersectionObserver(reportSight, { threshold: IN_SIGHT }).observe(host);
