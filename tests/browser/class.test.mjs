// The class view: legible letters, a presenter's keys and the vote.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { RACE, button, dialog, openLesson, sideways, stage, step } from "./lesson_page.mjs";
import { focusIs, go, page, running, sample, shot } from "./lib.mjs";
import { STORIES, live, offers, openLive } from "./playground.mjs";
import { painted } from "./rest.mjs";
import { flaws, smallLabels } from "./stage_flaws.mjs";
import { LESSON_IDS, TODAY, eachSlide, nextSlide, openToday, reaches, slide } from "./story.mjs";
import { shareMore } from "./workbench.mjs";

/** The font size of every visible word. In a diagram it includes the scale. */
function letterSizes() {
  const sizes = [];
  for (const element of document.querySelectorAll("body *")) {
    const own = [...element.childNodes].some((n) => n.nodeType === 3 && n.textContent.trim() !== "");
    const box = element.getBoundingClientRect();
    const style = getComputedStyle(element);
    if (!own || box.width < 2 || box.height < 2 || style.visibility === "hidden" || style.clipPath !== "none") continue;
    const scale = element instanceof SVGElement ? element.getScreenCTM().a : 1;
    sizes.push([parseFloat(style.fontSize) * scale, element.textContent.trim().slice(0, 40)]);
  }
  return sizes.toSorted((a, b) => a[0] - b[0]);
}

for (const [width, height, least] of [[1920, 1080, 19], [800, 600, 12]]) {
  test(`on a projector of ${width} by ${height} all lanes fit, and no letter is below ${least} px`, page(async ({ open }) => {
    const tab = await openLesson(open, RACE, { viewport: { width, height }, reducedMotion: "reduce" });
    await button(tab, "Present").click();
    await running(tab);
    assert.equal(await tab.locator(".top, .workbench").filter({ visible: true }).count(), 0);
    await eachSlide(tab, async (id) => {
      const [smallest] = await tab.evaluate(letterSizes);
      assert.ok(Math.round(smallest[0]) >= least, `${id}: ${smallest}`);
      assert.ok(await sideways(tab) <= 0, id);
      assert.equal(await tab.locator("#stage").evaluate((box) => box.scrollWidth - box.clientWidth), 0, id);
    });
  }));
}

test("at 1280 by 720, both pictures have 20 px and the caption 28 px, with up to five clients", page(async ({ open }) => {
  const tab = await openLive(open, PROJECTOR);
  for (const run of ["base", "zookeeper", "redlock", "base~1s~2s~3s", "zookeeper~1s~2s", "redlock~1s~2s~3s"]) {
    await tab.goto("about:blank");
    await tab.goto(`${TODAY.url}#/play?edition=5&run=${run}&time=12s&part=free`);
    await button(tab, "Present").click();
    for (const [picture, within] of [["Cluster", ".cluster"], ["Sequence diagram", ".stage-scroll"]]) {
      await tab.getByRole("button", { name: picture, exact: true }).click();
      await painted(tab);
      assert.deepEqual(await tab.evaluate(smallLabels, { least: 20, within }), [], `${run}, ${picture}`);
      assert.deepEqual(await tab.evaluate(flaws), [], `${run}, ${picture}`);
    }
    const caption = await tab.locator(".caption-text:visible").first().evaluate((text) => parseFloat(getComputedStyle(text).fontSize));
    assert.ok(caption >= 28, `${run}: ${caption} px`);
  }
}));

test("a presenter turns, blanks, leaves, and comes back to the same step", page(async ({ open }) => {
  const tab = await open("", { started: false });
  const address = new URL(tab.url());
  address.search = "?present=1";
  address.hash = RACE;
  await tab.goto(address.href);
  await tab.locator(".present").waitFor();
  await nextSlide(tab);
  await nextSlide(tab);
  const here = [await step(tab), await slide(tab)];
  assert.ok(here[0] > 0);
  await tab.waitForURL(new RegExp(`part=${here[1]}`));
  await tab.reload();
  await tab.locator(".present").waitFor();
  await stage(tab).waitFor();
  assert.deepEqual([await step(tab), await slide(tab)], here);
  await tab.keyboard.press("PageUp");
  assert.ok((await step(tab)) < here[0]);

  await tab.keyboard.press(".");
  await tab.locator(".blank").waitFor();
  const before = await step(tab);
  await tab.keyboard.press("ArrowRight");
  await tab.locator(".blank").waitFor({ state: "detached" });
  assert.equal(await step(tab), before, "the key that brings the picture back does nothing else");
  await tab.keyboard.press("b");
  await tab.locator(".blank").waitFor();
  await tab.keyboard.press("b");
  await tab.locator(".blank").waitFor({ state: "detached" });

  await tab.keyboard.press("Escape");
  await tab.locator(".present").waitFor({ state: "detached" });
  await tab.locator(".top").waitFor();
  await tab.waitForFunction(() => !location.href.includes("present"));
  assert.equal(await step(tab), before);
}));

