// The harness of the browser tests. It serves the built page below a sub-path and blocks every other host.
//
// A test file reads
//
//     import { page, shot } from "./lib.mjs";
//     test("…", page(async ({ open }) => { const tab = await open("#…"); … }));
//
// Each input returns once the page has done its work, as `rest.mjs` explains.
// A test also fails when the page logs an error, throws, or sends a request to another origin.

import assert from "node:assert/strict";
import { createReadStream, existsSync } from "node:fs";
import { mkdir, readdir, stat } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, normalize, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { after } from "node:test";
import { chromium } from "playwright-core";
import { PATIENCE_MS } from "./engines/poll.mjs";
import { findProgram } from "./engines/programs.mjs";
import { ignorePending, keepOwnFrames, painted, waitAroundInput } from "./rest.mjs";

const HERE = fileURLToPath(new URL(".", import.meta.url));
export const ROOT = join(HERE, "..", "..");
/** The built page; `cargo xtask build` writes it. */
export const DIST = process.env.LOCKSCOPE_DIST ?? join(ROOT, "dist");
/** The same page with the lessons of `tests/released`. Changes to current lessons then break no test. */
export const TESTED = join(ROOT, "target", "tested-page");
/** Its lesson files, for the command line. */
export const LESSONS = "tests/released/lessons";
/** A sub-path that no build knows, so that an absolute reference cannot work by accident. */
export const SUB_PATH = "/some/where/lockscope/";
const SHOTS = join(HERE, "shots");

/** The types that common web servers know. `.mjs` is not among them, so that the page cannot come to depend on it. */
export const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".py": "text/plain",
  ".txt": "text/plain",
  ".woff2": "font/woff2",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

/** ALL_CASES=1 selects the full run: the long form of each test that usually takes a sample. */
export const ALL_CASES = Boolean(process.env.ALL_CASES);

/** Every n-th of many similar cases, from the one at the index `first`. */
export const sample = (cases, every, first) => cases.filter((_, index) => ALL_CASES || index % every === first);

/** The seeds of a random test: `usual` of them, or `full` in the full run. SEED=n replays one, and CASES=n runs n of them. */
export function seeds(usual, full = usual, { first = 0 } = {}) {
  if (process.env.SEED) return [Number(process.env.SEED)];
  const length = Number(process.env.CASES ?? (ALL_CASES ? full : usual));
  return Array.from({ length }, (_, index) => first + index);
}

// ---- Server --------------------------------------------------------------------------------------------------------

/** The folders of the sites whose servers only serve files, by URL. Tests share profiles for these. */
const plainSites = new Map();
/** The URLs that serve the released lessons. */
const releasedSites = new Set();

