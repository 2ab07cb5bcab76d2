// Asks the service worker to save the site, so that every lesson opens without a network.

import { built, fileUrl } from "./site.js";

/** The workbench loads after the first press. It has the line to itself for this long. */
const HEAD_START_MS = 10_000;

/** Resolves to true once the whole site is saved. A frame saves nothing, because its reader came for another site. */
export async function saveForOffline() {
  if (!("offline" in built) || window !== window.top) return false;
  try {
    await navigator.serviceWorker.register(fileUrl("service-worker.js"));
  } catch {
    // Plain HTTP and some private windows have no service workers. Without a network, an earlier one may answer.
    if (!navigator.serviceWorker?.controller) return false;
  }
  const { active } = await navigator.serviceWorker.ready;
  const { port1, port2 } = new MessageChannel();
  active.postMessage("save", [port2]);
  return new Promise((resolve) => { port1.onmessage = ({ data }) => resolve(data); });
}

/** A visitor who only looks at a lesson downloads only that lesson. */
export function saveAfterFirstUse() {
  const used = new Promise((resolve) => {
    for (const use of ["click", "keydown"]) addEventListener(use, resolve, { once: true, capture: true });
  });
  used.then(() => setTimeout(saveForOffline, HEAD_START_MS));
}