test("the class view takes a key as soon as it appears", page(async ({ open }) => {
  const tab = await open("", { started: false });
  const machine = await tab.context().newCDPSession(tab);
  await machine.send("Emulation.setCPUThrottlingRate", { rate: 8 });
  await tab.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const view = document.querySelector(".present");
      if (!view) return;
      observer.disconnect();
      view.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
    }).observe(document, { childList: true, subtree: true });
  });
  await go(tab, `${RACE}?part=granted&present=1`);
  await reaches(tab, "paused");
}));

test("a remote control ends a vote from its field, and the hands are sent nowhere", page(async ({ open, trouble }) => {
  const tab = await openLesson(open, `${RACE}?part=question.3&present=1`);
  const before = trouble.requests.length;
  await focusIs(tab, "hands-0");
  await tab.keyboard.type("12\n9b");
  await tab.locator(".blank").click();
  assert.equal(await nextSlide(tab), "answer.3");
  assert.deepEqual(await tab.locator(".hands b").allInnerTexts(), ["12", "9"]);
  assert.deepEqual(trouble.requests.slice(before).filter((url) => !url.includes("favicon")), []);
}));

const PROJECTOR = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };

test("a remote control goes through the class path in full screen, and stops at its last summary", page(async ({ open }) => {
  const tab = await openToday(open, "#/teachers", PROJECTOR);
  await tab.getByRole("link", { name: "Open the script" }).click();
  await tab.getByRole("heading", { name: "Ten minutes in class" }).waitFor();
  await shot(tab, "class-path");
  await tab.locator(".card-link:visible").first().click();
  for (const id of ["lease-expiration", "fencing-tokens"]) {
    await tab.waitForURL(new RegExp(`${id}.*present=1`));
    await running(tab);
    await tab.locator("#lesson:not([data-slide='story.end'])").waitFor();
    await tab.keyboard.press("PageDown");
    await tab.waitForFunction(() => document.fullscreenElement);
    await eachSlide(tab, (part) => shot(tab, `class-${id}-${part}`));
    await tab.keyboard.press("PageDown");
    await tab.locator("#model-answer p").waitFor();
    assert.ok(await tab.locator("#words").evaluate((words) => words.scrollHeight <= words.clientHeight));
    await tab.keyboard.press("PageDown");
  }
  assert.equal(await slide(tab), "story.end");
  assert.ok(await tab.evaluate(() => Boolean(document.fullscreenElement)));
  await tab.getByText("More on this lesson").click();
  await shareMore(tab);
  await dialog(tab).getByRole("link", { name: /^Hand-out/ }).waitFor();
}));

/** Presses Page Down through the presented lesson, and past its summary. Returns the questions that had a vote. */
async function clickThroughLesson(tab, id) {
  await tab.waitForURL(new RegExp(`${id}.*present=1`));
  await tab.locator(".present").waitFor();
  await tab.locator("#lesson:not([data-slide='story.end'])").waitFor();
  const votes = [];
  await eachSlide(tab, async () => {
    if (await tab.locator("#hands-0").count()) votes.push(await tab.locator("#predict").innerText());
  });
  for (let presses = 0; presses < 2; presses += 1) await tab.keyboard.press("PageDown");
  return votes;
}

/** For each lesson of a plan: how the plan names each of its votes, and words of that question. */
const VOTES = {
  "lease-expiration": [[/why the storage accepts/, /Why did the storage still accept/], [/a longer TTL/, /60-second TTL/]],
  "fencing-tokens": [[/token was not enough|accepted an old token/, /accept A’s 41/], [/random IDs/, /random ID/]],
  redlock: [[/a tie/, /Two nodes have said OK to A, and two to B/], [/a server that restarts/, /after its restart/]],
};

