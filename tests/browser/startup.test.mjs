// Start-up: the page loads below any path, explains a failed load, and reports its own panics.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { SUB_PATH, TESTED, below, page, serveDist, shot } from "./lib.mjs";
import { address } from "./rest.mjs";

const heading = (tab) => tab.getByRole("heading", { level: 1, name: "Break a distributed lock" });

test("the page starts below a sub-path, without errors and without another host", page(async ({ open }) => {
  const tab = await open();
  await heading(tab).waitFor();
  assert.equal(await tab.title(), "Lockscope");
  await shot(tab, "start");
  // The program loads while the reader chooses.
  await tab.waitForFunction(() => performance.getEntriesByType("resource").some((entry) => entry.name.endsWith(".wasm")));
  await tab.getByRole("link", { name: /Break it in sixty seconds/ }).first().click();
  await tab.locator(".stage").waitFor();
  assert.equal(below(await address(tab)), "lessons/break-it.html");
  await tab.goBack();
  await heading(tab).waitFor();
  assert.equal(await tab.title(), "Lockscope");
}));

test("without JavaScript the page says what it is and what it needs", page(async ({ open }) => {
  const tab = await open("", { javaScriptEnabled: false, started: false });
  await heading(tab).waitFor();
  assert.match(await tab.locator("body noscript").innerText(), /JavaScript is switched off/);
  await tab.getByRole("link", { name: /^Fencing tokens/ }).click();
  await tab.getByRole("heading", { level: 1, name: "Fencing tokens" }).waitFor();
  await tab.goBack();
  assert.equal(await tab.locator("progress").isVisible(), false);
  await shot(tab, "no-script");
}));

/** A server that overrides some files. */
async function strangeServer(t, files, answer) {
  const server = await serveDist({
    intercept: (request, response) => {
      if (!files.test(new URL(request.url, "http://localhost").pathname)) return false;
      answer(response);
      return true;
    },
  });
  t.after(() => server.close());
  return server.url;
}

const missing = (response) => response.writeHead(404).end();
const broken = (response) => response.writeHead(200, { "Content-Type": "application/wasm" }).end("not a program");

