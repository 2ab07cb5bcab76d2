// The articles and their figures, as a reader uses them.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { isKept } from "./kept_page.mjs";
import { PHONE, sideways } from "./lesson_page.mjs";
import { ALL_CASES, DIST, page, running, sample, shot } from "./lib.mjs";
import { painted } from "./rest.mjs";
import { compressingHost } from "./slow_line.mjs";
import { TODAY, openToday } from "./story.mjs";
import { translatePage } from "./translator.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const FIGURES = readdirSync(join(DIST, "figures")).map((name) => name.replace(".html", ""));

const ARTICLES = [{ file: "article.html", frames: 400, words: 1900 }, { file: "lock-service.html", frames: 100, words: 2200 }];
const figuresOf = (file) => FIGURES.filter((id) => readFileSync(join(DIST, file), "utf8").includes(`id="${id}-says"`));

const says = (figure) => figure.locator(".figure-says").innerText();
const value = (figure) => figure.locator(".figure-value").innerText();

/** The script describes the last slider once the whole page has arrived. */
const ready = (tab) => tab.locator("[type=range]").last().and(tab.locator("[aria-valuetext]")).waitFor({ state: "attached" });

async function openArticle(open, options, fragment = "", file = "article.html") {
  const tab = await openToday(open, `${file}${fragment}`, { started: false, ...options });
  await ready(tab);
  await tab.evaluate(() => document.fonts.ready);
  return tab;
}

const unfold = (tab) => tab.locator(".folded").evaluateAll((all) => all.forEach((section) => section.toggleAttribute("open", true)));

async function middleOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** How many pixels a second takes on a figure's time axis. */
async function pixelsPerSecond(figure) {
  const [five, ten] = await Promise.all(["5 s", "10 s"].map((time) => middleOf(figure.locator("text:visible").getByText(time, { exact: true }))));
  return (ten.x - five.x) / 5;
}

test("the first screen has the title and the first figure's handle, and on a laptop the code and the sentence too", page(async ({ open }) => {
  for (const [options, more] of [[LAPTOP, ["pre", ".figure-says"]], [PHONE, []]]) {
    const tab = await openArticle(open, options);
    for (const part of ["h1", ".figure-handle", ...more]) {
      const { y, height } = await tab.locator(`#opening ${part}`).boundingBox();
      assert.ok(y >= 0 && y + height <= options.viewport.height, `${part} ends at ${y + height}`);
    }
  }
}));

test("the first figure follows the mouse, and leads to a rejected write in the simulator and back", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP);
  const figure = tab.locator("#pause");
  const handle = await figure.locator(".figure-handle").boundingBox();
  assert.match(await says(figure), /^B’s \$20 is lost/);
  const second = await pixelsPerSecond(figure);
  async function drag(part, seconds) {
    const { x, y } = await middleOf(figure.locator(part));
    await tab.mouse.move(x, y);
    await tab.mouse.down();
    await tab.mouse.move(x + seconds * second, y, { steps: 5 });
    await tab.mouse.up();
  }
  await drag(".figure-handle", -7.25);
  assert.equal(await value(figure), "6.75 s");
  assert.match(await says(figure), /^Both deposits arrive/);
  await drag(".timing-pause", 3.25);
  assert.equal(await value(figure), "10 s");
  assert.match(await says(figure), /^A’s \$10 is lost/);

  // Each boundary of the band lies below the event that causes it.
  const [lucky, expiry] = [await figure.locator("li.is-lucky").first().boundingBox(), await middleOf(figure.locator("text:visible", { hasText: "lock expires" }))];
  assert.ok(Math.abs(lucky.x - expiry.x) < 3, `${lucky.x} is not below ${expiry.x}`);

  await drag(".figure-handle", 2.75);
  await figure.locator(".figure-handle").click({ position: { x: handle.width - 15, y: 15 } });
  await tab.waitForURL(/#pause=13s$/);
  await figure.getByRole("link", { name: "Open in the simulator" }).click();
  await running(tab);
  const { hash } = await lockscope(["run", "lessons/article/runs/redis.toml", "--edit", "pause client-a before write#1 for 13s"]);
  await tab.locator(`.stage[data-run-hash="${hash}"]`).waitFor();
  await tab.locator(".timing").getByText("paused for 13 s").waitFor();
  await tab.getByText("Drag the pause, and then turn on").waitFor();
  await tab.getByRole("switch", { name: /Reject stale writes/ }).click();
  await tab.locator(".caption").getByText("The storage rejects A’s write").waitFor();
  await tab.getByRole("link", { name: /Back to the article/ }).click();
  await tab.waitForURL(/article\.html#pause=13s$/);
  await ready(tab);
  assert.equal(await value(figure), "13 s");
}));