for (const title of ["Ten minutes in class", "Fifty minutes in class"]) {
  test(`Page Down alone gives “${title}”, with each vote that the plan names`, page(async ({ open }) => {
    const tab = await openToday(open, "#/teachers", PROJECTOR);
    const plan = tab.locator(".class-plans section", { hasText: title });
    const lessons = await plan.locator("[data-lesson]").evaluateAll((steps) => steps.map((one) => [one.dataset.lesson, one.textContent]));
    const planSlide = tab.locator(".plan-slide:visible");
    await plan.locator("[data-route] a").first().click();
    if (title.startsWith("Fifty")) {
      await tab.locator(".presenting").waitFor();
      await live(tab);
      for (const label of [...Object.values(STORIES).flat(), "Next: the course"]) {
        await offers(tab, label);
        await tab.keyboard.press("PageDown");
      }
      await planSlide.getByText(/^Liveness/).waitFor();
      await shot(tab, "plan-slide");
      await accessible(tab);
      await tab.keyboard.press("PageUp");
      await offers(tab, "Next: the course");
      await tab.keyboard.press("PageDown");
      await planSlide.waitFor();
      await tab.keyboard.press("PageDown");
    }
    for (const [id, words] of lessons) {
      const votes = await clickThroughLesson(tab, id);
      assert.equal(votes.length, VOTES[id].length, id);
      for (const [index, [named, asked]] of VOTES[id].entries()) {
        assert.match(words, named);
        assert.match(votes[index].replaceAll("\u00a0", " "), asked);
      }
    }
    if (title.startsWith("Ten")) return assert.equal(await slide(tab), "story.end");
    await planSlide.getByText("The problem “A pause”").waitFor();
    await tab.keyboard.press("PageUp");
    await tab.locator("#lesson[data-slide='story.end']").waitFor();
    assert.match(await tab.title(), /Redlock/);
  }));
}

test("the browser's Back out of a plan leaves Present", page(async ({ open }) => {
  const tab = await openToday(open, "#/teachers", PROJECTOR);
  await tab.getByRole("link", { name: "Three locks, broken and repaired" }).click();
  await tab.locator(".presenting").waitFor();
  await live(tab);
  await tab.goBack();
  await tab.getByRole("heading", { name: "For teachers" }).waitFor();
}));

test("the next lesson stays in full screen, and so does the way back", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration?part=story.end", PROJECTOR);
  await button(tab, "Present").click();
  await tab.waitForFunction(() => document.fullscreenElement);
  for (const [keys, title] of [["PageDown PageDown", "Fencing tokens"], ["PageUp", "Lease expiration"], ["PageDown PageDown", "Fencing tokens"]]) {
    for (const key of keys.split(" ")) await tab.keyboard.press(key);
    await tab.waitForFunction((words) => document.title.includes(words), title);
    await tab.locator(`#lesson${title === "Fencing tokens" ? ":not([data-slide='story.end'])" : "[data-slide='story.end']"}`).waitFor();
  }
  assert.ok(await tab.evaluate(() => Boolean(document.fullscreenElement)));
  await tab.reload();
  await tab.waitForURL(/fencing-tokens\.html#.*present=1/);
}));

test("on a projector the picture has most of the width, and the words need no scrolling", page(async ({ open }) => {
  const tab = await openToday(open, "", PROJECTOR);
  const faults = [];
  for (const id of sample(LESSON_IDS, 8, 0)) {
    await go(tab, `#/lesson/${id}?present=1`);
    await eachSlide(tab, async (part) => {
      // The counts become bars on the next slide.
      for (const field of await tab.locator(".answer input").all()) await field.fill("12");
      const [share, hidden, text, code] = await tab.locator("#words").evaluate((words) => [
        document.querySelector(".stage").offsetWidth / innerWidth, words.offsetHeight - words.parentElement.clientHeight,
        ...[words, words.querySelector("code") ?? words].map((part) => parseFloat(getComputedStyle(part).fontSize)),
      ]);
      // The summary has the whole width. The points of a debate are long, and may scroll.
      if ((share <= 0.5 && part !== "story.end") || (hidden > 8 && !part.startsWith("point."))) faults.push(`${id}, ${part}: ${share} of the width, ${hidden} px hidden`);
      if (text < 24 || code < 20) faults.push(`${id}, ${part}: the text has ${text} px, and the code ${code} px`);
    });
  }
  assert.deepEqual(faults, []);
}));
