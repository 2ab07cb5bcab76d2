// @ts-nocheck
// Saves the site in the browser's cache, and serves it when the host does not answer.
//
// Pages come from the host whenever it answers, so no fault in saving can keep a visitor on an old site.
// A release replaces the saved one only after all its files have arrived and passed their check. An open tab of an
// earlier release may still load its workbench, so that release stays in the cache until the tab has closed.

/**
 * The build writes the release's id here, and each file's address with its SHA-256 hash. Pages have no hash, because
 * some hosts rewrite HTML. They contain the id instead.
 * @type {{ id: string, files: Record<string, string | null> }}
 */
const RELEASE = { id: "", files: {} };

const ROOT = new URL("./", location.href);
/** Other sites on the same origin have caches too. */
const PREFIX = `lockscope ${ROOT.pathname} `;
const CACHE = PREFIX + RELEASE.id;
/** The entry in the cache of an earlier release that lists the tabs which may still use it. */
const TABS = new URL("tabs", ROOT).href;
/** More downloads at once would slow a lesson that the reader opens meanwhile. */
const AT_ONCE = 3;
/** On a line that is nearly dead, the saved page shows after this time. */
const PATIENCE_MS = 2000;
const GONE = [404, 410];
const LOCKED = [401, 403];

/** Whether an address contains the hash of its content. Such a file is the same in every release. */
const isHashed = (url) => /\?v=|-[0-9a-f]{16}\//.test(url.slice(ROOT.href.length));
const cacheNames = async () => (await caches.keys()).filter((name) => name.startsWith(PREFIX));
const openTabs = async () => (await self.clients.matchAll({ includeUncontrolled: true })).map((tab) => tab.id);

// ---- Saving --------------------------------------------------------------------------------------------------------

async function downloadPage(url) {
  const response = await fetch(url, { cache: "no-cache" });
  const text = await response.text();
  // A teacher may take the answers off the site.
  if (url.endsWith("-teacher.html") && [...GONE, ...LOCKED].includes(response.status)) return needsNetwork();
  if (!response.ok || !text.includes(RELEASE.id)) throw new Error(`${url} belongs to another release.`);
  // Browsers refuse a redirected response for a page, so this makes a new one.
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length"]) headers.delete(name);
  return new Response(text, { headers });
}

async function downloadFile(url, integrity) {
  const known = isHashed(url) ? await caches.match(url, { ignoreVary: true }) : undefined;
  // During an upload, the host may have sent an old file for this address, and the browser may have kept it.
  return known ?? fetch(url, { integrity }).catch(() => fetch(url, { integrity, cache: "reload" }));
}

async function lackingFiles() {
  const saved = new Set((await (await caches.open(CACHE)).keys()).map((request) => request.url));
  const files = Object.entries(RELEASE.files).map(([address, integrity]) => [new URL(address, ROOT).href, integrity]);
  return files.filter(([url]) => !saved.has(url));
}

