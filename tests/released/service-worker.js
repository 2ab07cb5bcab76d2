// Serves the site from the browser's cache, one whole release at a time.
//
// A release takes over only after all its files have arrived and passed their check. An open tab of an earlier release
// may still load its workbench, so that release stays in the cache until the tab has closed.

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

const cacheNames = async () => (await caches.keys()).filter((name) => name.startsWith(PREFIX));
const openTabs = async () => (await self.clients.matchAll({ includeUncontrolled: true })).map((tab) => tab.id);

// ---- Saving --------------------------------------------------------------------------------------------------------

async function downloadPage(url) {
  const response = await fetch(url, { cache: "no-cache" });
  const text = await response.text();
  if (!response.ok || !text.includes(RELEASE.id)) throw new Error(`${url} belongs to another release.`);
  // Browsers refuse a redirected response for a page, so this makes a new one.
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length"]) headers.delete(name);
  return new Response(text, { headers });
}

async function downloadFile(url, integrity) {
  // The address contains the content's hash, so an earlier release may have the same file.
  const known = await caches.match(url, { ignoreVary: true });
  // During an upload, the host may have sent an old file for this address, and the browser may have kept it.
  return known ?? fetch(url, { integrity }).catch(() => fetch(url, { integrity, cache: "reload" }));
}

/** Saves the files that the cache lacks. An interrupted attempt therefore goes on where it stopped. */
async function save() {
  const cache = await caches.open(CACHE);
  const saved = new Set((await cache.keys()).map((request) => request.url));
  const files = Object.entries(RELEASE.files).map(([address, integrity]) => [new URL(address, ROOT).href, integrity]);
  const lacking = files.filter(([url]) => !saved.has(url)).values();
  const work = async () => {
    for (const [url, integrity] of lacking) await cache.put(url, await (integrity ? downloadFile(url, integrity) : downloadPage(url)));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}

// ---- Earlier releases ----------------------------------------------------------------------------------------------

async function retireEarlierReleases() {
  const tabs = JSON.stringify(await openTabs());
  for (const name of await cacheNames()) {
    const cache = await caches.open(name);
    if (name === CACHE) await cache.delete(TABS);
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

// ---- Serving -------------------------------------------------------------------------------------------------------

async function savedPage(request) {
  const path = new URL(request.url).pathname.replace(/\/$/, "/index.html");
  const find = (name) => caches.match(new URL(name, ROOT), { cacheName: CACHE, ignoreVary: true });
  // Some hosts redirect to a path without `.html`, and readers bookmark that.
  return (await find(path)) ?? find(`${path}.html`);
}

/** The answer for a page that is not saved, such as the evidence. */
function needsNetwork() {
  const page = `<!DOCTYPE html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
    <title>Offline · Lockscope</title><h1>This page needs a network</h1><p><a href="${ROOT}">The lessons</a> work without one.`;
  return new Response(page, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
}

async function respond(request) {
  const saved = request.mode === "navigate" ? savedPage(request) : caches.match(request, { ignoreVary: true });
  const response = await saved.catch(() => undefined);
  return response ?? (request.mode === "navigate" ? fetch(request).catch(needsNetwork) : fetch(request));
}

addEventListener("install", (event) => event.waitUntil(save().then(() => self.skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(retireEarlierReleases().then(() => self.clients.claim())));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(ROOT)) return;
  event.respondWith(respond(request));
  if (request.mode === "navigate") event.waitUntil(deleteUnusedReleases());
});
// A page asks before it says "Ready offline", because something may have emptied the cache since.
addEventListener("message", (event) => {
  event.waitUntil(save().then(() => true, () => false).then((isWhole) => event.ports[0].postMessage(isWhole)));
});
