// @ts-nocheck
// Downloads and starts the program. It shows the progress, and explains a failed start.

import { panicked, showPanic } from "./panic.js";
import { after, counted } from "./pending.js";
import { built, fileUrl, listed } from "./site.js";

/** How long the download may stall before the page warns the reader. */
const STALL_MS = 15_000;
/** After this share of the main module, its rest takes about one round trip on a slow line. */
const NEARLY_ALL = 0.9;
const WASM_TYPE = "application/wasm";

const WORDS = {
  loading: (percent) => `Loading the simulation: ${percent} %`,
  stalled: "The download has stalled. The connection may be slow or down. You can wait, or try again.",
  noWebAssembly:
    "This browser has no WebAssembly, or it is switched off (some “lockdown” modes do that). "
    + "The simulation needs WebAssembly. Use a current Firefox, Chrome, Edge or Safari, or allow it for this page.",
  notCompiled: "The simulation is not compiled yet. The command “cargo xtask serve” compiles it, and this page then reloads. Meanwhile you can read.",
  notFetched: (what) =>
    `The simulation could not be loaded (${what}). `
    + "Check the connection and try again. If the problem persists, files are missing on the server.",
  notStarted: (what) =>
    "The simulation was loaded, but this browser could not start it. "
    + `Updating the browser usually helps. The error was: ${what}`,
};

/** An error whose message is already meant for the reader. */
class Explained extends Error {}

const byId = (id) => document.getElementById(id);
const hasWebAssembly = typeof WebAssembly === "object";
/** A clone serves its lessons before the program has compiled. */
const canStart = hasWebAssembly && Boolean(built.wasm);

// ---- Files ---------------------------------------------------------------------------------------------------------

/** With these options, a request matches the page's preload in every engine. WebKit would otherwise download twice. */
// eslint-disable-next-line no-restricted-syntax -- the task that reads the response is counted
const request = (url, priority) => fetch(url, { mode: "no-cors", credentials: "include", priority });

/** Requests that started before the program asked for them, by URL. */
const early = new Map();
/** The URLs that have been requested, so that none is requested early a second time. */
const requested = new Set();

/** Starts a request now, so that it runs beside the program's own download. */
function fetchEarly(file) {
  const url = fileUrl(file);
  if (requested.has(url)) return;
  requested.add(url);
  const response = request(url);
  // The program reports a failure when it takes the response.
  response.catch(() => {});
  early.set(url, response);
}

/** Fetches a file of the site. */
export function fetchFile(address) {
  const url = fileUrl(address);
  const response = early.get(url) ?? request(url);
  requested.add(url);
  early.delete(url);
  return response;
}

const asModule = (body) => new Response(body, { headers: { "Content-Type": WASM_TYPE } });

/** Fetches a WebAssembly module, ready for streaming compilation. */
async function fetchModule(address) {
  const response = await fetchFile(address).catch((error) => { throw new Explained(WORDS.notFetched(error.message)); });
  if (!response.ok) throw new Explained(WORDS.notFetched(`${response.status} ${response.statusText}`.trim()));
  // Some servers do not send the type. Browsers cache compiled code only for the original response.
  return response.headers.get("Content-Type") === WASM_TYPE ? response : asModule(response.body);
}

/** The compiled packs of small files, by their addresses. */
const packs = new Map();

/** Fetches a file of a chunk. A small one has the address `PACK#NAME`, and is a custom section of that module. */
export async function fetchChunk(url) {
  const [file, section] = url.href.split("#");
  if (!section) return fetchModule(file);
  if (!packs.has(file)) {
    packs.set(file, WebAssembly.compileStreaming(fetchModule(file)).catch((error) => {
      // The reader may try again.
      packs.delete(file);
      throw error;
    }));
  }
  return asModule(WebAssembly.Module.customSections(await packs.get(file), section)[0]);
}

/** The style sheets that have been added, by their files. */
const styles = new Map();

/** Adds a style sheet, once. After a failure, the next call tries again. */
export function loadStyle(file) {
  if (!styles.has(file)) {
    styles.set(file, new Promise((onload, reject) => {
      const onerror = ({ target }) => {
        target.remove();
        styles.delete(file);
        reject(new Error(`${file} did not arrive.`));
      };
      document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: fileUrl(file), onload, onerror }));
    }));
  }
  return styles.get(file);
}