test("the simulator leads back only to a figure of the site", page(async ({ open }) => {
  const ways = [["lock-service.html%23replica%3D1s", "lock-service.html#replica=1s"], ["https%3A%2F%2Fexample.org%2F", "article.html"], ["", "article.html"]];
  for (const [from, back] of ways) {
    const tab = await openToday(open, `lessons/article-redis.html?from=${from}#run=failover`);
    assert.equal(await tab.getByRole("link", { name: /Back to the article/ }).getAttribute("href"), new URL(`../${back}`, tab.url()).href);
  }
}));

test("each figure draws its subject, on a phone too", page(async ({ open }) => {
  const subjects = {
    "pause=13.5s": ["−$10", "−$20"],
    "check=6.5s": ["the gap"],
    "check=3s": ["check fails"],
    "fencing=14s": ["Highest", "41 < 42", "token 43"],
    "replica=3s": ["Replica", "the copy of A’s key is lost"],
    "replica=1s": ["lucky", "the copy of A’s key arrives"],
    "acquiring=2s": ["5 OKs in flight"],
    "clock=6s": ["A reaches", "B reaches", "retries", "granted twice"],
  };
  const tab = await openArticle(open, PHONE);
  for (const [address, labels] of Object.entries(subjects)) {
    await tab.evaluate((hash) => { location.hash = hash; }, address);
    for (const label of labels) await tab.locator(`#${address.split("=")[0]} .figure-plot`).getByText(label).filter({ visible: true }).first().waitFor();
  }
  assert.equal(await tab.locator("#reads .is-lucky").count(), 0);
}));

/** Runs in the page. The smallest text of the presented figure and the size of its sentence, as they are on the screen. */
function presentedSizes(figure) {
  const { top, left, bottom, right, width } = figure.getBoundingClientRect();
  const size = (element) => parseFloat(getComputedStyle(element).fontSize) * width / figure.offsetWidth;
  const hasText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
  const texts = [...figure.querySelectorAll(":not(script, .aloud)")].filter((element) => hasText(element) && element.checkVisibility());
  const fits = top >= -1 && left >= -1 && bottom <= innerHeight + 1 && right <= innerWidth + 1;
  return { smallest: Math.min(...texts.map(size)), sentence: size(figure.querySelector(".figure-says")), fits };
}

test("each figure can be presented for the back row, and leaves the reader where they were", page(async ({ open }) => {
  for (const { file } of ARTICLES) {
    const tab = await openArticle(open, { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" }, "", file);
    assert.equal(await tab.evaluate(() => performance.getEntriesByType("resource").some(({ name }) => /lecture|stage\.js|picture\.js/.test(name))), false);
    await unfold(tab);
    for (const id of sample(figuresOf(file), 4, 0)) {
      const [figure, present] = [tab.locator(`#${id}`), tab.locator(`#${id}`).getByRole("button", { name: "Present" })];
      await present.scrollIntoViewIfNeeded();
      const before = await figure.boundingBox();
      await present.click();
      await figure.getByRole("button", { name: "Stop presenting" }).waitFor();
      const { smallest, sentence, fits } = await figure.evaluate(presentedSizes);
      assert.ok(smallest >= 20 && sentence >= 28 && fits, `${id}: ${smallest} px and ${sentence} px`);
      await tab.keyboard.press("Escape");
      await present.and(tab.locator(":focus")).waitFor();
      assert.ok(Math.abs((await figure.boundingBox()).y - before.y) < 2, id);
    }
  }
}));

test("a clicker visits each outcome of a presented figure, design by design", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP, "#clock=0s");
  const figure = tab.locator("#clock");
  await figure.getByRole("button", { name: "Present" }).click();
  await figure.getByRole("button", { name: "Stop presenting" }).waitFor();
  await accessible(tab);
  const titles = [];
  for (const key of ["PageDown", "PageDown", "PageDown", "PageDown", "PageDown", "PageDown", "PageUp"]) {
    await tab.keyboard.press(key);
    titles.push(await figure.locator(".figure-says strong").innerText());
  }
  const [twice, safe] = ["The lock is granted twice.", "Both deposits arrive."];
  assert.deepEqual(titles, ["Lucky.", "Granted twice, but lucky.", twice, twice, safe, safe, twice]);
  await figure.getByRole("button", { name: "Stop presenting" }).click();
  await tab.getByRole("heading", { name: "Sources" }).waitFor();
}));

