// Asks the service worker to keep the page that is being read, or the whole site, for use without a network.
//
// The build puts this script on every page of a site that can be saved.

import { after, counted, whenAtRest } from "./pending.js";

/** The delay before saving the site, so that code needed by the first click, such as the workbench, downloads first. */
const HEAD_START_MS = 10_000;

/** A frame saves nothing, because its reader came for another site. Plain HTTP and some private windows have no service workers. */
export const canSave = () => document.querySelector("script#saves") !== null && window === window.top && "serviceWorker" in navigator;

/** Resolves to the worker's registration, if there is one. */
export async function startWorker() {
  if (!canSave()) return undefined;
  try {
    return await navigator.serviceWorker.register(new URL("service-worker.js", import.meta.url));
  } catch {
    // Without a network, an earlier worker may answer.
    return navigator.serviceWorker.controller && navigator.serviceWorker.ready;
  }
}

/** @param {ServiceWorkerRegistration | null | undefined} registration */
export const newestWorker = (registration) => registration?.installing ?? registration?.waiting ?? registration?.active;

/** Whether the reader has asked the browser to use little data. Only a button saves the site then. */
export const savesData = () => Boolean(Reflect.get(navigator, "connection")?.saveData);

const saveSilently = async () => newestWorker(await startWorker())?.postMessage("save");

/** A visitor who only looks at a page downloads only that page. */
export function saveAfterFirstUse(save = saveSilently) {
  const used = new Promise((resolve) => {
    for (const use of ["click", "keydown"]) addEventListener(use, resolve, { once: true, capture: true });
  });
  if (!savesData()) used.then(() => after("offline", HEAD_START_MS, save));
}

/** Tells the worker about this page, the pages that belong with it, and each file that the page has loaded or loads later. */
async function keepThisPage() {
  const registration = await startWorker();
  const keep = (/** @type {string[]} */ read) => newestWorker(registration)?.postMessage({ read });
  const linked = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("a[data-keep]"));
  keep([location.href, ...Array.from(linked, ({ href }) => href)]);
  new PerformanceObserver((loaded) => keep(loaded.getEntries().map(({ name }) => name))).observe({ type: "resource", buffered: true });
}

async function addToMenu() {
  // The import fails without a network, unless the site is saved.
  (await counted("offline status", import("./offline-status.js")).catch(() => null))?.showInMenu();
}

if (canSave()) {
  // The worker's script would take the line from the page's own downloads.
  whenAtRest(keepThisPage);
  document.getElementById("areas")?.addEventListener("beforetoggle", addToMenu, { once: true });
}
