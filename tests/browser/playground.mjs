// Finds and presses the parts of the start page's playground.

import { hurried } from "./lib.mjs";
import { openToday } from "./story.mjs";

export const WINDOW = { viewport: { width: 1280, height: 720 } };

export const playground = (tab) => tab.locator("#playground");
/** A button other than the main one, which may have the same name. */
export const button = (tab, name) => playground(tab).getByRole("button", { name, exact: true }).and(tab.locator(":not(.main-button)"));
export const mainButton = (tab) => playground(tab).locator(".main-button");
export const fix = (tab) => tab.getByRole("switch", { name: "Reject stale writes" });
export const live = (tab) => tab.locator("#playground:not(:has([data-still])) > .play").waitFor();

export async function openLive(open, options, address = "") {
  const tab = await openToday(open, address, options);
  await live(tab);
  return tab;
}

/** Waits until no box changes its size, and the main button takes presses. Playwright scrolls the page when a button moves under its click. */
const settled = (tab) => tab.waitForFunction(() => !document.getAnimations().some((own) => own instanceof CSSTransition));

export async function says(tab, words) {
  await hurried(tab, () => playground(tab).locator(".caption p:visible", { hasText: words }).waitFor());
  await settled(tab);
}

/** Waits for the stop at which the main button has this label. */
export async function offers(tab, label) {
  await hurried(tab, () => playground(tab).locator(".play:not([data-playing]) .main-button", { hasText: label }).waitFor());
  await settled(tab);
}

/** The main button's label at each stop of each first story. */
export const STORIES = {
  Lease: ["Pause client A", "Wake client A", "Reject stale writes", "Let A try again", "Next: ZooKeeper"],
  ZooKeeper: ["Crash a server", "Let B ask", "Let C ask", "Pause client A", "Wake client A", "Reject stale writes", "Let A try again", "Next: Redlock"],
  Redlock: ["Crash a server", "Go on", "Pause A for too long", "Reject stale writes", "Let A try again", "Next: Compare the locks"],
};

/** Presses the main button through a first story, up to the stop whose button begins with `last`. */
export async function playTo(tab, name, last, look = () => {}) {
  for (const label of STORIES[name]) {
    await offers(tab, label);
    await look(label);
    if (label.startsWith(last)) return;
    await mainButton(tab).click();
  }
}

export async function loseMoney(tab) {
  await button(tab, "Pause A").click();
  await says(tab, "Now wake A");
  await button(tab, "Wake A").click();
  await says(tab, "$20 is gone");
}

/** Opens free play, and chooses a scenario from its list. */
export async function chooseScenario(tab, label) {
  await button(tab, "Play freely").click();
  await tab.getByRole("combobox", { name: "Scenario" }).selectOption({ label });
}

export const hasFocus = (target) => target.evaluate((element) => element === document.activeElement);

/** The places of the parts that must not move during a story. */
export const boxes = (tab) => tab.locator("#playground :is(.play-tabs, .stage, .cluster, .main-button)")
  .evaluateAll((all) => all.map((part) => part.getBoundingClientRect().toJSON()));
