// Each kind of page at each size of the four layouts: what the layout promises is there, and no text is cut off or covered.
//
// A laptop and a phone see every kind, and a sample of the core and the scenarios. Four other sizes take turns with the tabs and the lessons.
// ALL_CASES=1 takes every kind at every size, and every part of every lesson and case on laptop and phone.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brokenPromises, hiddenTexts } from "./frame_flaws.mjs";
import { CORE } from "./lesson_page.mjs";
import { ALL_CASES, DIST, go, page, sample, seeds, shot } from "./lib.mjs";
import { STORIES, button, live } from "./playground.mjs";
import { painted } from "./rest.mjs";
import { flaws, smallLabels } from "./stage_flaws.mjs";
import { CASE_IDS, LESSON_IDS, TODAY, eachSlide, storyAddress } from "./story.mjs";
import { filled } from "./timing.mjs";

const LAPTOP = { layout: "wide", width: 1366, height: 650 };
const PHONE = { layout: "phone", width: 390, height: 664 };
const SIZES = [
  LAPTOP,
  { layout: "medium", width: 1024, height: 700 },
  { layout: "medium", width: 800, height: 600, isFramed: true },
  PHONE,
  { layout: "phone", width: 360, height: 560 },
  { layout: "low", width: 750, height: 340 },
];
const MORE_SIZES = [
  { layout: "wide", width: 1280, height: 600 },
  { layout: "wide", width: 1920, height: 950 },
  { layout: "medium", width: 820, height: 1100 },
  { layout: "low", width: 320, height: 256 },
];
const PROJECTORS = [{ layout: "wide", width: 1920, height: 1080, least: 21 }, { layout: "medium", width: 1024, height: 768, least: 15 }];
const TABS = ["Lease", "ZooKeeper", "Redlock"];
const STAGES = [
  "lease-expiration.html", "zookeeper-recipe.html#part=notified", "redlock.html#part=question.1", "fencing-tokens.html#level=help",
  "flash-sale.html#part=waits", "born-expired.html#part=slow", "problem-redlock-by-hand.html", "sandbox.html",
];
const OTHER_PAGES = ["index.html#/teachers", "interview.html", "help.html"];
/** A part for each kind of cluster that the core lacks. */
const PARTS = [
  "what-a-fence-does-not-do?part=gateway", "herd?part=herd", "herd?run=fifty&event=4000", "etcd?part=lease", "redlock-under-fire?part=clock",
  "postgresql?part=in-turn", "postgresql?part=skip-locked", "without-a-lock?part=zombie", "leaders-and-cron?part=kubernetes", "outbox?part=picked",
  "partitioned-queue?part=together", "saga?part=log", "wait-counted-another?part=promoted", "redisson?part=twice",
  "redisson?part=watchdog", "seat-hold?part=twice", "leaders-and-cron?part=twice", "contention?part=jitter", "zookeeper-in-production?part=cut-off",
];
/** Each `~` adds a client. */
const FREE_RUNS = ["base~1s~2s~3s", "zookeeper~1s~2s", "redlock~1s~2s~3s", "base", "zookeeper", "redlock", "redlock~1s"];

/** A test in a window of this size. It gets the `tab`, the `view` (the tab or its iframe), and `look`, which notes the view's flaws. */
function at({ layout, width, height, isFramed, least = 13 }, title, visit) {
  test(`${layout}, ${width} × ${height}: ${title}`, page(async ({ open }) => {
    const touch = layout === "phone" ? { hasTouch: true, isMobile: true } : {};
    const tab = await open("help.html", { url: TODAY.url, started: false, viewport: { width, height }, reducedMotion: "reduce", ...touch });
    if (isFramed) await tab.setContent(`<iframe style="position: fixed; inset: 0; width: ${width}px; height: ${height}px; border: 0"></iframe>`);
    const [view, faults] = [tab.frames().at(-1), []];
    const look = async (place, isGuided = true) => {
      // An iframe scrolls only once the reader has used it.
      await view.evaluate(() => document.body.click());
      // The timing diagram's code loads when a part first needs it.
      if (await view.locator("#show-timing[aria-pressed=true]").count()) await view.locator(".timing-picture").waitFor();
      // So does the code of a chart, and that of a debate's table.
      if (await view.locator(".has-no-run").count()) await view.locator(".sweep, .claims-stage").waitFor({ state: "attached" });
      await painted(view);
      const found = [...await view.evaluate(brokenPromises, { layout, isGuided }), ...await view.evaluate(hiddenTexts), ...await view.evaluate(flaws)];
      if (await view.locator(".play:visible").count()) found.push(...await view.evaluate(smallLabels, { least }));
      faults.push(...found.map((flaw) => `${place}: ${flaw}`));
      if (found.length > 0) await shot(tab, `${width}-${place}`.replace(/\W+/g, "-"));
    };
    await visit({ tab, view, look });
    assert.ok(faults.length === 0, faults.join("\n"));
  }));
}

/** Presses the main button or a tab, and skips to the stop that follows. */
async function toNextStop(view, control) {
  await control.evaluate((pressed) => pressed.click());
  await view.locator(".play:not(.play-loading)").waitFor();
  await painted(view);
  await view.evaluate(() => document.querySelector(".play[data-playing]")?.parentElement.dispatchEvent(new Event("forward")));
  await view.locator(".play:not([data-playing])").waitFor();
  if (await view.locator("#show-timing[aria-pressed=true]").count()) await filled(view);
}

