// The search, and the filter of the cases, with today's lessons.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, sideways } from "./lesson_page.mjs";
import { DIST, ROOT, page, running, serveDist, shot } from "./lib.mjs";
import { CASE_IDS, openToday, reaches } from "./story.mjs";

const RENEWING = "lessons/renewal-is-not-ownership.html";

const field = (tab) => tab.getByRole("searchbox");
const status = (tab) => tab.locator("#search-status");
const hits = (tab) => tab.locator(".hit:visible");
const hitFor = (tab, file) => hits(tab).and(tab.locator(`[href^="${file}"]`));
const hasFocus = (target) => target.and(target.page().locator(":focus")).waitFor();

async function search(tab, words) {
  await field(tab).fill(words);
  await status(tab).getByText(`“${words}”`).waitFor();
}

/** The files that each query finds, best first. It skips the field, which is too slow for hundreds of queries. */
const filesFor = (tab, queries) => tab.evaluate(async (all) => {
  const { searcher } = await import(new URL("matching.js", location.href));
  const find = searcher(await (await fetch("search.json")).json());
  return all.map((query) => find(query).hits.map((hit) => hit.page.file));
}, queries);

test("a few presses lead from the first screen to the watchdog, and Back leads to the hit", page(async ({ open, trouble }) => {
  for (const options of [{ viewport: { width: 1280, height: 720 }, colorScheme: "dark" }, PHONE]) {
    trouble.requests.length = 0;
    const tab = await openToday(open, "", options);
    assert.deepEqual(trouble.requests.filter((url) => /\/(search\.|matching\.|vendor\/)/.test(url)), []);

    if (options === PHONE) await tab.getByRole("button", { name: "Menu" }).click();
    await (options === PHONE ? tab.getByRole("link", { name: "Search" }) : field(tab)).click();
    await tab.getByRole("link", { name: "watchdog", exact: true }).click();
    await hasFocus(hitFor(tab, "lessons/redisson.html"));
    assert.ok(await hits(tab).filter({ hasText: "Redisson" }).count() >= 2);
    await accessible(tab);
    assert.ok((await sideways(tab)) <= 0);
    await shot(tab, `search-${tab.viewportSize().width}`);
    const [, part] = (await hitFor(tab, RENEWING).getAttribute("href")).split("#part=");
    await hitFor(tab, RENEWING).click();
    await reaches(tab, part);
    await tab.goBack();
    await hasFocus(hitFor(tab, RENEWING));
    assert.equal(await field(tab).inputValue(), "watchdog");
  }
}));

test("the keyboard reaches the search, walks through its hits and leaves it", page(async ({ open }) => {
  const tab = await openToday(open, "#/teachers");
  await tab.keyboard.press("/");
  await tab.keyboard.type("redisson");
  await tab.keyboard.press("Enter");
  await hasFocus(hits(tab).first());
  await tab.keyboard.press("ArrowDown");
  await hasFocus(hits(tab).nth(1));
  await tab.keyboard.press("/");
  await tab.keyboard.press("Escape");
  await hasFocus(tab.getByRole("heading", { name: "For teachers" }));
  assert.equal(await field(tab).inputValue(), "");
}));

test("words typed on another page all arrive in the search", page(async ({ open }) => {
  const tab = await openToday(open, "interview.html", { started: false });
  await field(tab).click();
  await tab.keyboard.type("watchdog & renewal");
  await tab.keyboard.press("Enter");
  await status(tab).getByText("“watchdog & renewal”").waitFor();
  assert.equal(await field(tab).inputValue(), "watchdog & renewal");
}));

