// Accessibility checks with axe-core.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { hurried } from "./lib.mjs";
import { atRest } from "./rest.mjs";

const SOURCE = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Rules that axe-core leaves out unless it is asked. */
const MORE_RULES = ["target-size", "label-content-name-mismatch", "css-orientation-lock", "focus-order-semantics"];

/** The reasons that axe-core gives when boxes overlap. It names the overlap of a single character as short text. */
const OVERLAP = ["bgOverlap", "elmPartiallyObscured", "elmPartiallyObscuring", "shortTextContent", "emptyValue"];

/**
 * Where axe-core may leave a contrast undecided, and why. A violation always fails.
 * Undecided text outside a picture must still have enough contrast with the background of its own box.
 */
const UNDECIDED = [
  {
    where: "svg *",
    why: "It cannot see what lies behind a picture's words. A native test checks the palette.",
  },
  {
    where: ".stage *, .timeline-slider *, .frame-picture p, .frame-picture a, .debate > .quiet, .site .ends, .site .ends *",
    why: "These words lie over a drawing, or over the part of it that its frame cuts off.",
  },
  {
    where: "dialog *, :popover-open *",
    why: "It does not know that the top layer lies above the page.",
  },
  {
    where: ".panel-body *, .panel-steps *, .tool-scroll *, .lesson > .note *, .beside-editor *, .variables *",
    keys: OVERLAP,
    why: "A box that scrolls cuts its words at its edge.",
  },
  {
    where: ".narration + .panel-foot *",
    keys: OVERLAP,
    why: "It counts the hidden part of a picture that is scrolled sideways beside the panel.",
  },
  {
    where: ".handout code, .machine samp, .caption *",
    keys: OVERLAP,
    why: "An inline box in tight lines overlaps its neighbours.",
  },
  {
    where: ".two-pages .side *, #hand-out .asked *",
    keys: [...OVERLAP, "imgNode"],
    why: "It counts the parts of a picture that its frame cuts off.",
  },
  {
    where: ".figure-handle *, .figure-row .outcome-band *",
    why: "It takes the needle behind these words for their background.",
  },
  {
    where: ".changed, .tick",
    keys: ["nonBmp"],
    why: "It does not measure a symbol.",
  },
];

/** Loads axe-core into the tab's document, once. Later checks then reuse its compiled code. */
export async function loadAxe(tab) {
  if (await tab.evaluate(() => "axe" in globalThis)) return;
  // The page's content security policy forbids a script tag, and stays in force. `tab.evaluate` takes twice as long.
  const session = await tab.context().newCDPSession(tab);
  const { exceptionDetails } = await session.send("Runtime.evaluate", { expression: SOURCE });
  assert.equal(exceptionDetails, undefined);
}

/** Waits until the page stands still. Otherwise axe-core reports elements that the page has since replaced, or colours that are fading. */
async function standsStill(tab) {
  await hurried(tab, () => tab.locator("[data-playing]:visible").waitFor({ state: "hidden" }));
  await atRest(tab);
  await tab.evaluate(() => document.getAnimations().filter((motion) => motion instanceof CSSTransition).forEach((motion) => motion.finish()));
}

/** Every rule still runs on every element. These options only skip describing the passes and computing selectors. */
const SHORT_REPORT = { resultTypes: ["violations", "incomplete"], selectors: false, elementRef: true };

