// The site without a network, and across a release. The host really stops, and the browser really restarts.

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { after, before, describe, test } from "node:test";
import { isKept } from "./kept_page.mjs";
import { PHONE, button, dialog } from "./lesson_page.mjs";
import { DIST, SUB_PATH, TYPES, launchWithProfile, running, sample, serveDist, shot } from "./lib.mjs";
import { CASE_IDS, LESSON_IDS } from "./story.mjs";
import { showTools } from "./workbench.mjs";

const home = await readFile(join(DIST, "index.html"), "utf8");
const [FIRST_ID, FIRST_PROGRAM] = [/lockscope-build" content="(\w+)/.exec(home)[1], /program-\w+/.exec(home)[0]];
/** The next release is the same site with another id and another folder for its program. */
const [NEXT_ID, NEXT_PROGRAM] = ["0123456789abcdef", "program-0123456789abcdef"];

/** `isNext` tells which files the upload of the next release has reached. One lesson waits for the promise `held`. */
const host = { isDown: false, isNext: () => false, held: null };

async function intercept(request, response) {
  if (host.isDown) return request.socket.destroy();
  const name = new URL(request.url, "http://localhost").pathname.slice(SUB_PATH.length) || "index.html";
  if (name === "lessons/herd.html") await host.held;
  if (!host.isNext(name)) return false;
  const file = !name.startsWith(FIRST_PROGRAM) && await readFile(join(DIST, name.replace(NEXT_PROGRAM, FIRST_PROGRAM))).catch(() => null);
  if (!file) return response.writeHead(404).end();
  const namesRelease = /\.html$|^service-worker/.test(name);
  const body = namesRelease ? `${file}`.replaceAll(FIRST_ID, NEXT_ID).replaceAll(FIRST_PROGRAM, NEXT_PROGRAM) : file;
  return response.writeHead(200, { "Content-Type": TYPES[extname(name)], "Cache-Control": "no-store" }).end(body);
}

// Each test goes on from the state that the one before it has left.
describe("a phone that has saved the site", () => {
  let server, profile, browser;

  const restart = async () => {
    await browser?.close();
    browser = await launchWithProfile(profile, PHONE);
  };
  const open = async (address) => {
    const tab = await browser.newPage();
    await tab.goto(server.url + address);
    await running(tab);
    return tab;
  };
  const releaseOf = (tab) => tab.locator('meta[name="lockscope-build"]').getAttribute("content");
  const cacheCount = (tab) => tab.evaluate(async () => (await caches.keys()).length);

  /** Makes the browser look for a release now. Returns how that ended: `activated`, or `redundant` after a failure. */
  const update = (tab) => tab.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (!["activated", "redundant"].includes(worker.state)) await new Promise((next) => { worker.onstatechange = next; });
    return worker.state;
  });

  async function opensEvery(ids, release) {
    const tab = await open("");
    for (const id of ids) {
      await tab.goto(`${server.url}lessons/${id}.html`);
      await tab.locator(".stage[data-run-hash], #race").waitFor();
      assert.equal(await releaseOf(tab), release, id);
    }
    await tab.close();
  }

  before(async () => {
    [server, profile] = await Promise.all([serveDist({ site: DIST, intercept }), mkdtemp(join(tmpdir(), "lockscope-profile-"))]);
    await restart();
    let release;
    host.held = new Promise((resolve) => { release = resolve; });
    const tab = await open("");
    await tab.locator("#save-offline").click();
    await tab.getByRole("status").getByText("Saving for offline use").waitFor();
    release();
    await tab.getByRole("status").getByText("Ready offline").waitFor();
    await shot(tab, "ready-offline");
    host.isDown = true;
  });

  after(async () => {
    await browser?.close();
    await server.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  });

  test("opens lessons without a network, after a restart of the browser", async () => {
    await restart();
    // The last test looks for the pages of all lessons and cases.
    await opensEvery(sample([...LESSON_IDS, ...CASE_IDS], 18, 1), FIRST_ID);
  });

  test("also has old links, the workbench, the teacher's sheets, and the word on the start page", async () => {
    const old = await open("#/lesson/redlock?event=30&workbench=1");
    await old.locator(".edition", { hasText: "an older version" }).waitFor({ state: "attached" });
    await showTools(old);
    await old.goto(`${server.url}lessons/redlock-teacher.html`);
    await old.getByRole("heading", { name: "On the board" }).waitFor();
    await old.getByRole("link", { name: "Lockscope" }).click();
    await old.getByRole("status").getByText("Ready offline").waitFor();
    await old.getByRole("link", { name: "Evidence", exact: true }).last().click();
    await old.getByRole("heading", { name: "This page needs a network" }).waitFor();
    await old.close();
  });

  test("has the articles, the quiz, the cheat sheet and a problem", async () => {
    const tab = await open("");
    await button(tab, "Menu").click();
    await tab.getByRole("link", { name: "Article", exact: true }).click();
    await tab.locator("#pause [aria-valuetext]").press("ArrowRight");
    await tab.getByText("paused for 14.25 s").first().waitFor({ state: "attached" });
    await tab.getByRole("link", { name: "Open in the simulator" }).first().click();
    await tab.locator(".stage[data-run-hash]").waitFor();
    await tab.goto(server.url);
    await tab.getByRole("link", { name: /^Interview/ }).first().click();
    await tab.getByRole("link", { name: "Design a lock service", exact: true }).click();
    await tab.locator("#replica [aria-valuetext]").waitFor({ state: "attached" });
    await tab.goBack();
    await tab.getByRole("link", { name: "Read the cheat sheet", exact: true }).click();
    await tab.getByRole("heading", { name: "How it fails" }).waitFor();
    await tab.goBack();
    await tab.getByRole("link", { name: "Take the quiz", exact: true }).click();
    await tab.locator("#main").click();
    await tab.locator("button.answer").first().click();
    await tab.waitForFunction(() => Object.keys(localStorage).some((key) => key.endsWith("kept.quiz")));
    await tab.goto(`${server.url}interview.html`);
    await tab.getByText(/of your 1 predictions came true/).waitFor();
    await tab.goto(`${server.url}lessons/problem-pause.html`);
    await tab.getByRole("button", { name: /^Attack/ }).waitFor();
    await tab.close();
  });

  test("shows a half-uploaded release, and keeps the whole one for use without a network", async () => {
    const tab = await open("");
    Object.assign(host, { isDown: false, isNext: (name) => name !== "lessons/herd.html" });
    assert.equal(await update(tab), "activated");
    await opensEvery(["break-it"], NEXT_ID);
    host.isDown = true;
    await opensEvery(["break-it", "herd"], FIRST_ID);
    await tab.close();
  });

  test("takes the whole next release, while two tabs of the old one go on", async () => {
    const tabs = [await open("lessons/break-it.html"), await open("lessons/redlock.html")];
    Object.assign(host, { isDown: false, isNext: () => true });
    await (await open("")).getByRole("status").getByText("Ready offline").waitFor();
    host.isDown = true;
    await opensEvery(["break-it"], NEXT_ID);
    // Both tabs load their workbench only now, and the host no longer has it.
    for (const tab of tabs) {
      await tab.bringToFront();
      await showTools(tab);
      await button(tab, "Share").click();
      await dialog(tab).waitFor();
      assert.equal(await releaseOf(tab), FIRST_ID);
    }
    assert.equal(await cacheCount(tabs[0]), 2);
  });

  test("opens the lessons of the next release without a network, and has dropped the old one", async () => {
    await restart();
    await opensEvery(["break-it", "herd", "postgresql"], NEXT_ID);
    const lacking = await (await open("")).evaluate(async ([ids, release]) => {
      const isNext = (id) => fetch(`lessons/${id}.html`).then((page) => page.text()).then((text) => text.includes(release), () => false);
      return (await Promise.all(ids.map(async (id) => (await isNext(id) ? [] : [id])))).flat();
    }, [[...LESSON_IDS, ...CASE_IDS], NEXT_ID]);
    assert.deepEqual(lacking, []);
    assert.equal(await cacheCount(await open("")), 1);
  });
});

