// The built site as a whole: every link leads somewhere, every page can be reached, and mistakes can be reported.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { DIST, page } from "./lib.mjs";
import { address, atRest } from "./rest.mjs";
import { openToday } from "./story.mjs";

const ORIGIN = "https://site.test";
/** The lesson that `course.toml` leaves out of its lists. Other lessons' texts may still link to it. */
const UNLISTED = "lessons/break-it.html";

const decoded = (text) => text.replaceAll("&amp;", "&").replaceAll("&#39;", "'").replaceAll("&quot;", '"');

/** The links of a page to the site's own files. */
function linksOf(path) {
  const hrefs = [...readFileSync(join(DIST, path), "utf8").matchAll(/<a [^>]*?href="([^"]*)"/g)].map(([, href]) => decoded(href));
  const urls = hrefs.map((href) => new URL(href, `${ORIGIN}/${path}`)).filter(({ origin }) => origin === ORIGIN);
  return urls.map(({ pathname, hash }) => ({ file: pathname.slice(1), place: decodeURIComponent(hash.slice(1)) }));
}

const ids = new Map();
function hasId(file, id) {
  if (!ids.has(file)) ids.set(file, new Set([...readFileSync(join(DIST, file), "utf8").matchAll(/ id="([^"]*)"/g)].map(([, own]) => own)));
  return ids.get(file).has(id);
}

/** Whether a fragment names a view, an element, or something that the page's script reads. */
function leadsSomewhere({ file, place }) {
  if (!existsSync(join(DIST, file))) return false;
  const [, lesson] = /^\/lesson\/([a-z0-9-]+)/.exec(place) ?? [];
  if (lesson) return existsSync(join(DIST, `lessons/${lesson}.json`));
  return ["", "/"].includes(place) || place.includes("=") || hasId(file, place);
}

test("every link of every page leads somewhere", () => {
  const pages = readdirSync(DIST, { recursive: true }).filter((path) => path.endsWith(".html") && path !== "404.html");
  assert.ok(pages.length > 200, `${pages.length} pages`);
  const broken = pages.flatMap((path) => linksOf(path).filter((link) => !leadsSomewhere(link)).map(({ file, place }) => `${path} → ${file}#${place}`));
  assert.deepEqual([...new Set(broken)].slice(0, 20), []);
});

test("the start page's lists have every lesson, case and problem", () => {
  const listed = new Set(linksOf("index.html").map(({ file }) => file));
  const { pages } = JSON.parse(readFileSync(join(DIST, "search.json"), "utf8"));
  const lessons = pages.filter(({ kind }) => ["lesson", "case"].includes(kind)).map(({ file }) => file);
  const problems = readdirSync(join(DIST, "lessons")).filter((name) => /^problem-.*\.html$/.test(name)).map((name) => `lessons/${name}`);
  assert.ok(lessons.length > 60 && problems.length > 10);
  assert.deepEqual([...lessons, ...problems].filter((file) => !listed.has(file)), [UNLISTED]);
});

test("without a repository, a report offers a text to copy, with the address of the moment", page(async ({ open }) => {
  for (const [path, options] of [["lessons/fencing-tokens.html#part=story.end", {}], ["article.html#reads=9s", {}], ["lessons/herd.html", PHONE]]) {
    const tab = await openToday(open, path, { started: path.startsWith("lessons"), ...options });
    await atRest(tab);
    if (options === PHONE) await tab.getByRole("button", { name: "Menu" }).click();
    const from = await address(tab);
    await tab.getByRole("banner").getByRole("link", { name: "Report a mistake" }).click();
    await tab.waitForURL(/about\.html/);
    await tab.waitForFunction((start) => document.querySelector("textarea").value.startsWith(start), `Page: ${from}`);
    await accessible(tab);
  }
}));

test("paper and a presentation have no link to report a mistake", page(async ({ open }) => {
  for (const address of ["", "article.html"]) {
    const tab = await openToday(open, address, { started: false });
    await tab.emulateMedia({ media: "print" });
    assert.equal(await tab.getByRole("link", { name: /^(Report a mistake|About)$/ }).count(), 0);
  }
  const tab = await openToday(open, "lessons/herd.html#present=1");
  await tab.getByRole("button", { name: "Stop presenting" }).waitFor();
  assert.equal(await tab.getByRole("link", { name: "Report a mistake" }).count(), 0);
}));