/** The start of the program, once it has begun. */
let started;

/** Fills the browser's cache with what a first lesson needs. A program that is starting goes first. */
export async function loadAhead(more = []) {
  if (!canStart) return;
  const load = (file) => counted("loading ahead", request(fileUrl(file), "low").then((response) => response.blob()));
  await (started ?? Promise.allSettled([built.wasm, ...built.modules.split(" ")].map(load)));
  await Promise.allSettled([...listed(built.lessonStyle), ...more].map(load));
}

// ---- Progress ------------------------------------------------------------------------------------------------------

/** Reports how many bytes of a response have arrived. */
async function count(response, onBytes) {
  const reader = response.body.getReader();
  let bytes = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    bytes += part.value.byteLength;
    onBytes(bytes);
  }
}

/** Shows the download progress. Returns callbacks for new bytes and for the end of loading. */
function progressDisplay(total) {
  let cancelWarning;
  let over = false;
  const waitForMore = () => {
    cancelWarning?.();
    cancelWarning = after("stall", STALL_MS, () => showProblem(WORDS.stalled));
  };
  waitForMore();
  return {
    arrived(bytes) {
      // Bytes may still arrive after a failed start.
      if (over) return;
      waitForMore();
      byId("loading-trouble")?.setAttribute("hidden", "");
      const progress = byId("loading-progress");
      if (!progress) return;
      progress.value = Math.min(bytes / total, 1);
      byId("loading-words").textContent = WORDS.loading(Math.floor(progress.value * 100));
    },
    ended() {
      cancelWarning();
      over = true;
    },
  };
}

/** Shows a problem above the lesson's text, and offers a retry. */
function showProblem(words) {
  document.documentElement.classList.add("without-program");
  const trouble = byId("loading-trouble");
  if (!trouble) {
    showPanic(words);
    return;
  }
  trouble.hidden = false;
  byId("loading-problem").textContent = words;
  byId("loading-retry").hidden = !canStart;
  byId("loading-retry").onclick = () => location.reload();
}

function isLostOnTheWay(error) {
  // Firefox reports any interruption of streaming compilation under this name.
  const cutOff = error.name === "AbortError";
  return cutOff || (error instanceof TypeError && /fetch|network|load|import/i.test(error.message));
}

/** Logs why a module did not load, unless its download failed. The page reports that, and leaving the page causes it too. */
export function logIfUnexpected(error) {
  if (!(error instanceof Explained) && !isLostOnTheWay(error)) console.error(error);
}

function explanationOf(error) {
  if (error instanceof Explained) return error.message;
  return isLostOnTheWay(error) ? WORDS.notFetched(error.message) : WORDS.notStarted(error.message ?? String(error));
}

// ---- Start ---------------------------------------------------------------------------------------------------------

async function start(files, laterFiles) {
  const display = progressDisplay(Number(built.bytes));
  try {
    if (!hasWebAssembly) throw new Explained(WORDS.noWebAssembly);
    if (!built.wasm) throw new Explained(WORDS.notCompiled);
    const modules = built.modules.split(" ").map((file) => counted("program", import(fileUrl(file))));
    const program = fetchModule(built.wasm).then((response) => {
      // Compiling the original response reports an aborted download.
      count(response.clone(), (bytes) => {
        display.arrived(bytes);
        if (bytes > built.bytes * NEARLY_ALL) laterFiles.splice(0).forEach(fetchEarly);
      }).catch(() => {});
      return response;
    });
    files.forEach(fetchEarly);
    const [response, bindings] = await Promise.all([program, ...modules]);
    await bindings.default({ module_or_path: response });
  } catch (error) {
    // A panic during the start has already been shown, with its own message.
    if (panicked) return;
    logIfUnexpected(error);
    // Leaving a page cuts its download off, and Back may bring the page back as it was.
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
    showProblem(explanationOf(error));
    byId("loading")?.setAttribute("hidden", "");
    if (window === window.top) byId("loading-retry")?.focus();
  } finally {
    display.ended();
  }
}

/**
 * Starts the program, once. `files` are those that it will ask for first.
 * `laterFiles` follow the main module, so that the program works while they arrive.
 */
export function startProgram(files, laterFiles = []) {
  started ??= counted("program", start(files, laterFiles));
}
