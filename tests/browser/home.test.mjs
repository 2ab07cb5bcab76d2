// The start page with today's lessons: its main button, learning paths, views and the reader's place.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { page, running, scrolled, shot } from "./lib.mjs";
import { TODAY } from "./story.mjs";

const { url } = TODAY;

const SIZES = [{ width: 1280, height: 800 }, { width: 390, height: 844 }, { width: 640, height: 360 }, { width: 320, height: 640 }];
const TITLE = "Break a distributed lock";
const CASES = "Cases from real software";
const FIRST_VISIT = "Start the first lesson";

const link = (tab, name) => tab.getByRole("link", { name });
const navigate = (tab, name) => tab.getByRole("navigation").getByRole("link", { name }).click();
const cards = (tab) => tab.locator(".home-view:visible .card-link[data-lesson]");
const hrefs = (links) => links.evaluateAll((all) => all.map((a) => a.getAttribute("href")));
const hasFocus = (target) => target.evaluate((element) => element === document.activeElement);
const finish = (tab, id) => tab.evaluate((lesson) => localStorage.setItem(`lockscope.done.${lesson}`, "1"), id);

async function viewIs(tab, name) {
  await tab.getByRole("heading", { level: 1, name }).waitFor();
  assert.equal(await tab.getByRole("heading", { level: 1 }).count(), 1);
}

async function enterLesson(tab, target) {
  await target.press("Enter");
  await tab.locator(".stage, #race").waitFor();
}

test("the playground leads down to the course, and the header stays unless the window is low", page(async ({ open }) => {
  for (const viewport of SIZES) {
    const tab = await open("", { url, viewport });
    await tab.getByRole("button", { name: "The course" }).click();
    const { y, height } = await link(tab, FIRST_VISIT).boundingBox();
    assert.ok(y >= 0 && y + height <= viewport.height);
    await shot(tab, `home-${viewport.width}`);
    await tab.keyboard.press("Tab");
    assert.ok(await hasFocus(link(tab, FIRST_VISIT)));
    await cards(tab).last().scrollIntoViewIfNeeded();
    assert.equal((await tab.getByRole("banner").boundingBox()).y === 0, viewport.height >= 512);
    await tab.close();
  }
}));

test("from each kind of page, each area is one press away, or two on a phone", page(async ({ open }) => {
  const areas = ["Article", "Lessons", "Problems", "Interview", "Teachers", "Help"];
  for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
    const tab = await open("lessons/born-expired.html", { url, viewport });
    const header = tab.getByRole("banner");
    const entry = (name) => header.getByRole("link", { name, exact: true });
    // A wider header has the search field itself.
    for (const name of [...areas, ...viewport.width < 700 ? ["Search"] : []]) {
      if (viewport.width < 700) await header.getByRole("button", { name: "Menu" }).click();
      for (const area of areas) assert.ok(await entry(area).isVisible(), `${area} on ${tab.url()}`);
      const address = await entry(name).evaluate(({ href }) => href);
      await entry(name).click();
      await tab.waitForURL(address);
    }
    await tab.locator(viewport.width < 700 ? "#search input:focus" : "#search input").waitFor();
  }
}));

test("Lessons leads to the course, and a case to the next one", page(async ({ open }) => {
  const tab = await open("lessons/born-expired.html#part=story.end", { url });
  await tab.getByRole("button", { name: /^Next case: / }).waitFor();
  await link(tab.getByRole("banner"), "Lessons").click();
  await tab.locator(".course-title:focus").waitFor();
  assert.ok((await cards(tab).first().boundingBox()).y < 400);
}));

test("each lesson is one tab stop and links to its bare address", page(async ({ open }) => {
  const tab = await open("", { url });
  await cards(tab).first().focus();
  for (const card of await cards(tab).or(tab.locator(".doors a, .problems a, .card-link[href='#/cases']")).all()) {
    assert.ok(await hasFocus(card));
    await tab.keyboard.press("Tab");
  }
  for (const href of await hrefs(cards(tab).or(tab.locator(".problems a")))) assert.match(href, /^lessons\/[a-z0-9-]+\.html$/);
  assert.equal(new Set(await hrefs(cards(tab))).size, await cards(tab).count());
}));

test("the main button goes on with the last lesson, or with the next one that is not done", page(async ({ open }) => {
  const tab = await open("", { url });
  const ids = (await hrefs(cards(tab))).map((href) => /([a-z0-9-]+)\.html$/.exec(href)[1]);
  await enterLesson(tab, cards(tab).nth(-2));
  await tab.goBack();
  await running(tab);
  for (const [done, id] of [ids.at(-2), ids.at(-1), ids[0]].entries()) {
    assert.equal(await link(tab, /^Go on with/).getAttribute("href"), `${url}lessons/${id}.html`);
    assert.equal(await link(tab, /min Done$/).count(), done);
    await finish(tab, id);
    await tab.reload();
  }
  for (const id of ids) await finish(tab, id);
  await tab.reload();
  await link(tab, FIRST_VISIT).waitFor();
}));

