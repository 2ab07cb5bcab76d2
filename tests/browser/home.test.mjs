// The start page with today's lessons: its course, its main button, its views and the reader's place.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { page, running, scrolled, shot } from "./lib.mjs";
import { TODAY } from "./story.mjs";

const { url } = TODAY;

const SIZES = [{ width: 1280, height: 800 }, { width: 390, height: 844 }, { width: 640, height: 360 }, { width: 320, height: 640 }];
const TITLE = "Break a distributed lock";
const CASES = "Cases from real software";
const FIRST_VISIT = "Start chapter 1";

const link = (tab, name) => tab.getByRole("link", { name });
const navigate = (tab, name) => tab.getByRole("navigation").getByRole("link", { name }).click();
const cards = (tab) => tab.locator(".home-view:visible .card-link[data-lesson]");
const lessonLinks = (tab) => tab.locator(".chapter :is(.card-link, div > .links a)");
const hrefs = (links) => links.evaluateAll((all) => all.map((a) => a.href.replace(new URL("./", location.href).href, "").replace(/^index\.html#/, "#")));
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
    // A phone's first screen has only the menu, in the row above its picture.
    const isPhone = viewport.width < 640;
    if (isPhone) await tab.getByRole("button", { name: "Menu" }).click();
    await (isPhone ? tab.locator("#areas").getByRole("link", { name: "Course" }) : tab.getByRole("button", { name: "Course ↓" })).click();
    await scrolled(tab);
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
  const areas = ["Article", "Course", "Challenges", "Interview", "Teachers", "Help"];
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

test("Course leads to the chapters, and a case to the next one", page(async ({ open }) => {
  const tab = await open("lessons/born-expired.html#part=story.end", { url });
  await tab.getByRole("button", { name: /^Next case: / }).waitFor();
  await link(tab.getByRole("banner"), "Course").click();
  await viewIs(tab, "Course");
  assert.deepEqual(await tab.locator(".chapter > h2").allInnerTexts(), ["1. Leases", "2. Fencing", "3. Redis", "4. ZooKeeper", "5. Redlock", "6. No lock"]);
}));

test("the course lists each lesson once, at its bare address, and the teachers' view has the same order", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  const listed = await hrefs(lessonLinks(tab));
  const paths = listed.map((href) => href.replace(url, ""));
  for (const path of paths) assert.match(path, /^lessons\/[a-z0-9-]+\.html$/);
  assert.equal(new Set(paths).size, paths.length);
  await navigate(tab, "Teachers");
  assert.deepEqual((await hrefs(tab.locator(".material-title"))).slice(0, paths.length), paths);
}));

test("each lesson is one tab stop, in the order of the course", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  await cards(tab).first().focus();
  for (const stop of await lessonLinks(tab).or(tab.locator(".chapter summary, .card-link[href='#/cases']")).all()) {
    assert.ok(await hasFocus(stop));
    await tab.keyboard.press("Tab");
  }
}));

test("a look at a finished lesson leaves the main button at the unfinished one", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  await finish(tab, "lease-expiration");
  for (const id of ["redlock", "lease-expiration"]) await tab.goto(`${url}lessons/${id}.html`);
  await tab.goto(`${url}#/lessons`);
  await running(tab);
  assert.equal(await link(tab, /^Go on with/).getAttribute("href"), `${url}lessons/redlock.html`);
}));

test("the main button goes on with the open lesson, then with the core, and then with the rest", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  const ids = (await hrefs(lessonLinks(tab))).map((href) => /([a-z0-9-]+)\.html$/.exec(href)[1]);
  const core = await cards(tab).evaluateAll((all) => all.map((card) => card.dataset.lesson));
  await tab.getByText("0 of 6 core lessons done, 22 min to go.").filter({ visible: true }).waitFor();
  await enterLesson(tab, link(tab, "Choosing a TTL"));
  await tab.goBack();
  await running(tab);
  for (const id of ["choose-a-ttl", ...core, "clocks-lie"]) {
    assert.equal(await link(tab, /^Go on with/).getAttribute("href"), `${url}lessons/${id}.html`);
    const done = core.indexOf(id);
    if (done >= 0) await tab.getByText(`${done} of 6 core lessons done`).filter({ visible: true }).waitFor();
    await finish(tab, id);
    await tab.reload();
  }
  for (const id of ids) await finish(tab, id);
  await tab.reload();
  await link(tab, FIRST_VISIT).waitFor();
}));

test("a lesson that has left the lists still shows to a reader who has finished it", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  assert.equal(await link(tab, /^A GC pause/).count(), 0);
  await finish(tab, "break-it");
  await tab.reload();
  await enterLesson(tab, link(tab, /^A GC pause and a lost update\s*Done/));
}));