test("a figure downloads as a picture for a slide, at the reader's value, also from a phone", page(async ({ open }) => {
  const tab = await openArticle(open, PHONE, "#better-locks=8s&design=redlock");
  const figure = tab.locator("#better-locks");
  await figure.getByRole("button", { name: "Share" }).click();
  // The PNG is made from an SVG file, whose shapes are easier to count than pixels.
  await tab.evaluate(() => {
    const { createObjectURL } = URL;
    URL.createObjectURL = (blob) => createObjectURL(blob.type.includes("svg") ? (globalThis.drawing = blob) : blob);
  });
  const [file] = await Promise.all([tab.waitForEvent("download"), figure.getByRole("button", { name: "Download picture" }).click()]);
  assert.equal(file.suggestedFilename(), "better-locks-8s-redlock.png");
  const png = readFileSync(await file.path());
  // A PNG file's header has its size at these offsets.
  const [width, height] = [16, 20].map((offset) => png.readUInt32BE(offset));
  assert.ok(width >= 1900 && height < width, `${width} × ${height}`);
  const drawn = (selector) => tab.evaluate(async (shapes) => {
    // The page's security policy would complain about the file's style sheet.
    const markup = (await globalThis.drawing.text()).replace(/<style>[^<]*<\/style>/, "");
    return new DOMParser().parseFromString(markup, "image/svg+xml").querySelectorAll(shapes).length;
  }, selector);
  const [tip, needle, ring, dot] = ["polygon", "rect[width='2']", "rect[stroke-width='1.5']", "circle:not([fill=none])"];
  for (const [mark, count] of [[tip, 1], [needle, 3], [ring, 1], [dot, 1]]) assert.equal(await drawn(mark), count, mark);
  // A narrow band, as the stage may have, shows symbols instead of words.
  await figure.evaluate(async (narrow) => (await import(new URL("picture.js", location.href))).savePicture("narrow.svg", narrow));
  assert.ok(await drawn("[viewBox='0 0 12 12'] > path") > 0);
  assert.ok(await figure.getByRole("radio", { name: "Redlock" }).isChecked());
  assert.equal(await tab.locator(".is-slide").count(), 0);
}));