for (const [what, files, answer, words] of [
  ["a missing program", /\.wasm$/, missing, /could not be loaded \(404/],
  ["a broken program", /\.wasm$/, broken, /could not start it/],
  ["a missing module of bindings", /\/lockscope\.js$/, missing, /could not be loaded/],
]) {
  test(`${what} is explained, with a button to try again`, page(async ({ open, trouble, t }) => {
    const url = await strangeServer(t, files, answer);
    const tab = await open("#/lesson/break-it", { url, started: false });
    const alert = tab.getByRole("alert").filter({ hasText: words });
    await alert.waitFor();
    const retry = tab.getByRole("button", { name: "Try again" });
    assert.equal(await retry.evaluate((button) => button === document.activeElement), true);
    await accessible(tab);
    await shot(tab, what.replaceAll(" ", "-"));

    const before = trouble.requests.length;
    await retry.click();
    await alert.waitFor();
    assert.ok(trouble.requests.length > before, "trying again asks the server again");
    // The lesson's text stands under the explanation.
    await tab.getByRole("heading", { level: 1, name: "Break it in sixty seconds" }).waitFor();
    trouble.errors.length = 0;
  }));
}

test("a page that a cache kept from an earlier release starts, and from a server that knows no type for the program", page(async ({ open, t }) => {
  const url = await strangeServer(t, /(\/|boot\.mjs|\.wasm)$/, async (response) => {
    const name = new URL(response.req.url, "http://localhost").pathname.slice(SUB_PATH.length);
    const type = { "": "text/html", "boot.mjs": "text/javascript" }[name] ?? "application/octet-stream";
    const file = await readFile(join(TESTED, name || "index.html"));
    response.writeHead(200, { "Content-Type": type }).end(name ? file : `${file}`.replace("boot.js?", "boot.mjs?").replace(/<script[^>]*home\.js.*/, ""));
  });
  const tab = await open("./#/lesson/herd?workbench=1", { url });
  await tab.locator(".workbench").waitFor();
}));

test("a cached start page that knows no chunks gives way to today's", page(async ({ open, t }) => {
  let visits = 0;
  const url = await strangeServer(t, /\/$/, async (response) => {
    const file = await readFile(join(TESTED, "index.html"), "utf8");
    visits += 1;
    response.writeHead(200, { "Content-Type": "text/html" }).end(visits === 1 ? file.replace("data-modules", "data-js") : file);
  });
  const tab = await open("./#/teachers", { url, started: false });
  await tab.waitForFunction(() => document.querySelector("#boot")?.dataset.modules);
  assert.equal(visits, 2);
}));

test("what Firefox says of a lost connection and of a stack that ran out is understood", page(async ({ open, trouble }) => {
  const tab = await open("");
  await tab.addInitScript(() => {
    WebAssembly.instantiateStreaming = async () => { throw new DOMException("The operation was aborted.", "AbortError"); };
  });
  await tab.goto(`${tab.url()}lessons/break-it.html`);
  await tab.getByRole("alert").filter({ hasText: /could not be loaded/ }).waitFor();
  await tab.evaluate(() => {
    const error = Object.assign(new Error("too much recursion"), { name: "InternalError" });
    dispatchEvent(new ErrorEvent("error", { error }));
  });
  await tab.getByRole("alertdialog", { name: "Lockscope has stopped" }).waitFor();
  trouble.errors.length = 0;
}));

test("a browser without WebAssembly is told so, and gets the whole lesson as text", page(async ({ open }) => {
  // A page script cannot remove WebAssembly before boot.js runs, so the tab opens on nothing first.
  const tab = await open();
  await tab.addInitScript(() => { delete globalThis.WebAssembly; });
  await tab.goto(`${tab.url()}lessons/break-it.html`);
  await tab.getByRole("alert").filter({ hasText: /no WebAssembly/ }).waitFor();
  assert.ok((await tab.locator(".frame .still:visible").count()) >= 8);
  assert.equal(await tab.getByRole("link", { name: /simulation/ }).or(tab.getByRole("button")).count(), 0);
  await shot(tab, "no-webassembly");
}));

test("a panic covers the page with a report to copy and a way back", page(async ({ open, trouble }) => {
  const tab = await open("#some-run", { permissions: ["clipboard-read", "clipboard-write"] });
  await tab.evaluate(() => globalThis.lockscope.showPanic("a made-up panic at src/nowhere.rs:1:2"));
  const dialog = tab.getByRole("alertdialog", { name: "Lockscope has stopped" });
  await dialog.waitFor();
  const reload = dialog.getByRole("button", { name: "Reload at this link" });
  assert.equal(await reload.evaluate((button) => button === document.activeElement), true);
  await accessible(tab);
  await shot(tab, "panic");

  await dialog.getByRole("button", { name: "Copy report" }).click();
  await dialog.getByText("Copied.").waitFor();
  const report = await tab.evaluate(() => navigator.clipboard.readText());
  assert.match(report, /a made-up panic at src\/nowhere\.rs:1:2/);
  assert.match(report, /Link: http.*#some-run/);
  assert.match(report, /Build: [0-9a-f]{16}/);
  assert.match(report, /Browser: .*Chrome/);

  await tab.keyboard.press("Escape");
  await tab.keyboard.press("Escape");
  await tab.evaluate(() => globalThis.lockscope.showPanic("a second one"));
  assert.equal(await tab.getByRole("alertdialog").count(), 1);
  assert.equal(await dialog.isVisible(), true);

  await dialog.getByRole("button", { name: "Start over" }).click();
  await heading(tab).waitFor();
  await dialog.waitFor({ state: "detached" });
  assert.equal(new URL(await address(tab)).hash, "");
  trouble.errors.length = 0;
}));