test("who has played the first story enters the first lesson after its race, and can go back", page(async ({ open }) => {
  const tab = await open("", { url });
  await tab.locator(".play:not([data-still])").waitFor();
  for (const press of ["Pause client A", "Wake client A", "Reject stale writes", "Let A try again", "Next: ZooKeeper"]) {
    const button = tab.locator("#main:not([aria-disabled])", { hasText: press });
    await button.or(tab.locator(".skip")).first().waitFor();
    await tab.evaluate(() => document.querySelector(".skip")?.click());
    await (press.startsWith("Next") ? button.waitFor() : button.click());
  }
  await navigate(tab, "Course");
  await link(tab, FIRST_VISIT).click();
  await tab.locator("#lesson[data-slide=beat-it]").waitFor();
  await tab.getByText("Chapter 1 of 6").waitFor();
  await tab.getByRole("button", { name: "Previous part" }).waitFor();
}));

test("the core ends on what was learned, and offers three ways on", page(async ({ open }) => {
  const tab = await open("lessons/ask-the-resource.html#part=story.end", { url });
  await tab.getByRole("button", { name: /^Next: / }).click();
  await viewIs(tab, "What you have learned");
  assert.equal(await tab.locator(".learned > li").count(), 6);
  assert.deepEqual(await hrefs(tab.locator(".home-view:visible .card-link")), ["#/challenges", "interview.html", "#/lessons"]);
}));

test("a return from a lesson restores scroll position and focus", page(async ({ open }) => {
  const tab = await open("#/lessons", { url });
  const ways = [() => tab.goBack(), () => navigate(tab, "Course"), () => tab.reload().then(() => tab.goBack())];
  for (const [index, goBack] of ways.entries()) {
    const card = cards(tab).nth(-1 - index);
    await card.focus();
    const top = await scrolled(tab);
    assert.ok(top > 0);
    await enterLesson(tab, card);
    await goBack();
    await viewIs(tab, "Course");
    await running(tab);
    // The main button's new words may take one more row, and the browser keeps the card in place.
    assert.ok(Math.abs(await scrolled(tab) - top) < 100);
    assert.ok(await hasFocus(card));
  }
  await link(tab.getByRole("banner"), "Lockscope").click();
  await viewIs(tab, TITLE);
  assert.equal(await scrolled(tab), 0);
}));

test("the teachers' view opens on two plans, whose minutes add up and whose links work", page(async ({ open }) => {
  const tab = await open("#/teachers", { url });
  const minutes = await tab.locator(".class-plans ol").evaluateAll((plans) => plans.map((plan) => (
    [...plan.querySelectorAll("span")].reduce((sum, time) => sum + parseInt(time.textContent), 0)
  )));
  assert.deepEqual(minutes, [10, 50]);
  await link(tab, "The homework").click();
  for (const task of [/Lease expiration/, /Fencing tokens/, /A pause/]) await link(tab, task).first().waitFor();
  await tab.goBack();
  await link(tab, "Open the script").click();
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
  assert.equal(await tab.locator("nav [aria-current=page]").innerText(), "Course");
  await cards(tab).last().scrollIntoViewIfNeeded();
  await navigate(tab, "Teachers");
  await viewIs(tab, "For teachers");
  assert.equal(await scrolled(tab), 0);
  for (const href of await hrefs(tab.locator(".material a"))) {
    assert.ok((await tab.request.head(url + href)).ok(), href);
  }
  await tab.goto(`${url}#/path/none`);
  await viewIs(tab, "Course");
  assert.match(await tab.getByRole("alert").innerText(), /no page “path\/none”/);
}));

test("without JavaScript the views switch and the cards lead to static pages", page(async ({ open }) => {
  const tab = await open("", { url, javaScriptEnabled: false, started: false });
  for (const [way, title] of [[link(tab, "The whole course"), "Course"], [link(tab, CASES), CASES], [link(tab.getByRole("navigation"), "Course"), "Course"]]) {
    await way.click();
    await viewIs(tab, title);
    for (const href of await hrefs(cards(tab))) assert.match(href, /^lessons\/[a-z0-9-]+\.html$/);
  }
  await navigate(tab, "Interview");
  await link(tab, "More lessons").click();
  await viewIs(tab, "Course");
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
  const views = { "": TITLE, lessons: "Course", learned: "What you have learned", challenges: "Challenges", "path/class": "Ten minutes in class", cases: CASES, teachers: "For teachers" };
  for (const [colorScheme, viewport] of [["light", SIZES[0]], ["dark", SIZES.at(-1)]]) {
    const tab = await open("", { url, colorScheme, viewport });
    await finish(tab, "redlock");
    // The playground stands still from here on.
    await tab.getByText("Now pause A").waitFor();
    for (const [route, title] of Object.entries(views)) {
      await tab.goto(`${url}#/${route}`);
      await viewIs(tab, title);
      await shot(tab, `home-${route.split("/")[0] || "start"}-${colorScheme}-${viewport.width}`);
      await accessible(tab);
      assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    }
  }
}));