/** Runs in the page. Shows every frame of every figure, and names the labels that overlap, are cut off or are missing. */
function labelFlaws() {
  // Text in a hidden SVG group still has a box, and so does text that is only for screen readers.
  const hides = ({ display, clipPath }) => display === "none" || clipPath.startsWith("inset");
  const isHidden = (element) => element && (hides(getComputedStyle(element)) || isHidden(element.parentElement));
  const boxOf = (element) => {
    const range = new Range();
    range.selectNodeContents(element);
    return range.getBoundingClientRect();
  };
  // A line's box has some room above and below its letters.
  const meet = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 0.5
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 2;
  const isWithin = (inner, outer) => inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.top >= outer.top - 2 && inner.bottom <= outer.bottom + 2;
  const LABELS = "text, .cluster span:not(:has(*)), .outcome-band span, .figure-scale > *, .figure-question, .figure-handle, .figure-legend > *, .figure-choice > span > *";
  const flaws = [];
  let frames = 0;
  for (const figure of document.querySelectorAll(".figure")) {
    const slider = figure.querySelector("[type=range]");
    const designs = [...figure.querySelectorAll(".figure-switch input")];
    for (const design of designs.length > 0 ? designs : [undefined]) {
      design?.click();
      for (let index = 0; index <= slider.max; index += 1, frames += 1) {
        slider.value = index;
        slider.dispatchEvent(new Event("input", { bubbles: true }));
        const { top, bottom } = figure.getBoundingClientRect();
        const labels = [...figure.querySelectorAll(LABELS)].map((element) => ({ element, box: boxOf(element), text: element.textContent.trim() }))
          .filter(({ element, box, text }) => text && box.width > 0 && !isHidden(element));
        const report = (flaw) => flaws.push(`${figure.id} ${design?.value ?? ""} ${slider.ariaValueText.split(". ")[0]}: ${flaw}`);
        labels.forEach(({ element, box, text }, place) => {
          const other = labels.slice(place + 1).find((later) => meet(box, later.box));
          if (other) report(`“${text}” overlaps “${other.text}”`);
          const room = element.closest(".outcome-band > li, .entry, .node")?.getBoundingClientRect() ?? { left: 0, right: innerWidth, top, bottom };
          if (!isWithin(box, room)) report(`“${text}” is cut off`);
        });
        const told = figure.querySelector(".figure-says").textContent;
        const balances = labels.filter(({ element, text }) => element.matches("text") && /^\$\d/.test(text));
        const last = balances.toSorted((one, other) => one.box.right - other.box.right).at(-1)?.text;
        const end = [[/both deposits arrive|lucky|harmless/i, /^\$130$/], [/lost\.|overwrites/, /(not|should be) \$130$/]].find(([words]) => words.test(told));
        if (end && figure.matches(".has-timing") && !end[1].test(last)) report(`the picture ends at ${last}, but the words are “${told}”`);
      }
    }
  }
  const texts = [...document.querySelectorAll(".drawing text")];
  for (const [place, text] of texts.entries()) {
    const box = boxOf(text);
    if (texts.slice(place + 1).some((later) => meet(box, boxOf(later))) || box.left < 0 || box.right > innerWidth) flaws.push(`the drawing's “${text.textContent}”`);
  }
  return { flaws, frames };
}

/** Runs in the page. The listings that have a wrapped line. */
const wrappedListings = () => [...document.querySelectorAll("pre")].filter((listing) => {
  const height = listing.offsetHeight;
  listing.style.whiteSpace = "pre";
  return listing.offsetHeight < height;
}).map((listing) => listing.textContent);

test("each frame shows the end that it tells, no label overlaps another or is cut off, and no code wraps", page(async ({ open }) => {
  // The further widths are the narrowest ones at which each set of labels is shown.
  for (const width of ALL_CASES ? [320, 360, 370, 580, 788, 800] : [360, 800]) {
    for (const article of ARTICLES) {
      const tab = await openArticle(open, { viewport: { width, height: 700 } }, "", article.file);
      await unfold(tab);
      const { flaws, frames } = await tab.evaluate(labelFlaws);
      assert.deepEqual(flaws, [], `at ${width} px`);
      assert.ok(frames > article.frames, `${frames} frames`);
      assert.ok(await sideways(tab) <= 0);
      if (width >= 360) assert.deepEqual(await tab.evaluate(wrappedListings), [], `at ${width} px`);
      await tab.close();
    }
  }
}));

/** Reaches each of a page's figures with Tab, and checks what its slider announces. */
async function tabThroughFigures(tab, file) {
  const [seen, count] = [new Set(), figuresOf(file).length];
  while (seen.size < count) {
    await tab.keyboard.press("Tab");
    if (await tab.locator(".folded > summary:focus").count() > 0) await tab.keyboard.press("Enter");
    const slider = tab.locator("[type=range]:focus");
    assert.ok(await tab.evaluate(() => !document.activeElement.closest("#sources")), `Tab reaches only ${[...seen]}`);
    if (await slider.count() === 0) continue;
    const id = await slider.evaluate((input) => input.closest("figure").id);
    const spoken = [];
    for (const key of ["Home", "End"]) {
      await tab.keyboard.press(key);
      spoken.push(await slider.getAttribute("aria-valuetext"));
      assert.ok(spoken.at(-1).endsWith(await says(tab.locator(`#${id}`))), id);
    }
    assert.notEqual(spoken[0], spoken[1], id);
    seen.add(id);
  }
}

