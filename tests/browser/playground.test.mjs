// The playground on the start page: the guided round, early presses, the keyboard, links, and a failed start.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { DIST, below, page, serveDist, shot } from "./lib.mjs";
import { openToday } from "./story.mjs";

const WINDOW = { viewport: { width: 1280, height: 720 } };

const playground = (tab) => tab.getByRole("region", { name: "Playground" });
const button = (tab, name) => playground(tab).getByRole("button", { name, exact: true });
const fix = (tab) => tab.getByRole("switch", { name: "Reject stale writes" });
const says = (tab, words) => playground(tab).locator("[aria-live] p:visible", { hasText: words }).waitFor();
const live = (tab) => tab.locator("#playground:not(:has([data-still]))").waitFor();
const hasFocus = (target) => target.evaluate((element) => element === document.activeElement);
const boxes = (tab) => tab.locator(".play-tabs, .play-switch, .play-stage, .cluster, .play-words, .doors")
  .evaluateAll((all) => all.map((part) => part.getBoundingClientRect().toJSON()));

/** A site that holds some files back until `release` is called. `release(404)` refuses them. */
async function held(t, files) {
  let release;
  const status = new Promise((resolve) => { release = resolve; });
  const intercept = async (request, response) => files.test(request.url) && await status && response.writeHead(await status).end();
  const server = await serveDist({ site: DIST, intercept });
  t.after(server.close);
  return { url: server.url, release };
}

async function openLive(open, options, address = "") {
  const tab = await openToday(open, address, options);
  await live(tab);
  return tab;
}

async function loseMoney(tab) {
  await button(tab, "Pause A").click();
  await says(tab, "Now wake A");
  await button(tab, "Wake A").click();
  await says(tab, /\$20/);
}

/** The number of animation frames that the page requests in 300 ms. */
const frames = (tab) => tab.evaluate(async () => {
  const pause = (ms) => new Promise((next) => { setTimeout(next, ms); });
  await pause(200);
  const real = globalThis.requestAnimationFrame;
  let count = 0;
  globalThis.requestAnimationFrame = (call) => {
    count += 1;
    return real(call);
  };
  await pause(300);
  globalThis.requestAnimationFrame = real;
  return count;
});

test("two presses lose money and one more saves it, and nothing moves meanwhile", { concurrency: true }, async (t) => {
  const tabs = { Lease: WINDOW, ZooKeeper: PHONE, Redlock: { ...WINDOW, reducedMotion: "reduce", colorScheme: "dark" } };
  await Promise.all(Object.entries(tabs).map(([name, options]) => t.test(name, page(async ({ open }) => {
    const tab = await openLive(open, options);
    await button(tab, name).click();
    await says(tab, "Now pause A");
    const places = await boxes(tab);
    assert.ok(places.at(-2).bottom <= tab.viewportSize().height, "the caption is on the first screen");
    await loseMoney(tab);
    await shot(tab, `playground-${name}`);
    assert.equal(await frames(tab), 0);
    await accessible(tab);
    await button(tab, "Why?").click();
    await playground(tab).getByRole("group", { name: /Sequence diagram/ }).waitFor();
    await button(tab, "Back").click();
    assert.deepEqual(await boxes(tab), places);
    await fix(tab).click();
    for (const words of ["The same run again", "stale write is rejected", "has tried again", "Now play as you like"]) await says(tab, words);
    assert.deepEqual(await boxes(tab), places);
  }))));
});

test("a press before the program shows at once and counts, and the takeover moves nothing", page(async ({ open, t }) => {
  const { url, release } = await held(t, /\.wasm/);
  const tab = await open("", { url, ...WINDOW });
  const places = await boxes(tab);
  await button(tab, "Redlock").click();
  assert.equal(await button(tab, "Redlock").getAttribute("aria-pressed"), "true");
  await button(tab, "Lease").click();
  await fix(tab).click();
  await button(tab, "Pause A").click();
  await says(tab, "Your press counts");
  release();
  await live(tab);
  assert.ok(await hasFocus(button(tab, "Wake A")));
  assert.ok(await fix(tab).isChecked());
  assert.deepEqual(await boxes(tab), places);
}));

