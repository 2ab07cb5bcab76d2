// A lesson on paper, and as a page that needs neither the program nor scripts.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { eventually } from "./engines/poll.mjs";
import { below, page, sample, shot } from "./lib.mjs";
import { openToday } from "./story.mjs";
import { loadTools, shareMore } from "./workbench.mjs";

const LESSONS = ["break-it", "lease-expiration", "fencing-tokens"];
/** `accessibility.test.mjs` checks each kind of markup in the other lessons. */
const PAGES = ["fencing-tokens", "efficiency-or-correctness"].flatMap((id) => [`lessons/${id}.html#read`, `lessons/${id}-teacher.html`]);
const still = { javaScriptEnabled: false, started: false };

/** Opens a static page by its path below the start page. */
const read = (open, path, options = {}) => open(path, { started: false, ...options });

/** The visible elements that match a selector. */
const shown = (tab, selector) => tab.locator(selector).filter({ visible: true });

test("each lesson can be read without scripts, picture by picture", page(async ({ open, trouble }) => {
  for (const id of LESSONS) {
    const tab = await read(open, `lessons/${id}.html`, still);
    const frames = await shown(tab, ".frame").count();
    assert.ok(frames >= 8, `${id} has ${frames} frames`);
    assert.equal(await shown(tab, ".frame .still").count(), frames);
    // Answers stay hidden until the reader opens them. The print version stays hidden on screen.
    assert.equal(await shown(tab, "details[open]").count(), 0);
    assert.equal(await shown(tab, ".leaf").count(), 0);
    assert.equal(await shown(tab, "h1").count(), 1);
    assert.equal(await shown(tab, ".ways").getByText(/^Print this page/).count(), 1);
    assert.equal(await tab.getByRole("link", { name: /simulation/ }).count(), 0, "no link leads nowhere");
    // The patterns are there: a hatched bar is more than its outline.
    const fill = await tab.locator(".frame .h-stale").first().evaluate((bar) => getComputedStyle(bar).fill);
    assert.match(fill, /#hatch-/);
  }
  assert.equal(trouble.requests.filter((url) => /\.wasm$|\/program-/.test(url)).length, 0);
}));

test("the start page leads to the lessons before the program is there", page(async ({ open }) => {
  const tab = await open("", still);
  for (const id of LESSONS) {
    assert.equal(await tab.locator(`.cards a[href="lessons/${id}.html"]`).count(), 1, id);
  }
  await tab.locator('.cards a[href="lessons/break-it.html"]').click();
  await tab.getByRole("heading", { level: 1 }).waitFor();
  await tab.getByRole("link", { name: "Teacher’s sheet" }).click();
  await tab.getByRole("heading", { name: "On the board" }).waitFor();
}));

test("the pages without the program have no accessibility violations, light and dark, wide and narrow", page(async ({ open }) => {
  for (const [index, path] of PAGES.entries()) {
    // Each kind of page comes twice, so it gets both schemes.
    for (const colorScheme of sample(["light", "dark"], 2, Math.floor(index / 2))) {
      const viewport = { width: colorScheme === "dark" ? 390 : 1280, height: 844 };
      const tab = await read(open, path, { colorScheme, viewport });
      await accessible(tab, { rules: { "target-size": { enabled: true } } });
      const over = await tab.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, `${path} scrolls sideways by ${over} px`);
      if (path.includes("fencing")) await shot(tab, `read-${path.replaceAll(/[/.#]/g, "-")}-${colorScheme}`);
    }
  }
}));

