// Puts the reader's exact address into "Report a mistake", and offers the report's text on the page About.
//
// The build writes each link with its page's path. Only a script knows the moment of the run, which is in the fragment.

import { counted } from "./pending.js";

/** @param {Event} event */
function nameThisMoment({ target }) {
  const link = target instanceof Element && target.closest("a[data-report]");
  if (!(link instanceof HTMLAnchorElement) || text) return;
  const url = new URL(link.href);
  url.searchParams.set("body", (url.searchParams.get("body") ?? "").replace(/^Page: .*/, () => `Page: ${location.href}`));
  link.href = url.href;
}

/**
 * @param {HTMLTextAreaElement} field
 * @param {HTMLElement} button
 */
async function copy(field, button) {
  field.select();
  try {
    await counted("copy", navigator.clipboard.writeText(field.value));
    button.textContent = "Copied";
  } catch {
    // Plain HTTP has no clipboard. The text is selected, so the reader can copy it by hand.
    field.focus();
  }
}

const [text, button] = ["textarea", "button"].map((part) => document.querySelector(`.report-text ${part}`));
if (text instanceof HTMLTextAreaElement && button instanceof HTMLElement) {
  text.value = new URLSearchParams(location.search).get("body") ?? text.value;
  button.addEventListener("click", () => copy(text, button));
}
// The link can also be opened in a new tab, or copied, without a click.
for (const name of ["pointerdown", "focusin", "click"]) addEventListener(name, nameThisMoment, true);
