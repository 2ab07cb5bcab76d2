// Waits until the page is at rest. `static/pending.js` lists the work that it has pending, each with a name.
//
// Most delays of the page only bundle quick input, such as those before it writes its address or saves work.
// Sitting them out after each input would take too long, so there are several waits:
//
//     drawn     tasks, downloads, workers and timers without delay. The harness calls it after each input.
//     painted   the same, and the next frames, in which the page adapts to its new layout
//     address   the same as `drawn`, and the delayed write of the address. The harness calls it before a reload.
//     atRest    all of these, all other short timers, and what the page loads ahead for a later visit

import { eventually } from "./engines/poll.mjs";

/** The focus waits on a timer for a tool that is still loading. */
export const INPUT_TIMERS = ["focus"];
export const ADDRESS_TIMERS = [...INPUT_TIMERS, "address"];

/**
 * Runs in the page. Finishes its rendering, and returns the names of its pending work.
 * @param {object} scope
 * @param {string[]} [scope.timers] Narrows the list to the result of input, and to these timers with a delay.
 * @param {string[]} [scope.ignored] Work that does not count.
 */
export function listPending({ timers, ignored = [] }) {
  // A program that has crashed finishes nothing.
  if (document.querySelector("dialog.panic")) return [];
  // The page's scripts may not have run yet.
  if (document.readyState !== "complete") return ["document"];
  dispatchEvent(new Event("flush"));
  const isInScope = ({ what, delayMs }) => !timers || (delayMs === 0 ? what !== "loading ahead" : timers.includes(what));
  const counts = (work) => isInScope(work) && !ignored.includes(work.what);
  return [...globalThis.pendingWork ?? []].filter(counts).map(({ what }) => what);
}

/** Fails if anything is pending. */
export function assertNone(pending) {
  if (pending.length > 0) throw new Error(`The page does not come to rest. Pending: ${[...new Set(pending)].join(", ")}`);
}

/** Runs in the page before its scripts. Tests count and hold back the page's frames, which must leave out the harness's own. */
export function keepOwnFrames() {
  globalThis.harnessFrame = requestAnimationFrame.bind(globalThis);
}

/** Runs in the page. Returns what is still pending after a while, so that Node keeps the time. */
async function watch(list, frames) {
  const POLL_MS = 10;
  async function calm() {
    let pending = list();
    for (let turn = 0; turn < 100; turn += 1) {
      const wasCalm = pending.length === 0;
      // Events such as `hashchange` come in a later task, and may start more work. So it takes two calm looks.
      await new Promise((next) => { setTimeout(next, turn < 4 ? 0 : POLL_MS); });
      pending = list();
      if (wasCalm && pending.length === 0) break;
    }
    return pending;
  }
  const pending = await calm();
  if (pending.length > 0 || frames === 0) return pending;
  for (let frame = 0; frame < frames; frame += 1) await new Promise(globalThis.harnessFrame ?? requestAnimationFrame);
  return calm();
}

/** The names of the work that no wait of a tab includes. */
const ignoredIn = new WeakMap();

/**
 * From now on, no wait of this tab includes work with these names. Without names, they include everything again.
 * This is for a test that holds a download back, or looks at a search while it runs.
 */
export const ignorePending = (tab, ...names) => ignoredIn.set(tab, names);

/** `view` is a tab, or one of its frames. */
function waitFor(view, { timers, frames = 0 }) {
  const tab = view.page?.() ?? view;
  const scope = JSON.stringify({ timers, ignored: ignoredIn.get(tab) });
  // Input may lead to another document, in which the next attempt then waits.
  return eventually(async () => {
    if (tab.isClosed() || view.isDetached?.()) return;
    assertNone(await view.evaluate(`(${watch})(() => (${listPending})(${scope}), ${frames})`));
  });
}

/** Waits until the page has done what the last input began, and has rendered the result. */
export const drawn = (view) => waitFor(view, { timers: INPUT_TIMERS });

/** Also waits for two frames: one in which the page measures itself, and one in which it shows the result. */
export const painted = (view) => waitFor(view, { timers: INPUT_TIMERS, frames: 2 });

/** Waits until nothing is pending. Playback and long timers may go on. */
export const atRest = (view) => waitFor(view, { frames: 2 });

/** The tab's URL, once it shows the last input. */
export async function address(tab) {
  await waitFor(tab, { timers: ADDRESS_TIMERS });
  // Playwright's own copy may lag behind.
  return tab.evaluate(() => location.href);
}

/** How many frames the page requests while the browser draws twenty. An animation requests one in each. */
export async function framesRequested(tab) {
  await painted(tab);
  return tab.evaluate(async () => {
    const request = requestAnimationFrame;
    let count = 0;
    globalThis.requestAnimationFrame = (draw) => {
      count += 1;
      return request(draw);
    };
    for (let frame = 0; frame < 20; frame += 1) await new Promise(globalThis.harnessFrame);
    globalThis.requestAnimationFrame = request;
    return count;
  });
}

// ---- Input ---------------------------------------------------------------------------------------------------------

/** The tabs whose input methods wait. A tab without scripts needs no wait. */
const waitingTabs = new WeakSet();
let locatorsWait = false;

function waitAfter(owner, names, wait, tabOf) {
  for (const name of names) {
    const act = owner[name];
    owner[name] = async function (...args) {
      const [result, tab] = [await act.apply(this, args), tabOf(this)];
      if (waitingTabs.has(tab) && tab.url() !== "about:blank") await wait(tab);
      return result;
    };
  }
}

/** Makes a tab wait after each input, and before a reload. Only `down` and `up` of a key return at once. */
export function waitAroundInput(tab) {
  waitingTabs.add(tab);
  waitAfter(tab.keyboard, ["press", "type"], drawn, () => tab);
  waitAfter(tab.mouse, ["click", "down", "up"], drawn, () => tab);
  waitAfter(tab.touchscreen, ["tap"], drawn, () => tab);
  // The page follows a drag, and a new size, in its next frame.
  waitAfter(tab.mouse, ["move"], painted, () => tab);
  waitAfter(tab, ["setViewportSize"], painted, () => tab);
  // The page itself must save its work as it goes, so a reload does not wait for that.
  const reload = tab.reload.bind(tab);
  tab.reload = (options) => address(tab).then(() => reload(options));
  if (locatorsWait) return;
  locatorsWait = true;
  const inputs = [
    "check", "clear", "click", "dblclick", "dispatchEvent", "fill", "hover", "press", "pressSequentially", "selectOption", "setInputFiles", "tap", "uncheck",
  ];
  waitAfter(Object.getPrototypeOf(tab.locator("body")), inputs, drawn, (locator) => locator.page());
}
