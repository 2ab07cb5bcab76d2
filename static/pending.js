// Lists the work that the page has begun and not finished. The page is at rest while `globalThis.pendingWork` is empty,
// and the browser tests wait for that. `src/web/browser/pending.rs` adds the program's work.
//
// These are left out, because nobody should have to sit through them:
// - playback, animations and the interview's clock;
// - timers of more than a second, such as those that hide a notice, pace announcements or warn of a stalled download;
// - saving the site for offline use, which the service worker does.

/** @typedef {{ what: string, delayMs: number }} Work */

const LONGEST_MS = 1000;

/** `figure.js` may have made the list first. */
const pending = /** @type {{ pendingWork?: Set<Work> }} */ (globalThis).pendingWork ??= new Set();

/**
 * Notes work until it is passed to `end`.
 * @param {string} what Its name in the message of a test that has waited in vain.
 * @param {number} delayMs The delay, if it is a timer.
 */
export function begin(what, delayMs = 0) {
  const work = { what, delayMs };
  if (delayMs <= LONGEST_MS) pending.add(work);
  return work;
}

export const end = (/** @type {Work} */ work) => pending.delete(work);

/**
 * Notes a download or another task until it settles.
 * @template T
 * @param {string} what
 * @param {Promise<T>} task
 */
export function counted(what, task) {
  const work = begin(what);
  return task.finally(() => end(work));
}

/**
 * Acts after a delay. Returns the function that cancels this.
 * @param {string} what
 * @param {number} delayMs
 * @param {() => unknown} act
 */
export function after(what, delayMs, act) {
  const work = begin(what, delayMs);
  const timer = setTimeout(() => {
    end(work);
    act();
  }, delayMs);
  return () => {
    end(work);
    clearTimeout(timer);
  };
}

/**
 * Acts once the page has loaded and is at rest.
 * @param {() => unknown} act
 */
export function whenAtRest(act) {
  after("rest", LONGEST_MS + 1, () => (pending.size > 0 || document.readyState !== "complete" ? whenAtRest(act) : act()));
}