test("the walk-through works by keyboard, and axe finds nothing", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP, "", "lock-service.html");
  await tabThroughFigures(tab, "lock-service.html");
  await tab.getByRole("img", { name: /^The architecture/ }).waitFor();
  await accessible(tab);
  await accessible(await openArticle(open, { ...PHONE, colorScheme: "dark" }, "", "lock-service.html"));
}));

test("each figure works by keyboard and announces its outcome, and axe finds nothing", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP);
  await tabThroughFigures(tab, "article.html");
  await tab.locator("#clock").getByRole("radio", { name: "Redlock" }).press("ArrowRight");
  assert.match(await says(tab.locator("#clock")), /monotonic clock/);
  await tab.locator("#recipe").getByRole("button", { name: "Start again" }).press("Enter");
  assert.equal(await value(tab.locator("#recipe")), "1 of 8");
  await accessible(tab);
  await tab.locator("#pause").getByRole("button", { name: "Share" }).press("Enter");
  await accessible(tab);
  await accessible(await openArticle(open, { ...PHONE, colorScheme: "dark" }));
}));

test("a finger drags sideways, and scrolls the page from anywhere on a figure", page(async ({ open }) => {
  const tab = await openArticle(open, PHONE, "#pause=4s");
  const [figure, session] = [tab.locator("#pause"), await tab.context().newCDPSession(tab)];
  async function swipe(part, dx, dy) {
    const { x, y } = await middleOf(figure.locator(part));
    const touch = (type, share) => session.send("Input.dispatchTouchEvent", { type, touchPoints: share === undefined ? [] : [{ x: x + dx * share, y: y + dy * share }] });
    await touch("touchStart", 0);
    for (const share of [0.3, 0.6, 1, 1]) await touch("touchMove", share).then(() => painted(tab));
    await touch("touchEnd");
  }
  const second = await pixelsPerSecond(figure);
  await swipe(".timing-pause", 4.5 * second, 0);
  assert.equal(await value(figure), "8.5 s");
  await swipe(".figure-handle", -4 * second, 0);
  assert.equal(await value(figure), "4.5 s");
  for (const part of [".timing-pause", ".outcome-band", ".figure-handle"]) {
    const before = await tab.evaluate(() => scrollY);
    await swipe(part, 0, -60);
    await tab.waitForFunction((old) => scrollY > old, before);
    assert.equal(await value(figure), "4.5 s", part);
  }
}));

test("Play uncovers the picture, and only when it is asked to", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP);
  const figure = tab.locator("#pause");
  assert.equal(await tab.evaluate(() => document.getAnimations().length), 0);
  await figure.getByRole("button", { name: "Play" }).click();
  await tab.evaluate(() => { for (const animation of document.getAnimations()) Object.assign(animation, { currentTime: 3500, playbackRate: 0 }); });
  const [cover, picture] = await Promise.all([".figure-cover", ".figure-picture"].map((part) => figure.locator(part).boundingBox()));
  assert.ok(Math.abs(cover.x - picture.x - picture.width / 2) < 5);
  assert.equal(await says(figure), "");
  await shot(figure, "article-playing");
  await figure.getByRole("button", { name: "Stop" }).click();
  await figure.locator(".figure-says").getByText("B’s $20 is lost.").waitFor();
}));

test("an address keeps a figure's value, and a wrong one does no harm", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP, "#clock=3s&design=zookeeper");
  assert.equal(await value(tab.locator("#clock")), "3 s");
  assert.ok(await tab.locator("#clock").getByRole("radio", { name: "ZooKeeper" }).isChecked());
  assert.ok((await tab.locator("#clock").boundingBox()).y < 100);
  for (const [fragment, shown] of [["pause=7.1", "7 s"], ["pause=9500ms", "9.5 s"], ["pause=99s", "15 s"], ["pause=soon", "15 s"], ["gone=1", "15 s"], ["%", "15 s"]]) {
    await tab.evaluate((hash) => { location.hash = hash; }, fragment);
    await painted(tab);
    assert.equal(await value(tab.locator("#pause")), shown, fragment);
  }

  // Back returns to the reader's place, and not to the figure that the address names.
  await tab.locator("#pause .outcome-band").click();
  await tab.waitForURL(/#pause=\d/);
  const link = tab.getByRole("link", { name: "catches a pause while it acquires" });
  await link.click();
  await tab.locator("#acquiring").waitFor();
  await tab.goBack();
  await painted(tab);
  const { y } = await link.boundingBox();
  assert.ok(y > 0 && y < LAPTOP.viewport.height, `the link is at ${y}`);
}));

