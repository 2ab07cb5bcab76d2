// Waits until a page would open again without a network.

import assert from "node:assert/strict";
import { eventually } from "./engines/poll.mjs";

/** Resolves once the worker has the page, those that belong with it, and each script, style and module that the page has loaded. */
export const isKept = (tab) => eventually(async () => assert.deepEqual(await tab.evaluate(async () => {
  const loaded = performance.getEntriesByType("resource").map(({ name }) => name).filter((url) => /\.(js|json|css|wasm)\b/.test(url));
  const urls = [location.href.replace(/#.*/, "").replace(/\/$/, "/index.html"), ...loaded];
  urls.push(...Array.from(document.querySelectorAll("a[data-keep]"), ({ href }) => href.replace(/#.*/, "")));
  return (await Promise.all(urls.map(async (url) => (await caches.match(url) ? [] : [url])))).flat();
}), []));
