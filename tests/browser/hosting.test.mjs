// A teacher's site of one lesson on a host: updates, faults in saving, removal, and neighbours on one origin.

import assert from "node:assert/strict";
import { appendFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "./engines/poll.mjs";
import { imitate } from "./hosts.mjs";
import { installed } from "./installed.mjs";
import { ROOT, page, running, sample, shot } from "./lib.mjs";
import { eachSlide, main } from "./story.mjs";
import { addEdits, showTools } from "./workbench.mjs";

const LESSON = "lessons/slow-deposit.html";
const [READY, NOT_SAVED] = ["Ready offline", "Not saved for offline use"];

/** Presses the button on a first visit. A site that was saved before looks after itself. */
async function saveOffline(tab) {
  await tab.locator("#offline:not(:empty), #save-offline:not([hidden])").first().waitFor();
  if (await tab.locator("#offline").innerText() === "") await tab.getByRole("button", { name: /^Save for offline use \(at most \d+ MB\)$/ }).click();
}

/** Wraps a test that starts with "Release 1" on a host, and a tab that has not seen it. */
const published = (kind, body, folder = "") => page(async ({ open, trouble, t }) => {
  const teacher = await installed(t);
  await teacher.lockscope("new");
  async function publish(title, to = folder) {
    await writeFile(teacher.path("my-lessons/course.toml"), `title = "${title}"`);
    await teacher.change("my-lessons/01-slow-deposit.md", /^title = .*/m, `title = "Lesson of ${title}"`);
    await teacher.lockscope("build", "my-lessons", "--out", `host/${to}`);
  }
  await publish("Release 1");
  const host = await imitate(t, kind, teacher.path("host"));
  const url = host.url + folder;
  const tab = await open("favicon.svg", { url, started: false, serviceWorkers: "allow", reducedMotion: "reduce" });
  async function sees(address, heading, status) {
    await tab.goto(url + address);
    await tab.getByRole("heading", { level: 1, name: heading, exact: true }).waitFor();
    if (status) await saveOffline(tab);
    if (status) assert.equal(await tab.locator("#offline", { hasText: /^(Ready|Not)/ }).innerText(), status);
    if (heading.startsWith("Lesson")) await main(tab).waitFor();
  }
  await body({ ...teacher, publish, host, url, tab, sees });
  // The browser logs each missing file.
  trouble.errors = trouble.errors.filter((error) => error.startsWith("thrown"));
});

for (const [kind, folder] of sample([["github", "course/"], ["cloudflare", ""], ["netlify", ""]], 2, 0)) {
  test(`on ${kind}, an update shows at once, a wrong address leads on, and the site works offline`, published(kind, async ({ publish, host, url, tab, sees }) => {
    await sees("", "Release 1", READY);
    await publish("Release 2");
    await sees("", "Release 2", READY);
    await sees("lessons/nope.html", "There is no such page");
    await tab.waitForFunction((home) => document.querySelector("a.primary").href.replace(/index\.html$/, "") === home, url);
    await shot(tab, "not-found");
    await tab.goto(`${url}#/lesson/nope`);
    await tab.getByText("There is no lesson “nope” here.").waitFor();
    host.state = "down";
    for (const address of [LESSON, "lessons/slow-deposit"]) await sees(address, "Lesson of Release 2");
  }, folder));
}

test("a release without its teacher's sheet is saved, and serves while the host fails or is silent", published("plain", async ({ publish, path, host, sees }) => {
  await sees("", "Release 1", READY);
  await publish("Release 2");
  await rm(path("host/lessons/slow-deposit-teacher.html"));
  await sees("lessons/slow-deposit-teacher.html", "There is no such page");
  await sees("", "Release 2", READY);
  for (host.state of ["down", "failing", "silent"]) await sees("", "Release 2", READY);
}));

test("a release that cannot be saved shows online, also to a visitor with the worker of 0.2.0", published("plain", async ({ publish, change, path, host, tab, sees }) => {
  const [worker, release] = [path("host/service-worker.js"), /\{"(?:files|id)":.*?"\}\}?(?=[;,](?!"))/];
  const released = await readFile(join(ROOT, "tests/released/service-worker.js"), "utf8");
  await writeFile(worker, released.replace('{ id: "", files: {} }', release.exec(await readFile(worker, "utf8"))[0]));
  await sees("", "Release 1", READY);
  async function publishAltered(title) {
    // Without their hashes, the build does not notice that this test has changed its files.
    await change("host/.lockscope-files", /\t.*/g, "");
    await publish(title);
    await appendFile(path("host/lessons/slow-deposit.json"), " ");
  }
  await tab.evaluate(() => { navigator.serviceWorker.oncontrollerchange = () => { globalThis.isReplaced = true; }; });
  await publishAltered("Release 2");
  await tab.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  await tab.waitForFunction(() => globalThis.isReplaced);
  await sees("", "Release 2", NOT_SAVED);
  await publishAltered("Release 3");
  await sees("", "Release 3", NOT_SAVED);
  await sees(LESSON, "Lesson of Release 3");
  host.state = "down";
  await sees(LESSON, "Lesson of Release 1");
}));