test("the code from Share embeds each figure in another site, at the reader's value", page(async ({ open, t }) => {
  const articles = await Promise.all(ARTICLES.map(({ file }) => openArticle(open, LAPTOP, "#fencing=10s", file)));
  await unfold(articles[0]);
  const [codes, ofFirst] = [[], figuresOf("article.html")];
  for (const id of FIGURES) {
    const article = articles[ofFirst.includes(id) ? 0 : 1];
    await article.locator(`#${id}`).getByRole("button", { name: "Share" }).click();
    await article.locator(`#${id} summary`).click();
    const field = article.locator(`#${id}`).getByRole("textbox", { name: "Embed code" });
    await article.waitForFunction((input) => input.value, await field.elementHandle());
    codes.push(await field.inputValue());
    await article.keyboard.press("Escape");
  }
  const html = `<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,"><body style="margin:0">${codes.join("")}`;
  const blog = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html));
  await new Promise((resolve) => blog.listen(0, "127.0.0.1", resolve));
  t.after(() => blog.close().closeAllConnections());
  const tab = await open("", { url: `http://127.0.0.1:${blog.address().port}/`, started: false, alsoAllow: TODAY.origin, viewport: { width: 360, height: 700 } });
  for (const frame of tab.frames().slice(1)) {
    await ready(frame);
    const overflow = await frame.evaluate(() => document.fonts.ready.then(() => document.documentElement.scrollHeight - innerHeight));
    assert.ok(overflow <= 0, `${frame.url()} is ${overflow} px too tall for its frame`);
    assert.equal(await frame.getByRole("slider").count(), 1);
  }
  assert.equal(await tab.evaluate(() => scrollY), 0);
  const fencing = tab.frames().find((frame) => frame.url().includes("fencing"));
  assert.equal(await value(fencing), "10 s");
  await fencing.getByRole("slider").press("End");
  assert.match(await says(fencing), /^The stale write is rejected/);
  await accessible(await openToday(open, "figures/three-locks.html", { started: false }));
}));

test("without scripts and in print, a figure shows its most telling value and its band", page(async ({ open }) => {
  const plain = await openToday(open, "article.html", { started: false, javaScriptEnabled: false });
  assert.match(await says(plain.locator("#pause")), /^B’s \$20 is lost/);
  assert.equal(await plain.locator("#pause .outcome-band > li:visible").count(), 4);
  await plain.getByRole("heading", { name: "How ZooKeeper’s lock works" }).click();
  assert.equal(await plain.locator("#recipe .figure-steps > li:visible").count(), 8);
  assert.equal(await plain.locator(".figure :is(button, input):visible").count(), 0);

  const tab = await openArticle(open, LAPTOP, "#pause=2s");
  await tab.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.match(await says(tab.locator("#pause")), /^B’s \$20 is lost/);
  await tab.emulateMedia({ media: "print" });
  await tab.getByText("ZooKeeper has no lock command").waitFor();
  await tab.emulateMedia({ media: "screen" });
  await tab.evaluate(() => dispatchEvent(new Event("afterprint")));
  assert.equal(await value(tab.locator("#pause")), "2 s");
  assert.equal(await tab.locator(".folded[open]").count(), 0);
}));