test("people's words find their lessons, and each hit shows why", page(async ({ open }) => {
  const tab = await openToday(open, "cheat-sheet.html", { started: false });
  await field(tab).press("Enter");
  await tab.waitForURL(/#\/search/);
  await hasFocus(field(tab));
  for (const [words, file] of [
    ["SETNX", "lessons/one-redis.html#part="],
    ["SETNX", "interview.html#redis"],
    ["GC pause", "interview.html#pause"],
    ["What is a watchdog?", RENEWING],
    ["watchd", RENEWING],
    ["fencin", "lessons/fencing-tokens.html"],
    ["thundering herd", "lessons/herd.html"],
    ["k8s", "lessons/renewal-without-a-timeout.html"],
  ]) {
    await search(tab, words);
    assert.ok(await hitFor(tab, file).count() > 0, words);
    assert.equal(await hits(tab).filter({ hasNot: tab.locator("mark") }).count(), 0, words);
  }
  await hits(tab).getByText("Matches “Kubernetes” for “k8s”").first().waitFor();
  await tab.getByRole("link", { name: "Course", exact: true }).click();
  await tab.getByRole("heading", { level: 1, name: "Course" }).waitFor();
}));

test("a learner's own words have the right page among the first three", page(async ({ open, t }) => {
  const tab = await openToday(open, "#/search");
  const isAmongFirst = async (words, pages) => {
    await search(tab, words);
    const addresses = await hits(tab).evaluateAll((all) => all.slice(0, 3).map((hit) => hit.getAttribute("href")));
    return addresses.some((address) => pages.some((right) => address === right || address.startsWith(`${right}#`) || address.startsWith(`${right}/`)));
  };
  const { queries } = JSON.parse(readFileSync(new URL("search_queries.json", import.meta.url)));
  const missed = [];
  for (const { query, pages } of queries) if (!await isAmongFirst(query, pages)) missed.push(query);
  t.diagnostic(`${missed.length} of ${queries.length} queries miss`);
  assert.ok(queries.length - missed.length >= 34, missed.join("; "));
  for (const [words, right] of [
    ["why not check the lock before the write", "lessons/lease-expiration.html"],
    ["redlock sequentially", "interview.html#in-turn"],
    ["redis single threaded", "interview.html#single-threaded"],
    ...["Ticketmaster", "design bookmyshow", "movie ticket booking", "seat reservation system"].map((name) => [name, "interview.html#seat-hold"]),
    ["how to test a lock", "interview.html#testing"],
    ["design a lock service", "lock-service.html"],
    ["what does my lock guarantee", "advisor.html"],
    ["zookeper recipe", "lessons/zookeeper-recipe.html"],
  ]) assert.ok(await isAmongFirst(words, [right]), words);
}));

test("a title with the word itself comes first, and the article comes before the cases", page(async ({ open }) => {
  const queries = ["expiration", "redlock", "fencing", "fencing token", "Fencing tokens"];
  const [expiration, redlock, ...fencing] = await filesFor(await openToday(open, "#/search"), queries);
  // "The limits of fencing tokens" has the same words, but more besides.
  for (const files of fencing) assert.equal(files[0], "lessons/fencing-tokens.html");
  assert.equal(expiration[0], "lessons/lease-expiration.html");
  assert.equal(redlock[0], "lessons/redlock.html");
  assert.ok(redlock.slice(0, 6).includes("article.html"), redlock.join(" "));
}));

test("every marked term finds something from its third letter on", page(async ({ open }) => {
  const lists = readFileSync(join(ROOT, "lessons/terms.toml"), "utf8").matchAll(/^words = (\[[^\]]*\])/gm);
  const terms = [...lists].flatMap(([, list]) => JSON.parse(list));
  assert.ok(terms.includes("fencing token"));
  const prefixes = [...new Set(terms.flatMap((term) => [...term].map((_, last) => term.slice(0, last + 1)).slice(2)))];
  const found = await filesFor(await openToday(open, "#/search"), prefixes);
  assert.deepEqual(prefixes.filter((_, place) => found[place].length === 0), []);
}));

test("an unfinished word finds the same pages as the whole word", page(async ({ open }) => {
  const pairs = [
    ["fencin", "fencing"],
    ["fencin token", "fencing token"],
    ["idempoten", "idempotent"],
    // This prefix looks like a plural, so it has a stem of its own.
    ["leas", "lease"],
    // These end in a stop word or another whole word.
    ["fencing to", "fencing token"],
    ["GC p", "GC pause"],
    ["network part", "network partition"],
    // Only the synonyms have this word.
    ["netspl", "netsplit"],
  ];
  const found = await filesFor(await openToday(open, "#/search"), pairs.flat());
  pairs.forEach(([typed], place) => assert.deepEqual(found[2 * place], found[2 * place + 1], typed));
}));

