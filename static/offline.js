// Asks the service worker to save the site, so that every lesson opens without a network.

import { built, fileUrl } from "./site.js";

/** The workbench loads after the first press. It has the line to itself for this long. */
const HEAD_START_MS = 10_000;

/** Resolves to the worker's registration, if there is one. A frame saves nothing, because its reader came for another site. */
export async function startWorker() {
  if (!("offline" in built) || window !== window.top) return undefined;
  try {
    return await navigator.serviceWorker.register(fileUrl("service-worker.js"));
  } catch {
    // Plain HTTP and some private windows have no service workers. Without a network, an earlier one may answer.
    return navigator.serviceWorker?.controller && navigator.serviceWorker.ready;
  }
}

/** A visitor who only looks at a lesson downloads only that lesson. */
export function saveAfterFirstUse() {
  const used = new Promise((resolve) => {
    for (const use of ["click", "keydown"]) addEventListener(use, resolve, { once: true, capture: true });
  });
  used.then(() => setTimeout(async () => (await startWorker())?.active?.postMessage("save"), HEAD_START_MS));
}