test("the teacher’s sheet leads to the moments of its script", page(async ({ open }) => {
  const tab = await read(open, "lessons/lease-expiration-teacher.html");
  const ways = await tab.locator(".script a").evaluateAll((links) => links.map((a) => a.getAttribute("href")));
  assert.ok(ways.length >= 3, `${ways}`);
  for (const way of ways) assert.match(way, /^lease-expiration\.html#(run=[a-z-]+&)?event=\d+&part=[a-z0-9-]+&present=1$/);
  await tab.locator(".script a").nth(1).click();
  await tab.waitForFunction(() => document.querySelector(".lesson"));
}));

const paper = async (tab) => {
  await tab.emulateMedia({ media: "print" });
  await tab.locator(".lesson > .handout, .stand-in .handout").waitFor();
};

test("a lesson prints as its film strip, and nothing of it is in the page otherwise", page(async ({ open }) => {
  const tab = await open("#/lesson/lease-expiration?part=granted", { colorScheme: "dark" });
  await loadTools(tab);
  const nodes = () => tab.evaluate(() => document.querySelectorAll("*").length);
  const before = await nodes();
  assert.equal(await tab.locator(".handout").count(), 0);
  await paper(tab);
  assert.equal(await shown(tab, ".frame .still").count(), 13);
  for (const name of ["What happened", "Draw it yourself", "Questions", "Answers"]) {
    assert.equal(await shown(tab, `h2:text-is("${name}")`).count(), 1, name);
  }
  // Printing leaves out the screen's controls and uses a white background.
  assert.equal(await shown(tab, ".top, #lesson").count(), 0);
  assert.equal(await tab.evaluate(() => getComputedStyle(document.documentElement).backgroundColor), "rgb(255, 255, 255)");
  const bars = tab.locator(".handout .h-stale");
  assert.match(await bars.first().evaluate((bar) => getComputedStyle(bar).fill), /#hatch-/);
  await shot(tab, "print");
  await tab.emulateMedia({ media: "screen" });
  await tab.locator(".handout").waitFor({ state: "detached" });
  // The picture has the screen's width again in a moment.
  await eventually(async () => assert.equal(await nodes(), before));
}));

test("the first, a later and the last slide print the whole story, as the static page does", page(async ({ open }) => {
  const scenes = (tab) => tab.locator(".handout .scene :is(h2, h3)").allTextContents();
  const whole = await scenes(await openToday(open, "lessons/break-it.html", still));
  assert.ok(whole.length > 8, whole.join());
  for (const place of ["", "?edition=2&part=rejected", "?edition=2&part=story.end"]) {
    const tab = await openToday(open, `#/lesson/break-it${place}`);
    await paper(tab);
    assert.deepEqual(await scenes(tab), whole, place);
  }
}));

test("a run of one’s own prints with what was done to it and what was decided", page(async ({ open }) => {
  const tab = await open("#/lesson/break-it?edits=at+1s+pause+client-a+for+3s;at+6s+crash+client-b");
  await loadTools(tab);
  await paper(tab);
  assert.equal(await tab.locator(".handout .scene").count(), 1);
  const words = await tab.locator(".handout").innerText();
  for (const said of ["Your own run", "at 6s kill client-b", "Client B crashes."]) {
    assert.ok(words.includes(said), said);
  }
}));

test("the pages of paper do not cut a picture, and answers are not on the page of questions", page(async ({ open }) => {
  const tab = await open("#/lesson/fencing-tokens");
  await tab.locator("#lesson").waitFor();
  for (const format of ["A4", "Letter"]) {
    const pdf = await tab.pdf({ format });
    assert.equal(pdf.subarray(0, 5).toString(), "%PDF-");
    const pages = pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length ?? 0;
    assert.ok(pages >= 5 && pages <= 14, `${pages} pages of ${format}`);
  }
  await paper(tab);
  const rules = (selector, property) =>
    tab.locator(selector).evaluateAll((all, name) => [...new Set(all.map((e) => getComputedStyle(e)[name]))], property);
  assert.deepEqual(await rules(".handout .frame", "breakInside"), ["avoid"]);
  assert.deepEqual(await rules(".handout .leaf", "breakBefore"), ["page"]);
}));

test("Share prints the long form and leads to the teacher’s sheet", page(async ({ open }) => {
  const tab = await open("#/lesson/break-it");
  // The browser captures the page right after `beforeprint`. No task runs in between.
  await tab.evaluate(() => {
    globalThis.print = () => {
      dispatchEvent(new Event("beforeprint"));
      globalThis.printed = document.querySelectorAll(".handout .frame").length;
      dispatchEvent(new Event("afterprint"));
    };
  });
  await shareMore(tab);
  const sheet = tab.getByRole("link", { name: "Teacher’s sheet" });
  assert.equal(below(await sheet.getAttribute("href")), "lessons/break-it-teacher.html");
  await tab.getByRole("button", { name: "Print the long form" }).click();
  const frames = await tab.evaluate(() => globalThis.printed);
  assert.ok(frames > 0, `the hand-out is there in time: ${frames}`);
  assert.equal(await tab.locator(".handout").count(), 0);
}));