test("a stop word is completed only if it cannot be meant, and a whole word stays", page(async ({ open }) => {
  const tab = await openToday(open, "#/search");
  const expected = {
    the: [0], was: [1], "the lock": [2], "lock was": [2], watch: [3], "a watch": [3], car: [3], watchd: [4],
    // One "red card" is too few to make "car" unfinished.
    "red car": [3, 4],
  };
  const found = await tab.evaluate(async (queries) => {
    const { searcher } = await import(new URL("matching.js", location.href));
    const texts = ["The theory.", "It was wasted.", "The lock was free.", "Watch cars.", "A watchdog, a watchdog, a watchdog, a card and a red card."];
    const search = searcher({ synonyms: {}, pages: texts.map((text, file) => ({ kind: "lesson", title: "", asks: "", file, passages: [{ heading: "", text }] })) });
    return Object.fromEntries(queries.map((query) => [query, search(query).hits.map((hit) => hit.page.file)]));
  }, Object.keys(expected));
  assert.deepEqual(found, expected);
}));

test("the search finds words in a course of another language", page(async ({ open }) => {
  const tab = await openToday(open, "#/search");
  const found = await tab.evaluate(async () => {
    const { searcher } = await import(new URL("matching.js", location.href));
    const texts = ["看门狗会续期Redis的锁。", "客户端在门口等待。", "Die Sperre läuft ab."];
    const search = searcher({ synonyms: {}, pages: texts.map((text, file) => ({ kind: "lesson", title: "", asks: "", file, passages: [{ heading: "", text }] })) });
    return ["看门狗", "redis", "等待", "LÄUFT"].map((query) => search(query).hits[0]?.page.file);
  });
  assert.deepEqual(found, [0, 0, 1, 2]);
}));

test("typed text stays text, and no hit offers other words", page(async ({ open }) => {
  const tab = await openToday(open, "#/search?q=%E0%A4%A");
  for (const words of ["<img src=x> lease", "(*[\\", "constructor __proto__", "看门狗 😀", "qqqq"]) {
    await search(tab, words);
    assert.equal(await tab.locator("#hits img, #search-status *").count(), 0);
  }
  assert.match(await status(tab).innerText(), /^Nothing found/);
  await tab.getByRole("link", { name: "GC pause" }).waitFor();
  await accessible(tab);
}));

test("a missing index is explained, and the search needs no WebAssembly", page(async ({ open, trouble, t }) => {
  let isMissing = true;
  const server = await serveDist({ site: DIST, intercept: ({ url }, response) => isMissing && url.includes("search.json") && response.writeHead(404).end() });
  t.after(server.close);
  const tab = await open("", { url: server.url });
  await tab.addInitScript(() => { delete globalThis.WebAssembly; });
  await tab.reload();
  await field(tab).fill("watch");
  await status(tab).getByText("could not be loaded").waitFor();
  trouble.errors.length = 0;
  isMissing = false;
  await search(tab, "watchdog");
  await hitFor(tab, RENEWING).waitFor();
}));

test("the first search works without a network", page(async ({ open, t }) => {
  let isDown = false;
  const server = await serveDist({ site: DIST, intercept: ({ socket }) => isDown && socket.destroy() });
  t.after(server.close);
  const tab = await open("", { url: server.url, serviceWorkers: "allow" });
  await tab.locator("#save-offline").click();
  await tab.getByText("Ready offline", { exact: true }).waitFor();
  isDown = true;
  await tab.reload();
  await search(tab, "watchdog");
  await hitFor(tab, RENEWING).click();
  await tab.locator("#lesson").waitFor();
}));

test("the cases can be filtered by system, and Back keeps the filter", page(async ({ open }) => {
  const tab = await openToday(open, "#/cases?system=unknown");
  // `:visible` needs a box, and the browser may skip the layout of cards far below the screen.
  const cards = tab.locator(".card-link:not([hidden] *)");
  const causes = () => tab.getByRole("heading", { level: 2 }).count();
  const zooKeeper = tab.getByRole("group", { name: "System" }).getByRole("button", { name: /^ZooKeeper/ });
  const allCauses = await causes();
  assert.equal(await cards.count(), CASE_IDS.length);
  await zooKeeper.press("Enter");
  const count = await cards.count();
  assert.equal(await zooKeeper.innerText(), `ZooKeeper (${count})`);
  assert.equal(await cards.filter({ hasText: "ZooKeeper" }).count(), count);
  assert.equal(await tab.locator("[hidden] .card-link:visible").count(), 0);
  assert.ok(await causes() < allCauses);
  await tab.getByRole("status").getByText(`${count} cases`).waitFor();
  await cards.last().click();
  await tab.locator("#lesson").waitFor();
  await tab.goBack();
  await running(tab);
  await hasFocus(cards.last());
  assert.deepEqual([await cards.count(), await zooKeeper.getAttribute("aria-pressed")], [count, "true"]);
}));