test("the figures keep working under the browser's translation", page(async ({ open }) => {
  const tab = await openArticle(open, LAPTOP, "#pause=4s");
  const figure = tab.locator("#pause");
  await unfold(tab);
  await tab.evaluate(translatePage);
  await figure.locator("strong font font", { hasText: "BOTH DEPOSITS ARRIVE." }).waitFor();
  await figure.getByRole("slider").press("End");
  await figure.locator("strong font font", { hasText: "B’S $20 IS LOST." }).waitFor();
  assert.equal((await figure.locator(".figure-handle").innerText()).replace(/\s+/g, " "), "PAUSE 15 s");
  await tab.locator("#recipe .figure-play").click();
  assert.equal(await value(tab.locator("#recipe")), "2 of 8");
  // A translator would take the client A for the English article.
  assert.equal(await tab.locator(".letter").evaluateAll((letters) => letters.some((letter) => letter.translate)), false);
}));

for (const { file: path, words: mostWords } of ARTICLES) test(`${path} is short and light, its links lead somewhere, and dragging saves only itself`, page(async ({ open, t }) => {
  const host = await compressingHost(DIST);
  t.after(host.close);
  const downloaded = () => host.sent.splice(0).reduce((sum, { bytes }) => sum + bytes, 0);
  const tab = await open("favicon.svg", { url: host.url, started: false, serviceWorkers: "allow" });
  await tab.clock.install();
  await tab.goto(`${host.url}${path}`);
  await tab.locator(".outcome-band").first().click();
  await tab.keyboard.press("ArrowLeft");
  await host.drained(tab);
  // The worker's script and its second request for the page come when the page is at rest.
  const bytes = [...new Map(host.sent.map((file) => [file.name, file.bytes]))].reduce((sum, [name, size]) => sum + (name === "service-worker.js" ? 0 : size), 0);
  await tab.clock.fastForward(60_000);
  await isKept(tab);
  assert.match((await tab.evaluate(() => caches.keys())).join(), /^lockscope-read [^,]+$/);
  t.diagnostic(`${path} has ${bytes} bytes`);
  assert.ok(bytes <= 200_000, `${bytes} bytes`);

  const beforeAppendix = tab.locator("main > section:not(#appendix, #appendix ~ *)");
  const text = await beforeAppendix.locator(":scope > :is(h1, h2, p, ol, ul, pre, .short-answer), .figure-says").allInnerTexts();
  const words = text.join(" ").split(/\s+/).length;
  t.diagnostic(`${path} has ${words} words`);
  assert.ok(words <= mostWords, `${words} words`);
  const ids = await tab.locator("[id]").evaluateAll((all) => all.map(({ id }) => id));
  assert.deepEqual(ids.filter((id, place) => ids.indexOf(id) < place), []);
  const links = await tab.locator("main a, meta[property='og:image']").evaluateAll((all) => all.map((link) => link.href ?? new URL(link.content, location.href).href));
  for (const link of new Set(links.filter((address) => address.startsWith(host.url)))) {
    const [file, id] = link.split("#");
    assert.ok(file.endsWith(`/${path}`) ? await tab.locator(`#${id}`).count() : (await tab.request.get(file)).ok(), link);
  }

  // Two of these have the most frames, and the recipe needs another font.
  for (const id of figuresOf(path).filter((one) => ALL_CASES || ["reads", "late-write", "recipe"].includes(one))) {
    downloaded();
    const alone = await open(`figures/${id}.html`, { url: host.url, started: false });
    await ready(alone);
    await host.drained(alone);
    const size = downloaded();
    t.diagnostic(`the figure ${id} has ${size} bytes`);
    assert.ok(size <= 80_000, `${id} has ${size} bytes`);
  }
}));

test("the start page's first screen and the search lead to the article", page(async ({ open }) => {
  for (const options of [{ viewport: { width: 360, height: 560 } }, LAPTOP]) {
    const tab = await openToday(open, "", options);
    await tab.locator(".play:not([data-still])").waitFor();
    if (options !== LAPTOP) await tab.getByRole("button", { name: "Menu" }).click();
    const way = tab.getByRole("link", { name: options === LAPTOP ? /Read the article/ : /^Article$/ });
    const { y, height } = await way.boundingBox();
    assert.ok(y + height <= options.viewport.height);
    await way.click();
    await tab.getByRole("heading", { name: "Your Redis lock can lose money." }).waitFor();
  }
  const tab = await openToday(open, "#/search?q=validity+time");
  await tab.locator('.hit[href^="article.html#"]').click();
  await tab.locator("section:target").getByText("validity time").waitFor();
}));
