// Accessibility checks with axe-core.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";

const SOURCE = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Rules that axe-core leaves out unless it is asked. */
const MORE_RULES = ["target-size", "label-content-name-mismatch", "css-orientation-lock", "focus-order-semantics"];

/** Accepted findings that axe-core cannot decide, each with its reason. Any other finding fails. */
const UNDECIDED = [
  {
    rule: "target-size",
    where: ".tabs *",
    key: "partiallyObscured",
    why: "What lies below the bar that sticks to the bottom of a phone scrolls into view.",
  },
  {
    rule: "color-contrast",
    where: "svg *, .lane",
    why: "It cannot see what lies behind a picture's words; the palette's contrasts are a native test.",
  },
  {
    rule: "color-contrast",
    where: ".unit, .grip-hint",
    why: "A unit of one letter, and a hint that lies over the picture where nothing else stands.",
  },
  {
    rule: "color-contrast",
    where: "dialog *",
    why: "It does not know that a modal dialog lies above everything, and takes the page for what covers it.",
  },
  {
    rule: "color-contrast",
    where: ".words *, .side *, .tabpanel *",
    key: "elmPartiallyObscured",
    why: "A box that scrolls cuts its words at its edge.",
  },
  {
    rule: "color-contrast",
    where: ".words *, .side *, .tabpanel *, .tablist *, #transport *",
    key: "elmPartiallyObscuring",
    why: "The same, seen from the other side; and the bar that sticks to the bottom of a phone.",
  },
  {
    rule: "color-contrast",
    where: ".tabpanel input",
    key: "emptyValue",
    why: "An empty field that lies under the same bar; it scrolls into view.",
  },
  {
    rule: "color-contrast",
    where: ".frame-picture a",
    why: "What the edge of a picture cuts off counts as lying behind the words below it.",
  },
  {
    rule: "color-contrast",
    where: ".handout code",
    why: "Code in a line of text that breaks into two boxes; its colours are those of the text around it.",
  },
  {
    rule: "color-contrast",
    where: ".changed",
    key: "nonBmp",
    why: "A sign, in the colour of the words around it; the word for it stands beside it.",
  },
  {
    rule: "color-contrast",
    where: ".tabs *, .stage-scroll *",
    key: "bgOverlap",
    why: "What lies below the bar that sticks to the bottom of a phone scrolls into view.",
  },
  {
    rule: "color-contrast",
    where: ".site .ends, .site .ends *",
    key: "bgOverlap",
    why: "A frame of a film strip shows a piece of its picture, and axe takes the rest for a thing that lies over what follows.",
  },
  {
    rule: "color-contrast",
    where: ".knows th, .knows th *",
    key: "bgOverlap",
    why: "A heading beside several rows of a table lies over all of them, and they have the page's own ground.",
  },
  {
    rule: "color-contrast",
    where: ".knows td",
    key: "shortTextContent",
    why: "Below the edge of a box that scrolls it sees no ground, and then says of a single digit that it is short; its colours are those of the longer words beside it.",
  },
  {
    rule: "color-contrast",
    where: ".machine samp",
    key: "bgOverlap",
    why: "What a terminal prints in several lines is one inline box that the next line lies over, on the same ground.",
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

/** Waits until the DOM stops changing. Otherwise axe-core reports elements that the page has since replaced. */
const atRest = (tab) => tab.evaluate(() => new Promise((resolve) => {
  const done = () => { observer.disconnect(); resolve(); };
  let timer = setTimeout(done, 100);
  const observer = new MutationObserver(() => { clearTimeout(timer); timer = setTimeout(done, 100); });
  observer.observe(document.body, { subtree: true, childList: true, attributes: true });
  setTimeout(done, 3000);
}));

/** Every rule still runs on every element. These options only skip describing the passes and computing selectors. */
const SHORT_REPORT = { resultTypes: ["violations", "incomplete"], selectors: false, elementRef: true };

/** Fails on any finding of axe-core, and lists its elements. */
export async function accessible(tab, options = {}) {
  await loadAxe(tab);
  await atRest(tab);
  const rules = Object.fromEntries(MORE_RULES.map((rule) => [rule, { enabled: true }]));
  const found = await tab.evaluate(async ([axeOptions, allowed]) => {
    const result = await globalThis.axe.run(document, axeOptions);
    const keys = (node) => [...node.any, ...node.all, ...node.none].map(({ data }) => data?.messageKey ?? "");
    const told = ({ id, help, nodes }) => ({ id, help, nodes: nodes.map((node) => [node.html.slice(0, 200), ...(node.any ? keys(node) : [])].join(" ")) });
    const open = ({ id, nodes }) => nodes.filter((node) => !allowed.some(({ rule, where, key }) =>
      rule === id && node.element?.matches(where) && (!key || keys(node).includes(key))));
    const all = [...result.violations, ...result.incomplete];
    const left = all.map((finding) => ({ ...finding, nodes: open(finding) }));
    return left.filter(({ nodes }) => nodes.length > 0).map(told);
  }, [{ ...SHORT_REPORT, ...options, rules: { ...rules, ...options.rules } }, UNDECIDED]);
  assert.deepEqual(found, []);
}
