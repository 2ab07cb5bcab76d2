// Asks the service worker to save the site, so that every lesson opens without a network.

import { after } from "./pending.js";
import { built, fileUrl } from "./site.js";

/**
 * The delay before saving the site, so that code needed by the first click, such as the workbench, downloads first.
 */
const HEAD_START_MS = 10_000;

/** A frame saves nothing, because its reader came for another site. Plain HTTP and some private windows have no service workers. */
export const canSave = () => "offline" in built && window === window.top && "serviceWorker" in navigator;

/** Resolves to the worker's registration, if there is one. */
export async function startWorker() {
  if (!canSave()) return undefined;
  try {
    return await navigator.serviceWorker.register(fileUrl("service-worker.js"));
  } catch {
    // Without a network, an earlier worker may answer.
    return navigator.serviceWorker.controller && navigator.serviceWorker.ready;
  }
}

/** Whether the reader has asked the browser to use little data. Only the start page's button saves the site then. */
export const savesData = () => Boolean(Reflect.get(navigator, "connection")?.saveData);

const saveSilently = async () => (await startWorker())?.active?.postMessage("save");

/** A visitor who only looks at a page downloads only that page. */
export function saveAfterFirstUse(save = saveSilently) {
  const used = new Promise((resolve) => {
    for (const use of ["click", "keydown"]) addEventListener(use, resolve, { once: true, capture: true });
  });
  if (!savesData()) used.then(() => after("offline", HEAD_START_MS, save));
}