for (const kind of ["plain", "cloudflare"]) {
  test(`a site that has left a ${kind} host leaves the browser too`, published(kind, async ({ path, tab, sees }) => {
    await sees("", "Release 1", READY);
    await rm(path("host"), { recursive: true });
    await mkdir(path("host"));
    await writeFile(path("host/index.html"), "<h1>The course has moved</h1>");
    await sees("", "The course has moved");
    const left = () => tab.evaluate(async () => (await caches.keys()).length + (await navigator.serviceWorker.getRegistrations()).length);
    await eventually(async () => assert.equal(await left(), 0));
  }));
}

test("a first visit says so if the browser has no room for the site", published("plain", async ({ url, tab, sees }) => {
  const browser = await tab.context().newCDPSession(tab);
  await browser.send("Storage.overrideQuotaForOrigin", { origin: new URL(url).origin, quotaSize: 300_000 });
  await sees("", "Release 1", NOT_SAVED);
  await sees(LESSON, "Lesson of Release 1");
}));

test("saving begins after the first use, and under saveData only by its button", published("plain", async ({ tab, sees }) => {
  await tab.clock.install();
  async function savesAfter(use) {
    await tab.locator("#save-offline").waitFor();
    await use?.();
    await tab.clock.fastForward(60_000);
    return await tab.locator("#offline").innerText() !== "";
  }
  const press = () => tab.keyboard.press("Shift");
  await tab.addInitScript(() => Object.defineProperty(navigator.connection, "saveData", { value: location.search === "?little" }));
  await sees("?little", "Release 1");
  assert.equal(await savesAfter(press), false);
  await sees("", "Release 1");
  assert.deepEqual([await savesAfter(), await savesAfter(press)], [false, true]);
  await tab.locator("#offline", { hasText: READY }).waitFor();
  await sees("?little", "Release 1", READY);
}));

test("`serve` does not claim that a finished site is saved", page(async ({ open, t }) => {
  const { lockscope, serve } = await installed(t);
  await lockscope("new");
  await lockscope("build", "my-lessons");
  const tab = await open("", { url: await serve("site"), serviceWorkers: "allow" });
  await saveOffline(tab);
  await tab.getByText(NOT_SAVED).waitFor();
}));

test("two sites on one origin keep their work apart, and both read what 0.2.0 has stored", published("plain", async ({ publish, url, tab, sees }) => {
  await publish("Other", "b");
  await tab.goto(url + LESSON);
  await running(tab);
  await eachSlide(tab, () => {});
  await addEdits(tab, "at 5s crash client-b");
  await tab.waitForFunction(() => Object.values(localStorage).join().includes("client-b"));
  async function workAt(site, title) {
    await sees(`../${site}/`, title);
    const done = await tab.locator(".card-done").count();
    await tab.goto(`${url}../${site}/${LESSON}`);
    await running(tab);
    await showTools(tab);
    return [done, await tab.locator(".branch-name", { hasText: "Client B" }).count()];
  }
  assert.deepEqual([await workAt("b", "Other"), await workAt("a", "Release 1")], [[0, 0], [1, 1]]);

  await tab.goto(`${url}favicon.svg`);
  await tab.evaluate(() => {
    const own = Object.entries(localStorage).filter(([key]) => key.startsWith("/a/"));
    localStorage.clear();
    for (const [key, value] of own) localStorage.setItem(key.slice("/a/".length), value);
  });
  assert.deepEqual(await workAt("b", "Other"), [1, 1]);
  await tab.evaluate(() => globalThis.lockscope.siteStorage().removeItem("lockscope.done.slow-deposit"));
  assert.deepEqual([await workAt("b", "Other"), await workAt("a", "Release 1")], [[0, 1], [1, 1]]);
}, "a/"));