/** Looks at each stop of the first scenario in these tabs. */
async function guidedRounds(view, look, tabs, prepare = () => {}) {
  for (const name of tabs) {
    await view.goto(`${TODAY.url}index.html`);
    await live(view);
    await prepare();
    await toNextStop(view, button(view, name));
    for (const [index, label] of STORIES[name].entries()) {
      if (index > 0) await toNextStop(view, view.locator("#main"));
      await look(`${name}, before “${label}”`);
    }
    await view.locator(".caption").getByText("$130").waitFor();
  }
}

for (const [index, size] of [...SIZES, ...ALL_CASES ? MORE_SIZES : []].entries()) {
  const shareOf = (cases) => ([LAPTOP, PHONE].includes(size) ? cases : sample(cases, 3, index % 3));
  at(size, "each kind of page", async ({ view, look }) => {
    await guidedRounds(view, look, shareOf(TABS));
    assert.equal(await view.locator(".has-both").count(), size.layout === "wide" ? 1 : 0);
    await view.goto(`${TODAY.url}index.html?compare#/play?edition=7&run=redlock&part=compare`);
    await view.locator(".comparison").waitFor();
    await look("the comparison");
    for (const address of shareOf(STAGES)) {
      await view.goto(`${TODAY.url}lessons/${address}`);
      await view.locator(".stage[data-run-hash]").waitFor();
      await look(address);
      assert.equal(await view.locator(".top").isVisible(), !size.isFramed);
    }
    await view.goto(`${TODAY.url}lessons/problem-recipe.html#attack=1`);
    await view.locator("#report p").first().waitFor();
    await view.locator("#timeline").dispatchEvent("keydown", { key: "End" });
    await look("an attack");
    for (const address of shareOf(OTHER_PAGES)) {
      await view.goto(TODAY.url + address);
      await look(address);
    }
  });
}

for (const [turn, size] of PROJECTORS.entries()) {
  at(size, "presenting shows all steps", async ({ tab, look }) => {
    const withSteps = async (place) => {
      await look(place);
      assert.equal(await tab.locator(".panel-steps").evaluate((steps) => steps.scrollHeight - steps.clientHeight), 0, place);
      assert.ok(await tab.locator(".algorithm li:visible").count() >= 5, place);
    };
    await guidedRounds(tab, withSteps, sample(TABS, 3, turn + 1), () => button(tab, "Present").click());
    await go(tab, "#/lesson/redlock?part=split&present=1");
    await withSteps("a split vote");
  });
}

/** Runs in the page. Presses the button at this share of those in an open menu, or else of the cluster's. */
function pressAt(share) {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((control) => control.checkVisibility() && !control.disabled);
  const choices = [all("[role=menuitem]"), all(".cut-off").filter(() => share < 0.4), all(".cluster button:not(.is-in-fan *), .network button")];
  const buttons = choices.find((list) => list.length);
  buttons[Math.floor(share * buttons.length)].click();
}

/** The addresses of the parts that a story has not passed, such as those under *Go deeper*. */
function otherParts(id, passed) {
  const index = readFileSync(join(DIST, "search.json"), "utf8");
  const { passages } = JSON.parse(index).pages.find(({ file }) => file === `lessons/${id}.html`);
  const places = new Set(passages.map(({ at: place }) => place).filter((place) => place.startsWith("part=")));
  return [...places].filter((place) => !passed.includes(place.slice("part=".length))).map((place) => `${id}?${place}`);
}

for (const [turn, size] of [LAPTOP, PHONE].entries()) {
  at(size, "each part", async ({ tab, look }) => {
    const parts = sample(PARTS, 4, turn);
    for (const id of ALL_CASES ? [...LESSON_IDS, ...CASE_IDS] : sample(CORE, 6, 3 * turn)) {
      const passed = [];
      await go(tab, storyAddress(id));
      await eachSlide(tab, async (slide) => {
        passed.push(slide);
        await look(`${id}, ${slide}`);
      });
      if (ALL_CASES) parts.push(...otherParts(id, passed));
    }
    for (const part of parts) {
      await go(tab, `#/lesson/${part}`);
      await look(part);
    }
  });

  at(size, "each stop of each further scenario, by the main button alone", async ({ tab, look }) => {
    await go(tab, "");
    await live(tab);
    await button(tab, "Play freely").click();
    const list = tab.getByRole("combobox", { name: "Scenario" });
    for (const name of sample(TABS, 3, turn + 1)) {
      await toNextStop(tab, button(tab, name));
      // The first stories are checked above, without the controls of free play.
      for (const title of (await list.locator("option").allInnerTexts()).slice(1)) {
        await list.selectOption({ label: title });
        await toNextStop(tab, tab.locator("h1").first());
        for (let stop = 1; ; stop += 1) {
          await tab.evaluate(() => scrollTo(0, 0));
          await look(`${title}, stop ${stop}`);
          if (await list.getByText(`${title} ✓`).count()) break;
          await toNextStop(tab, tab.locator("#main"));
        }
      }
    }
  });

  at(size, "random presses with up to five clients", async ({ tab, look }) => {
    for (const seed of seeds(1, 3)) {
      let state = seed + 1;
      const draw = () => (state = state * 48_271 % 2_147_483_647) / 2_147_483_647;
      await tab.goto(`${TODAY.url}index.html?${seed}#/play?edition=4&part=free&time=4s&run=${FREE_RUNS[seed % FREE_RUNS.length]}`);
      await live(tab);
      for (let press = 0; press < (ALL_CASES ? 25 : 6); press += 1) {
        do await tab.evaluate(pressAt, draw());
        while (await tab.locator(".fault-menu").count());
        for (let steps = Math.floor(draw() * 4); steps > 0; steps -= 1) await tab.locator("#timeline").press("ArrowRight");
        await tab.evaluate(() => scrollTo(0, 0));
        await look(`seed ${seed}, press ${press}`, false);
      }
    }
  });
}
