// Puts the reader's exact address into "Report a mistake", and offers the report's text on the page About.
//
// The build writes each link with its page's path. Only a script knows the moment of the run, which is in the fragment.

import { counted } from "./pending.js";

/** GitHub refuses an address of more than about 8,191 bytes. */
const LONGEST_LINK = 8000;

/** The page's address with only those parameters that name a place. The others may hold somebody's work or name. */
function placeOnly() {
  const [, route = "", query] = /^#(\/[^?]*\??)?(.*)/.exec(location.hash) ?? [];
  const kept = query?.split("&").filter((pair) => /^(edition|level|part)=/.test(pair)) ?? [];
  return location.origin + location.pathname + (route || kept.length > 0 ? `#${route}${kept.join("&")}` : "");
}

/** A teacher may be looking at a student's answer, and a link to a problem may carry one. */
const showsHomework = () => Boolean(history.state?.by) || /[?#&](homework|by|program)=/.test(location.search + location.hash);

/** @param {Event} event */
function nameThisMoment({ target }) {
  const link = target instanceof Element && target.closest("a[data-report]");
  if (!(link instanceof HTMLAnchorElement) || text) return;
  const url = new URL(link.href);
  const body = url.searchParams.get("body") ?? "";
  const name = (/** @type {string} */ page) => url.searchParams.set("body", body.replace(/^Page: .*/, () => `Page: ${page}`));
  // `href` may have the password of a site that asks for one.
  name(location.origin + location.pathname + location.search + location.hash);
  if (showsHomework() || url.href.length > LONGEST_LINK) name(placeOnly());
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
