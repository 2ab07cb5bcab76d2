// @ts-nocheck
// Reports a crash of the program. It does not depend on the program, so it still works afterwards.

import { element } from "./site.js";

const WORDS = {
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

/** Whether the dialog is open. */
export let panicked = false;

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
export function showPanic(message) {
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
}

/** Reports a trap that no panic preceded: a stack overflow or exhausted memory. */
function onUncaught(error) {
  const trapped = typeof WebAssembly === "object" && error instanceof WebAssembly.RuntimeError;
  // Browsers use different error classes for a stack overflow, so match the message.
  const stackRanOut = /call stack|recursion/i.test(error?.message);
  if (trapped || stackRanOut) showPanic(String(error));
}

addEventListener("error", (event) => onUncaught(event.error));
addEventListener("unhandledrejection", (event) => onUncaught(event.reason));
