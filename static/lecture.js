// An article's figure in a lecture: on the whole screen, moved with a clicker, or as a picture for a slide.
//
// `figure.js` loads this on the first press. `style/article/lecture.css` has the look.

import { counted } from "./pending.js";
import { fillScreen, followStageButtons, present } from "./stage.js";

/**
 * @typedef {import("./figure.js").Figure} Figure
 * @typedef {{ design: number, index: number }} Place A design, and a value of the control.
 */

/** The keys that clickers send. The arrow keys keep moving the handle by one value. */
const CLICKS = new Map([["PageDown", 1], [" ", 1], ["PageUp", -1]]);

/** @type {Figure | undefined} */
let presented;

/**
 * Where a clicker stops: in the middle of each range of values that share a sentence, design by design.
 * @param {Figure} figure
 * @returns {(Place & { last: number })[]}
 */
function stopsOf(figure) {
  return figure.data.designs.flatMap((frames, design) => {
    const starts = [...frames.keys()].filter((index) => frames[index].says !== frames[index - 1]?.says);
    return starts.map((first, place) => {
      const last = (starts[place + 1] ?? frames.length) - 1;
      return { design, index: Math.ceil((first + last) / 2), last };
    });
  });
}

/** @param {KeyboardEvent} event */
function click(event) {
  const way = CLICKS.get(event.key);
  if (!way || !presented || !document.documentElement.classList.contains("presenting")) return;
  if (event.key === " " && event.target instanceof HTMLButtonElement) return;
  event.preventDefault();
  const [stops, { design, index }] = [stopsOf(presented), presented];
  const next = stops[stops.findIndex((stop) => stop.design === design && stop.last >= index) + way];
  if (next) presented.choose(next.index, next.design);
}

/** The style sheet lays a presented figure out at one size. This enlarges it to fit the window. */
function fitWindow() {
  if (!presented) return;
  const { offsetWidth, offsetHeight, style } = presented.root;
  style.setProperty("--zoom", String(Math.min(innerWidth / offsetWidth, innerHeight / offsetHeight)));
}

/** @param {Figure} figure */
export function presentFigure(figure) {
  if (presented) presented.root.removeAttribute("data-stage");
  else listen();
  presented = figure;
  // The figure leaves the text while it is presented, and the text must not move up meanwhile.
  const section = /** @type {HTMLElement} */ (figure.root.parentElement);
  section.style.setProperty("--own-height", `${section.offsetHeight}px`);
  figure.root.toggleAttribute("data-stage", true);
  present(true);
  fitWindow();
  fillScreen(true);
  figure.slider.focus({ preventScroll: true });
}

function listen() {
  followStageButtons();
  addEventListener("keydown", click);
  addEventListener("resize", fitWindow);
}

/**
 * Replaces the shapes that the style sheet adds, such as the needle, with elements. A script can measure only those.
 * @param {HTMLElement} slide
 */
function replacePseudoElements(slide) {
  const standIns = [...slide.querySelectorAll(":not(svg *)")].flatMap((parent) => ["::before", "::after"].flatMap((side) => {
    const style = getComputedStyle(parent, side);
    if (style.content !== '""') return [];
    const standIn = document.createElement("span");
    for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
    return [{ parent, side, standIn }];
  }));
  for (const { parent, side, standIn } of standIns) parent[side === "::before" ? "prepend" : "append"](standIn);
  slide.classList.add("has-stand-ins");
}

/**
 * Offers the figure as a PNG file, laid out for a slide whatever the size of the window.
 * @param {Figure} figure
 */
export async function downloadFigure({ root, fragment }) {
  const { savePicture } = await counted("picture", import("./picture.js"));
  const slide = /** @type {HTMLElement} */ (root.cloneNode(true));
  for (const part of slide.querySelectorAll("script, .figure-actions")) part.remove();
  // A second radio button of the same name would take the reader's choice away.
  for (const input of slide.querySelectorAll("input")) input.removeAttribute("name");
  slide.classList.add("is-slide");
  slide.inert = true;
  root.closest("main")?.append(slide);
  replacePseudoElements(slide);
  await savePicture(`${fragment.slice(1).replace("&design", "").replaceAll("=", "-")}.png`, slide).finally(() => slide.remove());
}
