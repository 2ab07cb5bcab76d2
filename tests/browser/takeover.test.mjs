// A lesson's own address: the static page comes first, and the program takes it over in place.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, hash, sideways } from "./lesson_page.mjs";
import { DIST, below, page, running, serveDist, shot } from "./lib.mjs";
import { address, atRest, ignorePending } from "./rest.mjs";
import { nextSlide, openToday, reaches } from "./story.mjs";
import { shareMore } from "./workbench.mjs";

const FIRST = "lessons/break-it.html";

/** Opens an address while the host holds the program back. `release` lets it through. */
async function openWaiting({ open, t }, address, options) {
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  // Holding the chunks back too would take all six of the browser's connections.
  const server = await serveDist({ site: DIST, intercept: (request) => request.url.endsWith("lockscope_bg.wasm") && held });
  t.after(server.close);
  const tab = await open(address, { url: server.url, started: false, ignoring: ["program"], ...options });
  return {
    tab,
    release() {
      ignorePending(tab);
      release();
    },
  };
}

for (const [size, options] of Object.entries({ window: {}, phone: PHONE })) {
  test(`${size}: words and picture stand before the program, and keep their places`, page(async (visit) => {
    const { tab, release } = await openWaiting(visit, FIRST, options);
    const marks = [tab.locator("h1:visible"), tab.locator(".slide .prose p").last(), tab.locator(".data-tier .node-name")];
    const look = () => Promise.all(marks.map(async (mark) => ({ text: await mark.textContent(), ...(await mark.boundingBox()) })));
    const before = await look();
    assert.equal(await sideways(tab), 0);
    await accessible(tab);
    await shot(tab, `opening-${size}`);
    release();
    await running(tab);
    for (const [index, now] of (await look()).entries()) {
      const was = before[index];
      assert.equal(now.text.replace(/\s/g, " "), was.text.replace(/\s/g, " "));
      assert.ok(Math.hypot(now.x - was.x, now.y - was.y) <= 12, JSON.stringify([was, now]));
    }
    assert.equal(await tab.locator(".static-part").count(), 0);
  }));
}

for (const [how, press] of Object.entries({ tap: (tab) => tab.locator(".opening .main-button").tap(), Space: (tab) => tab.keyboard.press("Space") })) {
  test(`${how}: a press before the program shows that it was taken, and is carried out once`, page(async (visit) => {
    const { tab, release } = await openWaiting(visit, "lessons/lease-expiration.html", { ...PHONE, reducedMotion: "reduce" });
    await press(tab);
    await press(tab);
    await tab.locator("#pressed").waitFor();
    await accessible(tab);
    release();
    await running(tab);
    await reaches(tab, "add-check");
  }));
}

test("a reader who turns to the text keeps it when the program arrives", page(async (visit) => {
  const { tab, release } = await openWaiting(visit, FIRST);
  await tab.getByRole("link", { name: "Read as one page" }).click();
  release();
  await atRest(tab);
  assert.ok(await tab.locator(".frame .still").first().isVisible());
  await tab.getByRole("link", { name: /^See .* in the simulation$/ }).nth(2).click();
  await running(tab);
  await tab.goBack();
  await tab.getByRole("link", { name: "Open the simulation" }).waitFor();
}));

test("the address stays plain until the learner moves, and then holds the moment", page(async ({ open }) => {
  const tab = await openToday(open, FIRST);
  await atRest(tab);
  assert.equal(below(await address(tab)), FIRST);
  const part = await nextSlide(tab);
  await tab.waitForURL(new RegExp(`break-it\\.html#v=.*part=${part}`));
  await tab.reload();
  await reaches(tab, part);
}));

test("an old address leads to the lesson's page, and Back leaves it", page(async ({ open }) => {
  const tab = await openToday(open, "#/cases");
  await tab.evaluate(() => { location.hash = "#/lesson/redlock?part=majority"; });
  await reaches(tab, "majority");
  assert.match(below(await address(tab)), /^lessons\/redlock\.html#/);
  assert.equal(await hash(tab), await hash(await openToday(open, "lessons/redlock.html#part=majority")));
  await tab.goBack();
  await tab.getByRole("heading", { level: 1, name: "Cases from real software" }).waitFor();
}));

test("a place in the text opens the text, and starts no program", page(async ({ open, trouble }) => {
  const tab = await openToday(open, `${FIRST}#lost`, { started: false });
  const { y } = await tab.locator("#lost").boundingBox();
  assert.ok(y >= 0 && y < 400, `${y}`);
  assert.deepEqual(trouble.requests.filter((url) => url.endsWith("/lockscope.js")), []);
}));

test("Share leads to the text, and an untouched lesson prints it", page(async ({ open }) => {
  const tab = await openToday(open, FIRST);
  await tab.emulateMedia({ media: "print" });
  await tab.getByRole("heading", { name: "Draw it yourself" }).waitFor();
  assert.equal(await tab.locator("h1:visible").count(), 1);
  await tab.emulateMedia({ media: "screen" });
  await shareMore(tab);
  await tab.getByRole("link", { name: "Read as one page" }).click();
  await tab.getByRole("link", { name: "Open the simulation" }).click();
  await running(tab);
}));

test("a link to a lesson has a preview with title, words and picture", page(async ({ open }) => {
  const tab = await openToday(open, FIRST, { started: false, javaScriptEnabled: false });
  const said = (name) => tab.locator(`meta[property="og:${name}"]`).getAttribute("content");
  assert.equal(await said("title"), "A GC pause and a lost update");
  assert.equal(await said("description"), await tab.locator("#read .hook").textContent());
  // The site that Pages tests names the picture by its public address.
  const picture = (await said("image")).replace(/^https?:.*\/previews\//, "../previews/");
  const png = await (await tab.request.get(new URL(picture, tab.url()).href)).body();
  assert.deepEqual([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ["PNG", 1200, 630]);
}));