/** Runs in the page. Returns one line for each element that fails a rule. */
async function findings([within, options, exemptions]) {
  const { axe } = globalThis;
  // The scroll shadow is a gradient, and axe-core measures no text on a gradient.
  // It takes a tool that is scrolled half under a sticky bar for a small one, and cannot measure words that lie there.
  // Any page may be scrolled like that, because Playwright scrolls when it has to try a click again.
  // It knows that the stage cuts off the rest of a run only if the stage can scroll.
  // It takes the content of a section that is not laid out yet for an overlap.
  // The editor's field is transparent, because the lines behind it show its text.
  const plain = new CSSStyleSheet();
  plain.replaceSync(`.panel-body, .panel-steps, .problem-programs, .beside-editor, .problem-words { background-image: none !important; }
    .top, .tool-foot, .history { position: static !important; }
    .editor textarea { color: inherit !important; }
    .stage-scroll > .picture { margin-block-end: 100vh; } .home section { content-visibility: visible !important; }`);
  document.adoptedStyleSheets.push(plain);
  const { violations, incomplete } = await axe.run(within ?? document, options).finally(() => document.adoptedStyleSheets.pop());

  const { Color, flattenColors, getContrast } = axe.commons.color;
  const colour = (element, property) => new Color().parseString(getComputedStyle(element)[property]);
  const ground = (element) => (element ? flattenColors(colour(element, "backgroundColor"), ground(element.parentElement)) : new Color(255, 255, 255));
  const ink = (element) => colour(element.closest(".editor textarea")?.parentElement ?? element, "color");
  const readable = (element) => element instanceof SVGElement || getContrast(ground(element), ink(element)) >= 4.5;

  const each = (results) => results.flatMap(({ id, nodes }) => nodes.map(({ element, html, any, all, none }) =>
    ({ id, element, html, checks: [...any, ...all, ...none] })));
  const exempt = ({ id, element, checks }) => id === "color-contrast" && readable(element) && exemptions.some(({ where, keys }) =>
    element.matches(where) && (!keys || checks.some(({ data }) => keys.includes(data?.messageKey))));
  // Fifty dots in a row cannot each be as large as a button, and a message may pass over a wire's scissors. A menu offers the same presses.
  // A row's button has to lie on its row, and at a stop two rows may stand closer than their buttons are high.
  const isDot = ({ id, element }) => id === "target-size" && element.matches(".client-dot > button, .scissors, [data-row]");
  // It cannot tell whether a single letter is a word or an icon.
  const isLetter = ({ id, element }) => id === "label-content-name-mismatch" && element.matches(".node-title")
    && element.ariaLabel.endsWith(` ${element.textContent.trim()}`);
  // The edge of a scrolling text may cut through a link, so a covered target is measured again once it is in sight.
  const isLargeInSight = async ({ id, element, checks }) => {
    if (id !== "target-size" || !checks.some(({ data }) => data?.messageKey === "partiallyObscured")) return false;
    const boxes = (box) => (box ? [[box, box.scrollLeft, box.scrollTop], ...boxes(box.parentElement)] : []);
    const before = boxes(element);
    element.scrollIntoView({ block: "center", behavior: "instant" });
    const { passes } = await axe.run(element, { runOnly: [id], elementRef: true });
    for (const [box, left, top] of before) box.scrollTo({ left, top, behavior: "instant" });
    return passes.some(({ nodes }) => nodes.some((node) => node.element === element));
  };
  const violated = [];
  for (const one of each(violations)) if (!(await isLargeInSight(one))) violated.push(one);
  const line = (kind) => ({ id, html, checks }) => `${id} ${kind}: ${html.slice(0, 200)} ${checks.map(({ message }) => message).join(". ")}`;
  return [...violated.map(line("violated")), ...each(incomplete).filter((one) => !exempt(one) && !isDot(one) && !isLetter(one)).map(line("undecided"))];
}

/** Fails on any finding of axe-core. The selector `within` limits the check. Other options go to axe-core. */
export async function accessible(tab, { within, ...options } = {}) {
  await loadAxe(tab);
  await standsStill(tab);
  const rules = { ...Object.fromEntries(MORE_RULES.map((rule) => [rule, { enabled: true }])), ...options.rules };
  const found = await tab.evaluate(findings, [within, { ...SHORT_REPORT, ...options, rules }, UNDECIDED]);
  assert.ok(found.length === 0, [`axe-core at ${tab.url()}`, ...found].join("\n"));
}
