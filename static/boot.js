// The boot script. It shows the start page or a lesson, and loads the WebAssembly program for a lesson. It also reports
// failed starts and panics. It does not depend on the program, so it still works after a crash.

/** How long the download may stall before the page warns the reader. */
const STALL_MS = 15_000;

const WORDS = {
  loading: (percent) => `Loading the simulator: ${percent} %`,
  stalled: "The download has stalled. The connection may be slow or down. You can wait, or try again.",
  noWebAssembly:
    "This browser has no WebAssembly, or it is switched off (some “lockdown” modes do that). "
    + "The simulation needs WebAssembly. Use a current Firefox, Chrome, Edge or Safari, or allow it for this page.",
  notFetched: (what) =>
    `A part of the page could not be loaded (${what}). `
    + "Check the connection and try again. If the problem persists, files are missing on the server.",
  notStarted: (what) =>
    "The program was loaded, but this browser could not start it. "
    + `Updating the browser usually helps. The error was: ${what}`,
  panicTitle: "Lockscope has stopped",
  panic:
    "You have hit a bug in Lockscope, and the page no longer responds. "
    + "The report contains the link to your run. Reload to open that run again. "
    + "If Lockscope stops again, start over.",
  reload: "Reload at this link",
  startOver: "Start over",
  copy: "Copy report",
  copied: "Copied.",
  notCopied: "The browser did not allow copying. The report is selected, so you can copy it with the keyboard.",
  report: "Report",
};

/** An error whose message is already meant for the reader. */
class Explained extends Error {}

const byId = (id) => document.getElementById(id);

function element(name, properties = {}, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

// ---- Loading -------------------------------------------------------------------------------------------------------

/** Reports how many bytes of a response have arrived. */
async function count(response, onBytes) {
  const reader = response.body.getReader();
  let bytes = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    bytes += part.value.byteLength;
    onBytes(bytes);
  }
}

async function fetchProgram(address, onBytes) {
  let response;
  try {
    response = await fetch(address, { credentials: "same-origin" });
  } catch (error) {
    throw new Explained(WORDS.notFetched(error.message));
  }
  if (!response.ok) {
    throw new Explained(WORDS.notFetched(`${response.status} ${response.statusText}`.trim()));
  }
  // Ignore errors here: compiling the original response reports an aborted download.
  count(response.clone(), onBytes).catch(() => {});
  // Streaming compilation needs this MIME type, and some servers do not send it. Browsers cache compiled code only for
  // the original response.
  const type = "application/wasm";
  if (response.headers.get("Content-Type") === type) return response;
  return new Response(response.body, { headers: { "Content-Type": type } });
}

async function importBindings(address) {
  try {
    return await import(address);
  } catch (error) {
    throw new Explained(WORDS.notFetched(error.message));
  }
}

/** Shows the download progress. Returns callbacks for new bytes and for the end of loading. */
function progressDisplay(total) {
  byId("loading").hidden = false;
  byId("loading-ways").hidden = true;
  byId("loading-retry").addEventListener("click", () => location.reload());
  let timer;
  let over = false;
  const waitForMore = () => {
    clearTimeout(timer);
    timer = setTimeout(() => showProblem(WORDS.stalled), STALL_MS);
  };
  waitForMore();
  return {
    arrived(bytes) {
      // Bytes may still arrive after a failed start. Once the program runs, the loading screen is gone.
      const progress = byId("loading-progress");
      if (over || !progress) return;
      const share = Math.min(bytes / total, 1);
      progress.value = share;
      byId("loading-words").textContent = WORDS.loading(Math.floor(share * 100));
      byId("loading-problem").textContent = "";
      byId("loading-retry").hidden = true;
      waitForMore();
    },
    ended() {
      clearTimeout(timer);
      over = true;
    },
  };
}

/** Shows a problem on the loading screen and offers a retry. */
function showProblem(words) {
  const problem = byId("loading-problem");
  if (!problem) {
    globalThis.lockscopePanic(words);
    return;
  }
  problem.replaceChildren(element("p", {}, words));
  byId("loading-retry").hidden = false;
  byId("loading-ways").hidden = false;
}

/** Resolves a URL against the page instead of this script. */
const seenFromHere = (address) => new URL(address, document.baseURI).href;

async function boot() {
  const { js, wasm, bytes } = byId("boot").dataset;
  const display = progressDisplay(Number(bytes));
  try {
    if (typeof WebAssembly !== "object") throw new Explained(WORDS.noWebAssembly);
    const [bindings, response] = await Promise.all([
      importBindings(seenFromHere(js)),
      fetchProgram(seenFromHere(wasm), display.arrived),
    ]);
    await bindings.default({ module_or_path: response });
  } catch (error) {
    // A panic during the start has already been shown, with its own message.
    if (panicked) return;
    console.error(error);
    // Firefox reports any interruption of streaming compilation under this name.
    const cutOff = error.name === "AbortError";
    const lostOnTheWay = cutOff || (error instanceof TypeError && /fetch|network|load/i.test(error.message));
    if (error instanceof Explained) showProblem(error.message);
    else if (lostOnTheWay) showProblem(WORDS.notFetched(error.message));
    else showProblem(WORDS.notStarted(error.message ?? String(error)));
    byId("loading")?.setAttribute("hidden", "");
    byId("loading-retry")?.focus();
  } finally {
    display.ended();
  }
}

// ---- Panics --------------------------------------------------------------------------------------------------------

let panicked = false;