test("a tab that is pressed before the program opens with it", page(async ({ open, t }) => {
  const { url, release } = await held(t, /\.wasm/);
  const tab = await open("", { url });
  await button(tab, "ZooKeeper").click();
  release();
  await button(tab, "Pause C").waitFor();
}));

test("the keyboard plays the guided round", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW);
  await says(tab, "Now pause A");
  await fix(tab).focus();
  await tab.keyboard.press("Tab");
  assert.ok(await hasFocus(button(tab, "Pause A")));
  await tab.keyboard.press("Enter");
  await says(tab, "Now wake A");
  await tab.keyboard.press("Enter");
  await says(tab, /\$20/);
  await tab.keyboard.press("Tab");
  assert.ok(await hasFocus(button(tab, "Why?")));
  await tab.keyboard.press("Shift+Tab");
  await tab.keyboard.press("Shift+Tab");
  await tab.keyboard.press("Space");
  await says(tab, "The same run again");
}));

test("a link opens the same moment, with its pause unfinished", page(async ({ open }) => {
  const tab = await openLive(open, { permissions: ["clipboard-read", "clipboard-write"] });
  await button(tab, "Redlock").click();
  await says(tab, "Now pause A");
  await button(tab, "Pause A").click();
  await says(tab, "Now wake A");
  await button(tab, "Copy link").click();
  await button(tab, "Copied").waitFor();
  const link = below(await tab.evaluate(() => navigator.clipboard.readText()));
  assert.match(link, /^#\/play\?/);
  const other = await openLive(open, {}, link);
  await says(other, "Now wake A");
  assert.equal(await other.locator(".play-stage").innerText(), await tab.locator(".play-stage").innerText());
  assert.equal(await other.getByRole("alert").count(), 0);
  await other.evaluate(() => { location.hash = location.hash.slice(0, -2); });
  await says(other, "This link does not open its run");
}));

test("no frames are drawn while time is stopped, out of sight or in another view", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?part=free&time=5s");
  assert.equal(await frames(tab), 0);
  await button(tab, "Play").click();
  assert.ok(await frames(tab) > 0);
  await tab.evaluate(() => scrollTo(0, 2000));
  assert.equal(await frames(tab), 0);
  await tab.getByRole("link", { name: "Teachers", exact: true }).click();
  assert.equal(await frames(tab), 0);
  await tab.getByRole("link", { name: "Lessons", exact: true }).click();
  await tab.evaluate(() => scrollTo(0, 0));
  assert.ok(await frames(tab) > 0);
  await button(tab, "Stop").click();
  assert.equal(await frames(tab), 0);
  await button(tab, "Start again").click();
  await says(tab, "Now pause A");
}));

for (const [what, files] of [["the program", /\.wasm/], ["its scenario", /playground\.json/]]) {
  test(`without ${what}, the playground says so and the page works`, page(async ({ open, trouble, t }) => {
    const { url, release } = await held(t, files);
    release(404);
    const tab = await open("", { url, started: false });
    await says(tab, "The simulation has not loaded");
    assert.deepEqual(await playground(tab).getByRole("button").allInnerTexts(), ["Try again"]);
    await tab.getByRole("link", { name: "Teachers", exact: true }).click();
    await tab.getByRole("heading", { name: "For teachers" }).waitFor();
    trouble.errors.length = 0;
  }));
}

test("without scripts the picture stays, and has no buttons", page(async ({ open }) => {
  const tab = await openToday(open, "", { javaScriptEnabled: false, started: false });
  assert.match(await playground(tab).innerText(), /\$100.*needs JavaScript/s);
  assert.equal(await playground(tab).getByRole("button").count(), 0);
}));
