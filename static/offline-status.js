// Says whether the site is saved for offline use, with the button that saves it: in the menu, and at the foot of the start page.

import { canSave, newestWorker, saveAfterFirstUse, savesData, startWorker } from "./offline.js";

const ROOT = new URL("./", import.meta.url);
const WORDS = { save: "Save for offline use", saving: "Saving for offline use…", saved: "Ready offline", failed: "Not saved for offline use" };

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
  const worker = newestWorker(registration);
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
export async function showOfflineStatus(status, button, loaded, afterUse = saveAfterFirstUse) {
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
  afterUse(save);

  const registration = await navigator.serviceWorker.getRegistration(ROOT).catch(() => undefined);
  // Another site may have a worker in a folder above this one. A worker that keeps only single pages has no such cache.
  const wasSaved = registration?.scope === ROOT.href && (await caches.keys()).some((name) => name.startsWith(`lockscope ${ROOT.pathname} `));
  if (wasSaved && !registration.installing && await hasSaved(registration, `has ${release}`)) say(WORDS.saved);
  else if (wasSaved && !savesData()) await loaded.then(save);
  else button.hidden = false;
}

export function showInMenu() {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: WORDS.save, hidden: true });
  const status = Object.assign(document.createElement("p"), { role: "status", tabIndex: -1 });
  document.getElementById("save-work")?.after(button, status);
  // Opening the menu of an article does not ask for the site.
  return showOfflineStatus(status, button, Promise.resolve(), () => {});
}
