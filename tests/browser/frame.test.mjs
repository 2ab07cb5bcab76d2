// Lessons in frames of a course page on another origin.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { test } from "node:test";
import { PHONE, button } from "./lesson_page.mjs";
import { page, shot } from "./lib.mjs";
import { drawn, painted } from "./rest.mjs";
import { TODAY, nextSlide, openToday } from "./story.mjs";

/** Each frame has words or a picture that could scroll, or a question that would take the focus. */
const FRAMES = [["break-it.html#part=question.1", 340], ["zookeeper-recipe.html#part=story.end", 520], ["race-the-designs.html", 700]];
const text = (height) => `<p style="height:${height}px;margin:0">Week 3</p>`;
const THREE = FRAMES.map(([address, height]) => `<iframe src="${TODAY.url}lessons/${address}" width="100%" height="${height}" style="border:0"></iframe>`);

/** Opens a course page with this HTML, and waits until its lessons run. */
async function coursePage({ open, t }, html, options) {
  const head = '<!DOCTYPE html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">';
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(head + html));
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close().closeAllConnections());
  const tab = await open("", { url: `http://127.0.0.1:${server.address().port}/`, started: false, alsoAllow: TODAY.origin, ...options });
  for (const frame of await tab.locator("iframe").all()) await frame.contentFrame().locator("#main, #race").waitFor({ state: "attached" });
  // A frame that is out of sight gets no animation frames.
  for (const frame of tab.frames()) await drawn(frame);
  await painted(tab);
  return tab;
}

const threeLessons = (visit, options) => coursePage(visit, text(900) + THREE.join(text(100)) + text(900), options);
const top = (tab) => tab.evaluate(() => scrollY);

/** A browser lays a frame out only once it is in sight. The picture then scrolls to its news by itself. */
async function seeEachFrame(tab) {
  for (const frame of await tab.locator("iframe").all()) {
    await frame.scrollIntoViewIfNeeded();
    await frame.contentFrame().locator("body").evaluate(async () => {
      for (let frames = 0; frames < 5; frames += 1) await new Promise(requestAnimationFrame);
    });
  }
  await tab.evaluate(() => scrollTo(0, 0));
}

/** Scrolls step by step past all frames. Each step must move the page, and nothing in a frame. */
async function scrollsThrough(tab, step) {
  const inner = () => Promise.all(tab.frames().slice(1).map((frame) =>
    frame.evaluate(() => [...document.querySelectorAll("*")].reduce((sum, box) => sum + box.scrollTop, 0))));
  const [before, end] = [await inner(), await tab.evaluate(() => document.documentElement.scrollHeight - innerHeight)];
  for (let was = await top(tab); was < end - 1; was = await top(tab)) {
    // A busy browser may drop an input. A frame that catches the scrolling catches the next one too.
    for (let tries = 1; ; tries += 1) {
      await step();
      const moved = tab.waitForFunction((old) => scrollY > old, was, { timeout: 5000, polling: 50 });
      if (await moved.then(() => true, () => false)) break;
      assert.ok(tries < 4, `the page stays at ${was} px`);
    }
  }
  assert.deepEqual(await inner(), before);
  assert.equal(await tab.evaluate(() => document.activeElement.tagName), "BODY");
}

test("three lessons load without a jump, and let wheel and arrow keys scroll the page", page(async (visit) => {
  const tab = await threeLessons(visit);
  assert.equal(await top(tab), 0);
  await seeEachFrame(tab);
  for (const x of [150, 800]) {
    await tab.mouse.move(x, 400);
    await scrollsThrough(tab, () => tab.mouse.wheel(0, 200));
    await tab.evaluate(() => scrollTo(0, 0));
  }
  await scrollsThrough(tab, () => tab.keyboard.down("ArrowDown"));
}));

test("a finger scrolls the page through three lessons", page(async (visit) => {
  const tab = await threeLessons(visit, PHONE);
  await seeEachFrame(tab);
  const session = await tab.context().newCDPSession(tab);
  const touch = (type, y) => session.send("Input.dispatchTouchEvent", { type, touchPoints: y ? [{ x: 200, y }] : [] });
  await scrollsThrough(tab, async () => {
    await touch("touchStart", 500);
    for (const y of [470, 420, 370, 330, 330]) await touch("touchMove", y);
    await touch("touchEnd");
  });
}));

for (const [size, options] of Object.entries({ window: {}, phone: PHONE })) {
  test(`${size}: a lesson in an iframe scrolls only once it is used`, page(async (visit) => {
    const tab = await threeLessons(visit, options);
    for (const frame of tab.frames().filter((one) => /break-it|zookeeper/.test(one.url()))) {
      // A low iframe scrolls as a whole.
      const scroller = frame.locator(frame.url().includes("break-it") ? "html" : ".panel-body");
      const overflow = () => scroller.evaluate((box) => getComputedStyle(box).overflowY);
      assert.equal(await overflow(), "hidden");
      await frame.locator("#words").click({ position: { x: 2, y: 2 } });
      assert.notEqual(await overflow(), "hidden");
      await shot(tab, `frame-${size}-${await frame.evaluate(() => innerHeight)}`);
    }
  }));
}

test("a story that reaches its question does not pull the page back to its frame", page(async (visit) => {
  const frame = `<iframe src="${TODAY.url}lessons/break-it.html#part=b-deposits" width="100%" height="500"></iframe>`;
  const tab = await coursePage(visit, frame + text(3000));
  const lesson = tab.frameLocator("iframe");
  await lesson.locator("#main").click();
  await tab.evaluate(() => scrollTo(0, 1500));
  // A browser draws no frames for a frame that is out of sight, so a second press skips the playing.
  await lesson.locator("#lesson").evaluate((story) => {
    if (story.dataset.slide !== "question.1") story.querySelector("#main").click();
  });
  await lesson.locator("#question:focus").waitFor({ state: "attached" });
  assert.equal(await top(tab), 1500);
}));

test("Share copies a frame with a title, which opens the story at its start or the learner's own run", page(async (visit) => {
  const copied = async (tab) => {
    await button(tab, "Share").click();
    await button(tab, "Copy embed code").click();
    await tab.getByText(/^Copied, but this address works only on your computer/).waitFor();
    return tab.evaluate(() => navigator.clipboard.readText());
  };
  const options = { url: TODAY.url, permissions: ["clipboard-read", "clipboard-write"] };
  const story = await openToday(visit.open, "lessons/break-it.html", options);
  await nextSlide(story);
  const storyFrame = await copied(story);
  assert.ok(storyFrame.includes(`src="${TODAY.url}lessons/break-it.html"`), storyFrame);
  const own = await openToday(visit.open, "lessons/break-it.html#edition=2&edits=at+1s+kill+client-a", options);
  const tab = await coursePage(visit, storyFrame + await copied(own));
  const frames = tab.getByTitle("A GC pause and a lost update · Lockscope");
  await frames.first().contentFrame().getByRole("heading", { name: "A GC pause and a lost update" }).waitFor();
  await frames.last().contentFrame().getByRole("heading", { name: "Your own run" }).waitFor();
}));
