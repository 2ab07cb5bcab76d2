// What a lesson downloads, and what happens while a chunk of the program is on its way or missing.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isKept } from "./kept_page.mjs";
import { button, dialog, verdict } from "./lesson_page.mjs";
import { DIST, page, serveDist } from "./lib.mjs";
import { compressingHost } from "./slow_line.mjs";
import { eachSlide, nextSlide, reaches } from "./story.mjs";

const LESSON = "lessons/break-it.html";
const BUDGET_BYTES = 905_000;
const WORKBENCH = /split_workbench\.wasm$/;

/** A site that holds some files back. `gate.state` is `"closed"` (404), `"open"`, or a promise that delays them. */
async function gated(t, files, state) {
  const gate = { state };
  const server = await serveDist({
    site: DIST,
    intercept: async (request, response) => files.test(request.url) && (await gate.state) === "closed" && response.writeHead(404).end(),
  });
  t.after(server.close);
  return { url: server.url, gate };
}

test("the first lesson downloads at most 905 kB, and no other system", page(async ({ open, t }) => {
  const host = await compressingHost(DIST);
  t.after(host.close);
  await host.drained(await open("lessons/lease-expiration.html", { url: host.url }));
  const bytes = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  t.diagnostic(`${bytes} bytes in ${host.sent.length} files`);
  assert.ok(bytes <= BUDGET_BYTES, `${bytes} bytes. Does the story call the workbench's code directly? ${JSON.stringify(host.sent)}`);
  assert.deepEqual(host.sent.map(({ name }) => name).join().match(/split_\w+/g), null);
}));

test("keeping the first lesson for offline use takes only the worker's script and the page itself", page(async ({ open, t }) => {
  const host = await compressingHost(DIST);
  t.after(host.close);
  const tab = await open("lessons/lease-expiration.html", { url: host.url, serviceWorkers: "allow" });
  await isKept(tab);
  const names = host.sent.map(({ name }) => name);
  assert.deepEqual(names.filter((name, index) => names.indexOf(name) < index), ["lessons/lease-expiration.html"]);
  assert.deepEqual(names.join().match(/split_\w+/g), null);
}));

test("an embedded first lesson stays under 1 MB to its end", page(async ({ open, t }) => {
  const host = await compressingHost(DIST);
  t.after(host.close);
  const tab = await open("lessons/lease-expiration.html?stage=1", { url: host.url, reducedMotion: "reduce" });
  await eachSlide(tab, () => {});
  await host.drained(tab);
  const bytes = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  t.diagnostic(`${bytes} bytes in ${host.sent.length} files`);
  assert.ok(bytes < 1_000_000, `${bytes} bytes: ${JSON.stringify(host.sent)}`);
}));

test("the workbench loads when the pointer reaches its switch, and not before", page(async ({ open, trouble, t }) => {
  const { url } = await gated(t, /^$/);
  const tab = await open(LESSON, { url, reducedMotion: "reduce", explores: true });
  await nextSlide(tab);
  await nextSlide(tab);
  assert.ok(!trouble.requests.some((request) => WORKBENCH.test(request)));
  const requested = tab.waitForRequest(WORKBENCH);
  await tab.getByRole("switch", { name: "Workbench" }).hover();
  await requested;
}));

test("a visit to the start page without a press downloads at most 1.5 MB", page(async ({ open, t }) => {
  const host = await compressingHost(DIST);
  t.after(host.close);
  const tab = await open("", { url: host.url, serviceWorkers: "allow" });
  await tab.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => name.includes("style.css")));
  await isKept(tab);
  await host.drained(tab);
  const bytes = host.sent.reduce((sum, file) => sum + file.bytes, 0);
  t.diagnostic(`${bytes} bytes in ${host.sent.length} files`);
  assert.ok(bytes <= 1_500_000, `${bytes} bytes`);
  assert.match((await tab.evaluate(() => caches.keys())).join(), /^lockscope-read [^,]+$/);
}));

test("no module keeps the linker's sections", () => {
  for (const file of readdirSync(DIST, { recursive: true }).filter((name) => name.endsWith(".wasm"))) {
    const module = new WebAssembly.Module(readFileSync(join(DIST, file)));
    for (const section of ["linking", "reloc.CODE", "reloc.DATA"]) assert.equal(WebAssembly.Module.customSections(module, section).length, 0, `${file}: ${section}`);
  }
});

test("a lesson of another system requests few files, and each once", page(async ({ open, trouble, t }) => {
  const { url } = await gated(t, /^$/);
  await open("lessons/zookeeper-recipe.html", { url });
  const files = trouble.requests.filter((request) => /\.(wasm|json)/.test(request));
  assert.deepEqual(files, [...new Set(files)]);
  assert.deepEqual(files.join().match(/split_\w+/g), ["split_shapes", "split_zookeeper"]);
  assert.ok(files.length <= 10, files.join("\n"));
}));

test("the whole story plays without the workbench, and a tool says what it lacks", page(async ({ open, trouble, t }) => {
  const { url, gate } = await gated(t, WORKBENCH, "closed");
  const tab = await open(LESSON, { url, reducedMotion: "reduce" });
  await eachSlide(tab, async (slide) => {
    if (slide === "lost") assert.match(await verdict(tab).innerText(), /Lost update/);
  });
  await button(tab, "Share").click();
  await tab.locator(".notice", { hasText: "The tools could not be loaded" }).waitFor();
  gate.state = "open";
  await button(tab, "Share").click();
  await dialog(tab).waitFor();
  // The browser logs the missing file.
  trouble.errors.length = 0;
}));

test("the verdict's explanation waits for a slow workbench", page(async ({ open, t }) => {
  let release;
  const { url } = await gated(t, WORKBENCH, new Promise((resolve) => { release = resolve; }));
  const tab = await open(LESSON, { url, reducedMotion: "reduce", ignoring: ["workbench", "focus"] });
  await eachSlide(tab, async (slide) => {
    if (slide !== "lost") return;
    await verdict(tab).getByRole("button").first().click();
    const details = tab.locator("#verdict-details");
    await details.filter({ hasText: "Loading…" }).waitFor();
    release();
    await details.filter({ hasText: "overwrote" }).waitFor();
    await tab.keyboard.press("Escape");
  });
}));

test("a tool waits for a slow workbench, and the story goes on meanwhile", page(async ({ open, t }) => {
  let release;
  const { url } = await gated(t, WORKBENCH, new Promise((resolve) => { release = resolve; }));
  const tab = await open(LESSON, { url, reducedMotion: "reduce", ignoring: ["workbench", "focus"], explores: true });
  await tab.getByRole("switch", { name: "Workbench" }).click();
  await tab.getByRole("status").filter({ hasText: "Loading…" }).waitFor();
  await tab.keyboard.down("PageDown");
  await tab.locator("#lesson", { has: tab.getByRole("button", { name: "Previous part", exact: true }) }).waitFor();
  release();
  await tab.getByRole("tab", { name: "Change" }).waitFor();
}));

test("a missing system is explained, and trying again opens the lesson", page(async ({ open, trouble, t }) => {
  const { url, gate } = await gated(t, /(split_redlock|small_chunks)\.wasm$/, "closed");
  const tab = await open("lessons/redlock.html#part=majority", { url });
  await tab.getByRole("alert").filter({ hasText: "servers of this lesson could not be loaded" }).waitFor();
  gate.state = "open";
  await button(tab, "Try again").click();
  await reaches(tab, "majority");
  trouble.errors.length = 0;
}));