function reportOf(message) {
  const build = document.querySelector('meta[name="lockscope-build"]')?.content ?? "unknown";
  return [message, "", `Link: ${location.href}`, `Build: ${build}`, `Browser: ${navigator.userAgent}`].join("\n");
}

async function copy(text, area, status) {
  try {
    await navigator.clipboard.writeText(text);
    status.textContent = WORDS.copied;
  } catch {
    // The browser denied access, or the context is insecure and has no clipboard.
    area.focus();
    area.select();
    status.textContent = WORDS.notCopied;
  }
}

function startOver() {
  // Only the fragment describes the run; without it the page opens at its beginning.
  history.replaceState(null, "", location.pathname + location.search);
  location.reload();
}

/** Shows the panic dialog. The program passes the panic's message and location. Later calls are ignored. */
globalThis.lockscopePanic = (message) => {
  if (panicked) return;
  panicked = true;
  console.error(`Lockscope panicked: ${message}`);
  const report = reportOf(message);
  const title = element("h2", { id: "panic-title", textContent: WORDS.panicTitle });
  const words = element("p", { id: "panic-words", textContent: WORDS.panic });
  const area = element("textarea", { id: "panic-report", readOnly: true, rows: 8, value: report });
  const label = element("label", { htmlFor: "panic-report", textContent: WORDS.report });
  const status = element("p", { role: "status" });
  const button = (text, onclick) => element("button", { type: "button", textContent: text, onclick });
  const reload = button(WORDS.reload, () => location.reload());
  const buttons = element(
    "p",
    { className: "panic-buttons" },
    reload,
    button(WORDS.startOver, startOver),
    button(WORDS.copy, () => copy(report, area, status)),
  );
  const dialog = element("dialog", { className: "panic" }, title, words, label, area, buttons, status);
  dialog.setAttribute("role", "alertdialog");
  dialog.setAttribute("aria-labelledby", "panic-title");
  dialog.setAttribute("aria-describedby", "panic-words");
  // The page behind is dead, so Escape must not close the dialog. Browsers without `closedby` fire `cancel` instead.
  dialog.setAttribute("closedby", "none");
  dialog.addEventListener("cancel", (event) => event.preventDefault());
  document.body.append(dialog);
  dialog.showModal();
  reload.focus();
};

/** Reports a trap that no panic preceded: a stack overflow or exhausted memory. */
function onUncaught(error) {
  const trapped = typeof WebAssembly === "object" && error instanceof WebAssembly.RuntimeError;
  // Browsers use different error classes for a stack overflow, so match the message.
  const stackRanOut = /call stack|recursion/i.test(error?.message);
  if (trapped || stackRanOut) globalThis.lockscopePanic(String(error));
}

addEventListener("error", (event) => onUncaught(event.error));
addEventListener("unhandledrejection", (event) => onUncaught(event.reason));

// ---- The start page, or a lesson -----------------------------------------------------------------------------------

let booted;

/** Loads the program, once. */
function load() {
  booted ??= boot();
}

/** Applies the reader's theme without the program, which loads late and never runs the start page. */
function colours() {
  let kept = null;
  try {
    kept = localStorage.getItem("lockscope.settings");
  } catch {
    // Storage may be blocked. The system theme is then the default.
  }
  const asked = /[?&]theme=(auto|light|dark)\b/.exec(location.search + location.hash);
  const theme = asked ?? /\btheme=(auto|light|dark)\b/.exec(kept ?? "");
  document.documentElement.dataset.theme = theme?.[1] ?? "auto";
}

/** The lesson id in a URL fragment. */
const lessonOf = (hash) => /^#\/lesson\/([a-z0-9-]+)(?:\?|$)/.exec(hash)?.[1];

/** Lessons that the server does not have. */
const missing = new Set();

/** Checks that an unlisted lesson exists, so the reader does not wait for the program in vain. */
async function ask(id) {
  try {
    const { status } = await fetch(`lessons/${id}.json`, { method: "HEAD", credentials: "same-origin" });
    if (status === 404) missing.add(id);
  } catch {
    // If this request fails, the program reports the problem.
  }
  if (missing.has(id) && lessonOf(location.hash) === id) show();
}

// The start page is detached during a lesson to keep the DOM small. This reference keeps it for later.
const home = byId("home");

/** Shows the start page or the lesson that the URL names. */
function show() {
  const { hash } = location;
  const id = lessonOf(hash);
  // The server knows nothing of a lesson from the reader's own file.
  const ownFile = /[?&;]file=1\b/.test(hash);
  const lesson = id && (ownFile || !missing.has(id));
  if (lesson) home.remove();
  else if (!home.isConnected) byId("app").before(home);
  byId("app").hidden = !lesson;
  if (lesson) {
    const read = byId("loading-read");
    if (read) read.href = `lessons/${id}.html`;
    if (!ownFile && !home.querySelector(`[href="#/lesson/${id}"]`)) ask(id);
    load();
  } else if (hash === "#/cases") {
    // A cached page of an earlier release has no home.js, and lists the cases below the lessons.
    byId("cases-title")?.scrollIntoView();
  }
  home.dispatchEvent(new CustomEvent("route", { detail: { lessonId: ownFile ? undefined : id } }));
}

colours();
show();
addEventListener("hashchange", show);
// Preload the program when the reader is about to open a lesson.
for (const sign of ["pointerover", "focusin", "touchstart"]) {
  home.addEventListener(sign, (event) => event.target.closest('[href^="#/lesson/"]') && load(), { passive: true });
}