/** Saves the files that the cache lacks. An interrupted attempt therefore goes on where it stopped. */
async function save() {
  const cache = await caches.open(CACHE);
  const lacking = (await lackingFiles()).values();
  const work = async () => {
    for (const [url, integrity] of lacking) await cache.put(url, await (integrity ? downloadFile(url, integrity) : downloadPage(url)));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}

// ---- Earlier releases ----------------------------------------------------------------------------------------------

/** The cache that serves without a network. It is the oldest one that no whole release has replaced. */
async function servingCache() {
  for (const cacheName of await cacheNames()) if (!(await caches.match(TABS, { cacheName }))) return cacheName;
  return CACHE;
}

async function retireEarlierReleases() {
  // The cache of a later release is filling.
  if (self.registration.installing || self.registration.waiting) return;
  const kept = [CACHE, (await lackingFiles()).length > 0 && await servingCache()];
  const tabs = JSON.stringify(await openTabs());
  for (const name of await cacheNames()) {
    const cache = await caches.open(name);
    if (kept.includes(name)) await cache.delete(TABS);
    else if (!(await cache.match(TABS))) await cache.put(TABS, new Response(tabs));
  }
}

async function deleteUnusedReleases() {
  const open = await openTabs();
  for (const cacheName of await cacheNames()) {
    const users = await (await caches.match(TABS, { cacheName }))?.json();
    if (users && !users.some((id) => open.includes(id))) await caches.delete(cacheName);
  }
}

/** A browser keeps a worker whose script has gone (w3c/ServiceWorker#204), so the worker removes itself. */
async function leaveIfRemoved(page) {
  if ((await page.text()).includes(RELEASE.id)) return;
  const { ok, status, headers } = await fetch(location.href, { method: "HEAD", cache: "no-store", redirect: "manual" });
  // Some hosts answer every unknown path with a page.
  if (!GONE.includes(status) && !(ok && headers.get("Content-Type")?.startsWith("text/html"))) return;
  await self.registration.unregister();
  for (const name of await cacheNames()) await caches.delete(name);
}

// ---- Serving -------------------------------------------------------------------------------------------------------

async function savedCopy(request, cacheName) {
  const path = new URL(request.url).pathname.replace(/\/$/, "/index.html");
  const find = (name) => caches.match(new URL(name, ROOT), { cacheName, ignoreVary: true });
  // Some hosts redirect to a path without `.html`, and readers bookmark that.
  return (await find(path)) ?? find(`${path}.html`);
}

/** The answer for a page that is not saved, such as the evidence. */
function needsNetwork() {
  const page = `<!DOCTYPE html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
    <title>Offline · Lockscope</title><h1>This page needs a network</h1><p><a href="${ROOT}">The lessons</a> work without one.`;
  return new Response(page, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
}

/** The browser's storage may be full or broken, and the host may be away. The site must work all the same. */
const ignore = () => undefined;

async function hostFirst(event) {
  const { request } = event;
  const isPage = request.mode === "navigate";
  const cacheName = await servingCache().catch(ignore);
  const saved = cacheName && await savedCopy(request, cacheName).catch(ignore);
  if (!saved) return isPage ? fetch(request).catch(needsNetwork) : fetch(request);
  // Some hosts let a browser keep a page for minutes.
  const asked = isPage ? fetch(request, { cache: "no-cache" }) : fetch(request);
  if (isPage) event.waitUntil(asked.then((page) => leaveIfRemoved(page.clone())).catch(ignore));
  const answer = asked.then((response) => (response.status >= 500 || response.status === 429 ? saved : response), () => saved);
  // A copy that is known to be old must not win against a slow host.
  if (cacheName !== CACHE || !saved.ok) return answer;
  return Promise.race([answer, new Promise((resolve) => { setTimeout(resolve, PATIENCE_MS, saved); })]);
}

const cacheFirst = async (request) => (await caches.match(request, { ignoreVary: true }).catch(ignore)) ?? fetch(request);

/** Whether a release is saved. `ID` asks after one more attempt, `save` does so for any release, and `has ID` downloads nothing. */
async function isSaved(question) {
  const isWhole = question === `has ${RELEASE.id}` && (await lackingFiles()).length === 0;
  if (!RELEASE.id || !(isWhole || [RELEASE.id, "save"].includes(question))) return false;
  await save();
  await retireEarlierReleases();
  return true;
}

// This worker takes over even if saving fails, because the worker of version 0.2.0 never asks the host for a page.
addEventListener("install", (event) => {
  const saved = navigator.connection?.saveData ? Promise.resolve() : save().catch(ignore);
  event.waitUntil(saved.then(() => self.skipWaiting()));
});
addEventListener("activate", (event) => event.waitUntil(retireEarlierReleases().catch(ignore).then(() => self.clients.claim())));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(ROOT)) return;
  const isPage = request.mode === "navigate";
  event.respondWith(!isPage && isHashed(request.url) ? cacheFirst(request) : hostFirst(event));
  if (isPage) event.waitUntil(deleteUnusedReleases());
});
// A page asks before it says "Ready offline", because something may have emptied the cache since.
addEventListener("message", (event) => {
  event.waitUntil(isSaved(event.data).catch(() => false).then((answer) => event.ports[0]?.postMessage(answer)));
});