describe("a phone that has only read some pages", () => {
  const PAGES = ["", "article.html", "lessons/herd.html", "interview.html"];
  const KEPT_WITH_INTERVIEW = ["cheat-sheet.html", "model-answers.html"];
  let server, profile, browser;
  const requested = new Set();

  before(async () => {
    Object.assign(host, { isDown: false, isNext: () => false });
    const noting = (request, response) => requested.add(request.url) && intercept(request, response);
    [server, profile] = await Promise.all([serveDist({ site: DIST, intercept: noting }), mkdtemp(join(tmpdir(), "lockscope-profile-"))]);
    browser = await launchWithProfile(profile, PHONE);
    for (const address of PAGES) {
      const tab = await browser.newPage();
      await tab.goto(server.url + address);
      await isKept(tab);
      await tab.close();
    }
    await browser.close();
    browser = await launchWithProfile(profile, PHONE);
  });

  after(async () => {
    await browser?.close();
    await server.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  });

  test("opens them again without a network, and has downloaded no other page", async () => {
    assert.deepEqual([...requested].filter((url) => url.endsWith(".html") && !["index.html", ...PAGES, ...KEPT_WITH_INTERVIEW].includes(url.slice(SUB_PATH.length))), []);
    host.isDown = true;
    const tab = await browser.newPage();
    await tab.goto(server.url);
    await tab.locator(".stage[data-run-hash]").waitFor();
    await tab.goto(`${server.url}article.html`);
    await tab.locator("#pause [aria-valuetext]").press("ArrowRight");
    await tab.getByText("paused for 14.25 s").first().waitFor({ state: "attached" });
    await tab.goto(`${server.url}lessons/herd.html`);
    await tab.locator(".stage[data-run-hash], #race").waitFor();
    await tab.goto(`${server.url}interview.html`);
    await tab.getByRole("link", { name: "Start the short round" }).click();
    await button(tab, "Show the answer").click();
    await tab.locator("figure svg:visible").waitFor();
    await tab.goto(`${server.url}model-answers.html#seat-hold`);
    await tab.getByText("CREATE TABLE seats").waitFor();
    await tab.goto(`${server.url}cheat-sheet.html`);
    await tab.getByRole("heading", { name: "How it fails" }).waitFor();
    await tab.goto(`${server.url}lessons/redlock.html`);
    await tab.getByRole("heading", { name: "This page needs a network" }).waitFor();
  });

  test("saves the site and the reader's work from the article's menu", async () => {
    host.isDown = false;
    const tab = await browser.newPage();
    await tab.goto(`${server.url}article.html`);
    await button(tab, "Menu").click();
    await button(tab, "Save for offline use").waitFor();
    await shot(tab, "offline-menu");
    await button(tab, "Save for offline use").click();
    await tab.getByRole("status").getByText("Ready offline").waitFor();
    assert.equal(await tab.evaluate(async () => (await caches.keys()).length), 1);
    host.isDown = true;
    await tab.getByRole("link", { name: "Save my work" }).click();
    await button(tab, "Save to a file").waitFor();
  });
});
