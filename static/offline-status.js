// The line at the foot of the start page: whether the site is saved for offline use, and the button that saves it.

import { canSave, saveAfterFirstUse, savesData, startWorker } from "./offline.js";
import { ROOT } from "./site.js";

const WORDS = { saving: "Saving for offline use…", saved: "Ready offline", failed: "Not saved for offline use" };

const release = document.querySelector("meta[name=lockscope-build]")?.getAttribute("content") ?? "";

/**
 * Resolves once a worker has one of these states, or has been replaced.
 * @param {ServiceWorker} worker
 * @param {ServiceWorkerState[]} states
 */
async function reaches(worker, ...states) {
  while (![...states, "redundant"].includes(worker.state)) {
    await new Promise((changed) => { worker.addEventListener("statechange", changed, { once: true }); });
  }
}

/**
 * Whether the newest worker serves the release of this page. A worker that is being replaced may never answer.
 * @param {ServiceWorkerRegistration} registration
 * @param {string} question `static/service-worker.js` lists the questions.
 */
async function hasSaved(registration, question) {
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  if (!worker) return false;
  await reaches(worker, "installed", "activating", "activated");
  const answer = new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.postMessage(question, [port2]);
  });
  if (!await Promise.race([answer, reaches(worker)])) return false;
  await reaches(worker, "activated");
  return worker.state === "activated";
}

/** Saves the site, and resolves to whether that has worked. */
async function saveSite() {
  const registration = await startWorker();
  if (!registration) return false;
  if (await hasSaved(registration, release)) return true;
  await registration.update();
  return hasSaved(registration, release);
}

/**
 * @param {HTMLElement} status
 * @param {HTMLElement} button
 * @param {Promise<unknown>} loaded An update of the saved site waits for this, because the page needs the line first.
 */
export async function showOfflineStatus(status, button, loaded) {
  if (!canSave()) return;
  const say = (/** @type {string} */ words) => {
    status.textContent = words;
    if (document.activeElement === button) status.focus();
    button.hidden = words !== WORDS.failed;
  };
  async function save() {
    if ([WORDS.saving, WORDS.saved].includes(status.textContent)) return;
    say(WORDS.saving);
    say(await saveSite().catch(() => false) ? WORDS.saved : WORDS.failed);
  }
  button.addEventListener("click", save);
  saveAfterFirstUse(save);

  const registration = await navigator.serviceWorker.getRegistration(ROOT).catch(() => undefined);
  // Another site may have a worker in a folder above this one.
  const wasSaved = registration?.scope === ROOT.href;
  if (wasSaved && !registration.installing && await hasSaved(registration, `has ${release}`)) say(WORDS.saved);
  else if (wasSaved && !savesData()) await loaded.then(save);
  else button.hidden = false;
}