test("a return from a lesson restores scroll position and focus", page(async ({ open }) => {
  const tab = await open("", { url });
  const ways = [() => tab.goBack(), () => link(tab, "Lockscope").first().click(), () => tab.reload().then(() => tab.goBack())];
  for (const [index, goBack] of ways.entries()) {
    const card = cards(tab).nth(-1 - 2 * index);
    await card.focus();
    const top = await scrolled(tab);
    assert.ok(top > 0);
    await enterLesson(tab, card);
    await goBack();
    await viewIs(tab, TITLE);
    await running(tab);
    // The main button's new words may take one more row, and the browser keeps the card in place.
    assert.ok(Math.abs(await scrolled(tab) - top) < 100);
    assert.ok(await hasFocus(card));
  }
  await link(tab.getByRole("banner"), "Lockscope").click();
  assert.equal(await scrolled(tab), 0);
}));

test("each door opens its path, and the class path opens for the projector", page(async ({ open }) => {
  const tab = await open("", { url });
  assert.equal(await link(tab, "An interview tonight").getAttribute("href"), "interview.html");
  await link(tab, "Ten minutes in class").click();
  await viewIs(tab, "Ten minutes in class");
  await tab.goBack();
  assert.ok(await hasFocus(link(tab, "Ten minutes in class")));
  await link(tab, "Ten minutes in class").click();
  await viewIs(tab, "Ten minutes in class");
  assert.deepEqual(await hrefs(cards(tab)), ["lessons/lease-expiration.html#present=1", "lessons/fencing-tokens.html#present=1"]);
  await link(tab, "Teacher’s sheet").last().click();
  await tab.waitForURL(/fencing-tokens-teacher\.html$/);
  await tab.goBack();
  await running(tab);
  assert.ok(await hasFocus(link(tab, "Teacher’s sheet").last()));
}));

test("cases and material for teachers have views of their own", page(async ({ open }) => {
  const tab = await open("#/cases", { url });
  await viewIs(tab, CASES);
  assert.equal(await tab.title(), `${CASES} · Lockscope`);
  assert.equal(await tab.locator("nav [aria-current=page]").innerText(), "Lessons");
  await cards(tab).last().scrollIntoViewIfNeeded();
  await navigate(tab, "Teachers");
  await viewIs(tab, "For teachers");
  assert.equal(await scrolled(tab), 0);
  for (const href of await hrefs(link(tab, /^(Read and print|Teacher’s sheet): /))) {
    assert.ok((await tab.request.head(url + href)).ok(), href);
  }
  await tab.goto(`${url}#/path/none`);
  await viewIs(tab, TITLE);
  assert.match(await tab.getByRole("alert").innerText(), /no page “path\/none”/);
}));

test("without JavaScript the views switch and the cards lead to static pages", page(async ({ open }) => {
  const tab = await open("", { url, javaScriptEnabled: false, started: false });
  for (const [way, title] of [[link(tab, CASES), CASES], [link(tab.getByRole("navigation"), "Lessons"), TITLE]]) {
    await way.click();
    await viewIs(tab, title);
    for (const href of await hrefs(cards(tab))) assert.match(href, /^lessons\/[a-z0-9-]+\.html$/);
  }
  await link(tab, "An interview tonight").click();
  await link(tab, "More lessons").click();
  await viewIs(tab, "An interview tonight");
  await cards(tab).first().click();
  await tab.waitForURL(/lessons\/lease-expiration\.html$/);
}));

test("with blocked storage the page works as on a first visit", page(async ({ open }) => {
  const tab = await open("", { url });
  await tab.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(globalThis, name, { get() { throw new DOMException("Blocked", "SecurityError"); } });
    }
  });
  await tab.reload();
  await enterLesson(tab, link(tab, FIRST_VISIT));
  await tab.goBack();
  await link(tab, FIRST_VISIT).waitFor();
}));

test("no view has accessibility findings or scrolls sideways, in light and dark", page(async ({ open }) => {
  const views = { "": TITLE, "path/class": "Ten minutes in class", cases: CASES, teachers: "For teachers" };
  for (const [colorScheme, viewport] of [["light", SIZES[0]], ["dark", SIZES.at(-1)]]) {
    const tab = await open("", { url, colorScheme, viewport });
    await finish(tab, "break-it");
    // The playground stands still from here on.
    await tab.getByText("Now pause A").waitFor();
    for (const [route, title] of Object.entries(views)) {
      await tab.goto(`${url}#/${route}`);
      await viewIs(tab, title);
      await shot(tab, `home-${route.split("/")[0] || "lessons"}-${colorScheme}-${viewport.width}`);
      await accessible(tab);
      assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    }
  }
}));