/** The `Cache-Control` that docs/offline.md advises: a file with a hash in its address never changes. */
export const caching = ({ url }) => (/\?v=|-[0-9a-f]{16}\//.test(url) ? "max-age=31536000, immutable" : "no-cache");

async function fileFor(site, url) {
  const path = decodeURIComponent(new URL(url, "http://localhost").pathname);
  if (!path.startsWith(SUB_PATH)) return null;
  const file = normalize(join(site, path.slice(SUB_PATH.length) || "index.html"));
  if (!file.startsWith(normalize(site) + sep)) return null;
  const found = await stat(file).catch(() => null);
  return found?.isFile() ? file : null;
}

/**
 * Serves a built page below `SUB_PATH` on a free port: the one with released lessons, or `DIST`.
 * `intercept(request, response)` may answer a request itself by returning true, to play a broken server.
 */
export async function serveDist({ intercept, site = TESTED } = {}) {
  if (!existsSync(join(site, "index.html"))) {
    throw new Error(`There is no built page in ${site}. Run \`cargo xtask build\` first.`);
  }
  const server = createServer(async (request, response) => {
    if (await intercept?.(request, response)) return;
    const file = await fileFor(site, request.url);
    if (!file) {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("not found\n");
      return;
    }
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    response.writeHead(200, { "Content-Type": type, "Cache-Control": intercept ? "no-cache" : caching(request) });
    createReadStream(file).pipe(response);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const close = async () => {
    // Another server may get this port.
    plainSites.delete(origin + SUB_PATH);
    releasedSites.delete(origin + SUB_PATH);
    for (const spare of spareProfiles.filter(({ kind }) => kind.includes(origin + SUB_PATH))) {
      spareProfiles.splice(spareProfiles.indexOf(spare), 1);
      await spare.context.close();
    }
    server.closeAllConnections();
    return new Promise((resolve) => server.close(resolve));
  };
  if (!intercept) plainSites.set(origin + SUB_PATH, site);
  if (site === TESTED) releasedSites.add(origin + SUB_PATH);
  return { origin, url: origin + SUB_PATH, close };
}

// ---- Addresses -----------------------------------------------------------------------------------------------------

/**
 * The address of a route, below the site's folder. `#/lesson/ID?QUERY` leads to `lessons/ID.html#QUERY`.
 * The site makes the same step by a redirect. Tests skip that, except those of old addresses.
 */
function addressOf(route) {
  const [, id, query] = /^#\/lesson\/([a-z0-9-]+)(?:\?(.*))?$/.exec(route) ?? [];
  const hasPage = id && !/\bfile=1/.test(query) && existsSync(join(DIST, `lessons/${id}.html`));
  return hasPage ? `lessons/${id}.html${query ? `#${query}` : ""}` : route;
}

/** The part of a URL below the site's folder. `open` takes it. */
export const below = (url) => url.slice(url.indexOf(SUB_PATH) + SUB_PATH.length);

/** Takes an open tab to a route of its site, and waits for the new page. */
export async function go(tab, route) {
  await tab.goto(new URL(SUB_PATH + addressOf(route), tab.url()).href);
  await running(tab);
}

// ---- Browser -------------------------------------------------------------------------------------------------------

const CHROMIUM = {
  variable: "CHROMIUM",
  names: [
    "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable",
    "/Applications/Chromium.app/Contents/MacOS/Chromium", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "Google/Chrome/Application/chrome",
  ],
  download: chromium.executablePath(),
  debianPackage: "chromium-headless-shell",
};

/** The launch options that say which Chromium starts, and whether it has a sandbox. */
export function chromiumProgram() {
  const executablePath = findProgram(CHROMIUM);
  // Chromium refuses its sandbox to root, who runs the tests in most containers. Ubuntu refuses it to a downloaded browser.
  const isRefused = process.getuid?.() === 0 || (process.platform === "linux" && executablePath === CHROMIUM.download);
  return { executablePath, chromiumSandbox: !isRefused };
}

// Without these flags Chromium contacts Google at every start, and stalls without a network.
const QUIET = [
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-gpu",
  "--disable-quic",
  "--disable-sync",
  "--no-first-run",
];
// The tests' own servers are the only hosts. A new tab reuses a renderer, whose start costs as much as a small test.
const LOCAL = ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--process-per-site"];

const launchOptions = () => ({ ...chromiumProgram(), args: [...QUIET, ...LOCAL] });

/** Starts a headless Chromium. */
export const launch = () => chromium.launch(launchOptions());

/** Starts a headless Chromium that keeps its storage and caches in a folder. */
export async function launchWithProfile(folder, options) {
  const context = await chromium.launchPersistentContext(folder, { ...launchOptions(), ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  return context;
}

/** One browser and one server for all tests of a process. Each starts on first use, and ends with the process. */
const shared = {};
const sharedBrowser = () => (shared.browser ??= launch());
const sharedServer = () => (shared.server ??= serveDist());

after(async () => {
  await (await shared.browser)?.close();
  await (await shared.server)?.close();
});

// ---- Motion --------------------------------------------------------------------------------------------------------

/** The scroll position, once the page has stopped moving. */
export const scrolled = (tab) => tab.evaluate(async () => {
  for (let still = 0; still < 5;) {
    const before = scrollY;
    await new Promise(requestAnimationFrame);
    still = scrollY === before ? still + 1 : 0;
  }
  return scrollY;
});

/** Lets each frame count eight times while a test only waits for the run to stop. Native tests check the pace. */
export async function hurried(tab, wait) {
  await tab.evaluate(() => {
    if (!globalThis.frameClock) {
      const [clock, request] = [{ real: 0, shown: 0 }, requestAnimationFrame];
      globalThis.frameClock = clock;
      globalThis.requestAnimationFrame = (draw) => request((now) => {
        clock.shown += (now - clock.real) * clock.speed;
        clock.real = now;
        draw(clock.shown);
      });
    }
    globalThis.frameClock.speed = 8;
  }).catch(leftPage);
  await wait();
  await tab.evaluate(() => Object.assign(globalThis.frameClock ?? {}, { speed: 1 })).catch(leftPage);
}

/** A press may lead to another page, which then plays at its usual pace. */
const leftPage = () => {};

// ---- Pages ---------------------------------------------------------------------------------------------------------

/** A full browser asks for this file by itself, whenever a document names no icon. The tests' own documents name none. */
const isDefaultIcon = (url) => url.endsWith("/favicon.ico");

/** Records the errors and requests of a profile's pages in `trouble`, until the returned function is called. */
function watch(context, origins, trouble) {
  const listeners = Object.entries({
    request(request) {
      if (isDefaultIcon(request.url())) return;
      const url = new URL(request.url());
      trouble.requests.push(url.href);
      if (!origins.includes(url.origin) && !["data:", "blob:"].includes(url.protocol)) trouble.foreign.push(url.href);
    },
    console(message) {
      if (message.type() === "error" && !isDefaultIcon(message.location().url)) trouble.errors.push(`console: ${message.text()}`);
    },
    weberror: (error) => trouble.errors.push(`thrown: ${error.error().stack ?? error.error()}`),
  });
  for (const [event, listener] of listeners) context.on(event, listener);
  return () => listeners.forEach(([event, listener]) => context.off(event, listener));
}

/** The profiles that no test uses at the moment. */
const spareProfiles = [];
/** After this many tests, a profile gets a new renderer. */
const MOST_USES = 12;

/** Holds the search worker's module in a tab. The renderer then optimises it once, and not again for each search. */
async function keepSweeperCompiled(keeper, site) {
  const folder = (await readdir(site)).find((name) => name.startsWith("sweeper-"));
  if (!folder) return;
  await keeper.evaluate(async (file) => {
    globalThis.sweeper = await WebAssembly.compile(await (await fetch(file)).arrayBuffer());
  }, `${folder}/lockscope_bg.wasm`);
}

/**
 * A profile with these options and with empty storage for the site at `url`.
 * A shared profile has a tab that shows the site's icon. That tab keeps the renderer alive, and empties the storage.
 */
async function emptyProfile(browser, url, options) {
  const kind = JSON.stringify([url, options]);
  const index = spareProfiles.findIndex((spare) => spare.kind === kind);
  if (index >= 0) {
    const [spare] = spareProfiles.splice(index, 1);
    await Promise.all([spare.keeper.evaluate(() => localStorage.clear()), spare.context.clearPermissions()]);
    return spare;
  }
  // Each profile would save the whole site. `offline.test.mjs` lets the service worker run.
  const context = await browser.newContext({ serviceWorkers: "block", ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  const keeper = plainSites.has(url) ? await context.newPage() : null;
  await keeper?.goto(`${url}favicon.svg`);
  if (options.javaScriptEnabled !== false) {
    await context.addInitScript(keepOwnFrames);
    context.on("page", waitAroundInput);
    if (keeper) await keepSweeperCompiled(keeper, plainSites.get(url));
  }
  return { kind, context, keeper };
}

async function giveBack(profile) {
  if (!profile.keeper) return profile.context.close();
  for (const tab of profile.context.pages()) if (tab !== profile.keeper) await tab.close();
  // A renderer that serves test after test keeps growing. One that has crashed would fail the next test too.
  profile.uses = (profile.uses ?? 0) + 1;
  const isAlive = await profile.keeper.evaluate(() => true).catch(() => false);
  if (!isAlive || profile.uses >= MOST_USES) return profile.context.close();
  spareProfiles.push(profile);
}

/** Runs in the page, and leaves it as a learner would who has once pressed *Explore*. */
function turnOnExplore() {
  try {
    localStorage["lockscope.settings"] ??= "1 explore=on";
  } catch {
    // Some frames have no storage.
  }
}

/** Runs in the page, and leaves it as a tab that had the workbench open. Only there does a phone follow `workbench=1`. */
function recallWorkbench() {
  try {
    sessionStorage["lockscope.workbench"] ??= "1";
  } catch {
    // Some frames have no storage.
  }
}

const USUAL = { viewport: { width: 1280, height: 800 }, colorScheme: "light", reducedMotion: "no-preference" };

/** Splits the options of `open`. A new profile starts a renderer, so a tab takes every option that it can. */
function forProfileAndTab({ viewport, colorScheme, reducedMotion, permissions, ...profile }) {
  async function prepare(tab) {
    if (viewport) await tab.setViewportSize(viewport);
    if (colorScheme || reducedMotion) await tab.emulateMedia({ colorScheme, reducedMotion });
    if (permissions) await tab.context().grantPermissions(permissions);
  }
  return [{ ...USUAL, ...profile }, prepare];
}

/**
 * Wraps a test of the page. The test gets
 *
 * - `open(hash, options)`: opens the page in an empty profile and waits until the program runs (unless
 *   `options.started` is false); `options` are `viewport`, `colorScheme`, `reducedMotion`, `url` (of another server),
 *   `alsoAllow` (a second origin of the test), `ignoring` (names for `ignorePending`), `explores` and whatever else a Playwright context takes.
 *   The released lessons serve the tests of the tools, so on their site *Explore* is on unless `explores` is false, and `workbench=1` holds on a phone;
 * - `trouble`: `errors`, `foreign` and `requests` so far. A test that provokes an error empties `trouble.errors`.
 */
export function page(body) {
  return async (t) => {
    const browser = await sharedBrowser();
    const cleanUps = [];
    // One place for all profiles, so that a test may open the page more than once.
    const trouble = { errors: [], foreign: [], requests: [] };
    const open = async (hash = "", { url, started = true, alsoAllow, ignoring = [], explores, ...options } = {}) => {
      url ??= (await sharedServer()).url;
      const [profileOptions, prepare] = forProfileAndTab(options);
      const profile = await emptyProfile(browser, url, profileOptions);
      const unwatch = watch(profile.context, [new URL(url).origin, alsoAllow], trouble);
      cleanUps.push(unwatch, () => giveBack(profile));
      const tab = await profile.context.newPage();
      ignorePending(tab, ...ignoring);
      await prepare(tab);
      if (explores ?? releasedSites.has(url)) await tab.addInitScript(turnOnExplore);
      if (releasedSites.has(url) && hash.includes("workbench=1")) await tab.addInitScript(recallWorkbench);
      await tab.goto(url + addressOf(hash));
      if (started) await running(tab);
      return tab;
    };
    try {
      await body({ open, trouble, t });
      assert.deepEqual(trouble.errors, [], "the page logged or threw errors");
      assert.deepEqual(trouble.foreign, [], "the page asked another origin");
    } finally {
      for (const cleanUp of cleanUps) await cleanUp();
    }
  };
}

/** Waits until the start page or a lesson is ready. A failed start fails at once, with its message. */
export async function running(tab) {
  const state = await tab.waitForFunction(() => {
    const problem = document.querySelector("#loading-problem:not(:empty), dialog.panic textarea");
    if (problem) return problem.value ?? problem.textContent;
    // The start page also stands for a moment before it leads an old address to its lesson.
    if (document.querySelector(location.hash.startsWith("#/lesson/") ? "#unknown:not([hidden])" : "#home")) return "running";
    // A lesson takes the focus once it listens to keys.
    const listens = document.querySelector("#lesson, #race") && document.activeElement !== document.body;
    return listens || document.querySelector("#app .page [role=alert]") ? "running" : false;
  });
  assert.equal(await state.jsonValue(), "running");
  // The diagram adapts its width after the first layout.
  await painted(tab);
}

/** Waits until the focused element has this id, or matches this pattern. */
export async function focusIs(tab, id) {
  const [source, exact] = id instanceof RegExp ? [id.source, false] : [id, true];
  const found = () => tab.evaluate(() => document.activeElement?.id || document.activeElement?.tagName);
  await tab.waitForFunction(([text, whole]) => {
    const now = document.activeElement?.id || document.activeElement?.tagName || "";
    return whole ? now === text : new RegExp(text).test(now);
  }, [source, exact]).catch(async () => assert.fail(`the focus is on ${await found()}, and not on ${source}`));
}

/** With LOCKSCOPE_SHOTS=1, saves a screenshot of the page or an element in `shots/`. No test reads it. */
export async function shot(target, name) {
  if (!process.env.LOCKSCOPE_SHOTS) return;
  await mkdir(SHOTS, { recursive: true });
  await target.screenshot({ path: join(SHOTS, `${name}.png`), animations: "disabled" });
}
