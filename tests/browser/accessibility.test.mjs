// Accessibility of the lesson page, with today's lessons: axe-core, focus, small screens, forced colours and text spacing.

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, dialog, sideways, step, verdict } from "./lesson_page.mjs";
import { ALL_CASES, focusIs, go, page, sample, shot } from "./lib.mjs";
import { drawn } from "./rest.mjs";
import { CASE_IDS, LESSON_IDS, SIZES, main, nextSlide, openToday, reaches, slide, storyAddress, words } from "./story.mjs";
import { addEdits, explore, openHelp, showEveryMessage, showTools, tool, workbench } from "./workbench.mjs";

/** These lessons and cases have most kinds of markup that the others repeat. The race and the debate have tests of their own. */
const OTHERS = ALL_CASES
  ? [...LESSON_IDS.filter((id) => id !== "break-it"), "evicted", "lock-left-in-the-pool"]
  : ["lease-expiration", "evicted"];
/** A phone has the same markup in another layout, so it repeats only the checks of each region. */
const ON_A_PHONE = ALL_CASES ? /./ : /kind of slide|tab of the workbench/;
const REGIONS = [".top", ".side-panel", ".stage", ".caption", ".transport", ".workbench"];
const TABS = ["Change", "Inspect"];

const at = (part, id = "break-it") => `#/lesson/${id}?edition=2&part=${part}`;

// ---- axe-core ------------------------------------------------------------------------------------------------------

/** The dark scheme changes only colours, so it repeats only the rules that read colours. */
const SCHEMES = { light: {}, dark: { runOnly: ["color-contrast", "link-in-text-block"] } };

async function inBothSchemes(tab, within) {
  // A phone has the window's colours.
  const schemes = tab.viewportSize().width === PHONE.viewport.width ? { light: SCHEMES.light } : SCHEMES;
  for (const [colorScheme, rules] of Object.entries(schemes)) {
    await tab.emulateMedia({ colorScheme });
    await accessible(tab, { within, ...rules });
  }
  assert.ok((await sideways(tab)) <= 0, "nothing scrolls sideways");
}

/**
 * The selector of the regions that show a kind of element in a kind of parent that is not in `seen`. Adds what they show.
 * It is empty if nothing is new, and `html` if something outside the regions is.
 */
async function regionsWithNewMarkup(tab, seen) {
  const shown = await tab.evaluate((regions) => {
    const kind = (element) => [element.localName, ...element.classList, element.role, element.ariaPressed, element.ariaChecked].join();
    const visible = [...document.querySelectorAll("body :not(svg, svg *)")].filter((element) => element.checkVisibility());
    return visible.map((element) => ({
      kind: `${kind(element.parentElement)} > ${kind(element)}`,
      region: regions.find((selector) => element.closest(selector)) ?? "html",
    }));
  }, [".cluster-scroll", ".diagram-pane", ...REGIONS]);
  const changed = new Set(shown.filter(({ kind }) => !seen.has(kind)).map(({ region }) => region));
  for (const { kind } of shown) seen.add(kind);
  return changed.has("html") ? "html" : [...changed].join();
}

const unfoldAll = (within) => within.locator("details").evaluateAll((all) => all.forEach((details) => { details.open = true; }));

/** Calls `visit` at each slide, with those of Go deeper. The focus must survive each turn. */
async function throughLesson(tab, visit) {
  const arrived = async () => {
    await drawn(tab);
    // A sweep replaces its charts until it has measured every point.
    await tab.waitForFunction(() => !document.querySelector(".sweep:not([data-measured])"));
    await focusIs(tab, /^(main|question)$/);
    await visit();
  };
  for (; (await slide(tab)) !== "story.end"; await nextSlide(tab)) await arrived();
  await unfoldAll(words(tab));
  await arrived();
  for (const link of await words(tab).locator(".deeper li > button").all()) {
    await link.dispatchEvent("click");
    // The points of a debate follow each other before they lead back.
    do await arrived();
    while (await nextSlide(tab) !== "story.end");
  }
}

/** Checks the new markup of each slide of these lessons. */
async function eachKindOfSlide(visit, ids) {
  const [tab, seen] = [await visit(""), new Set()];
  for (const id of ids) {
    await go(tab, storyAddress(id));
    await throughLesson(tab, async () => {
      const regions = await regionsWithNewMarkup(tab, seen);
      if (regions) await inBothSchemes(tab, ALL_CASES ? "html" : regions);
    });
  }
}

/** Opens a dialog or a popover and checks it. Escape must give the focus back. */
async function checkOverlay(tab, opener, prepare) {
  const overlay = "dialog, :popover-open";
  await opener.click();
  await tab.locator(overlay).waitFor();
  await prepare?.();
  await inBothSchemes(tab, overlay);
  await tab.keyboard.press("Escape");
  await tab.locator(overlay).waitFor({ state: "detached" });
  assert.ok(await opener.evaluate((element) => element === document.activeElement), `${opener} has the focus again`);
}

const searched = (tab) => tab.getByText(/^No attack found in/).waitFor();

/** Each check gets a function that opens an address at one screen size, and that size's name. */
const CHECKS = {
  "each kind of slide": (visit, size) => eachKindOfSlide(visit, size === "phone" && !ALL_CASES ? ["break-it"] : ["break-it", ...OTHERS]),

  async "a guess, a sorted card, a missed goal, a task and a run of one's own"(visit) {
    for (const [address, act, result] of [
      [at("question.1"), (tab) => tab.getByRole("button", { name: /is rejected/ }).click(), ".decided .guessed"],
      ["#/lesson/efficiency-or-correctness?part=card.1", (tab) => button(tab, "Correctness: bad data").click(), ".feedback"],
      [at("beat-it", "lease-expiration"), (tab) => button(tab, "read").click(), ".feedback"],
      [at("story.end"), (tab) => button(tab, "Try the exercise").click(), "#task-title"],
      [at("expired"), (tab) => tab.locator("#live-pause").fill("2").then(() => tab.keyboard.press("Enter")), ".own-numbers"],
    ]) {
      const tab = await visit(address);
      await act(tab);
      await tab.locator(`#lesson:not([data-playing]) ${result}`).waitFor();
      await inBothSchemes(tab);
      await tab.close();
    }
  },

  async "the class view with a vote"(visit) {
    const tab = await visit(`${at("b-deposits")}&present=1`);
    await inBothSchemes(tab);
    await nextSlide(tab);
    await focusIs(tab, "hands-0");
    await tab.keyboard.type("12\n5\n3\n4\n");
    await inBothSchemes(tab);
    await main(tab).click();
    await reaches(tab, "answer.1");
    await inBothSchemes(tab);
    while ((await slide(tab)) !== "story.end") await nextSlide(tab);
    await inBothSchemes(tab);
  },

  async "every tab of the workbench"(visit) {
    const tab = await visit(at("lost"));
    await addEdits(tab, "at 20s kill client-b");
    await addEdits(tab, "no edit");
    for (const name of TABS) {
      await showTools(tab, name);
      await unfoldAll(workbench(tab));
      await inBothSchemes(tab);
    }
  },

  async "every dialog of the workbench"(visit) {
    const tab = await visit(at("lost"));
    await showTools(tab);
    await checkOverlay(tab, tool(tab, "Add a fault"), () => button(dialog(tab), "More faults").click());
    await checkOverlay(tab, tool(tab, /^Compare with/));
    await showTools(tab, "Inspect");
    await checkOverlay(tab, tool(tab, /Go to step…/));
    await openHelp(tab);
    await unfoldAll(dialog(tab));
    await inBothSchemes(tab);
  },

  async "every dialog and popover of the story"(visit) {
    const debate = await visit("#/lesson/redlock-debate?part=point.1");
    await explore(debate);
    for (const name of ["Share", /All parts$/, /^All claims/, /where this comes from$/]) await checkOverlay(debate, button(debate, name));
    await checkOverlay(debate, verdict(debate).getByRole("button"));
    const search = await visit(at("every-pause", "fencing-tokens"));
    await checkOverlay(search, button(search, "try other pauses"), () => searched(search));
  },
};

// These tests look only at pages at rest, so two run at once, and without motion.
describe("axe-core finds nothing in light and dark", { concurrency: 2 }, () => {
  for (const [name, check] of Object.entries(CHECKS)) {
    for (const size of ON_A_PHONE.test(name) ? ["window", "phone"] : ["window"]) {
      test(`${size}: ${name}`, page(({ open }) => check((address) => openToday(open, address, { ...SIZES[size], reducedMotion: "reduce" }), size)));
    }
  }
});

test("the lessons can be read without the program, and axe-core passes each kind of markup there", page(async ({ open }) => {
  const shell = await openToday(open, "#/teachers", { started: false, javaScriptEnabled: false });
  const hrefs = await shell.getByRole("link", { name: /^Read and print: /, includeHidden: true }).evaluateAll((all) => all.map((link) => link.href));
  // The course leaves one lesson out of its lists.
  hrefs.push(new URL("lessons/break-it.html#read", shell.url()).href);
  assert.equal(hrefs.length, LESSON_IDS.length + CASE_IDS.length);
  const [scripted, seen] = [await openToday(open, ""), new Set()];
  for (const href of sample(hrefs, 12, 0)) {
    await shell.goto(href);
    assert.equal(await shell.locator("h1:visible").count(), 1, href);
    assert.ok((await shell.locator("svg").count()) > 2, `${href} has its pictures`);
    assert.ok((await sideways(shell)) <= 0, href);
    // axe-core needs scripts.
    if (await regionsWithNewMarkup(shell, seen)) await scripted.goto(href).then(() => accessible(scripted));
  }
}));

test("the check finds a nameless button, and faint text also where an exemption applies", page(async ({ open }) => {
  const tab = await openToday(open, at("lost"));
  const paint = (selector, color) => tab.locator(selector).first().evaluate((element, value) => { element.style.color = value; }, color);
  await paint("#words h1", "#333");
  await accessible(tab);
  await tab.emulateMedia({ colorScheme: "dark" });
  await assert.rejects(accessible(tab, SCHEMES.dark), /color-contrast violated: .*\$20 is gone/);
  await paint(".stage .unit", "#333");
  await words(tab).evaluate((box) => box.prepend(document.createElement("button")));
  await assert.rejects(accessible(tab), /button-name.*color-contrast undecided: <span[^>]*"unit"/s);
  await button(tab, "Share").click();
  await paint("#dialog-title", "#333");
  await assert.rejects(accessible(tab, SCHEMES.dark), /color-contrast \w+: <translated-text[^>]*>Share/);
}));

// ---- Focus ---------------------------------------------------------------------------------------------------------

/** Presses Tab from `first` to the end of the page. Each stop must be in sight, with a wide ring. Returns the regions passed. */
async function tabThrough(tab, first) {
  const regions = [];
  // *Play* lets a finger through for a moment after time has stopped, and would count as covered.
  await tab.locator("#play").evaluate((play) => Promise.allSettled(play.getAnimations().map(({ finished }) => finished)));
  await tab.keyboard.press("Shift");
  await first.focus();
  for (let stops = 0; stops < 200; stops += 1) {
    const stop = await tab.evaluate((all) => {
      const focused = document.activeElement;
      if (focused === document.body) return null;
      // A file field is hidden, and its label shows the focus.
      const element = focused.closest("label.file") ?? focused;
      const { left, top, width, height } = element.getClientRects()[0];
      const shows = (share) => element.contains(document.elementFromPoint(left + width / 2, top + height * share));
      const ringed = (style) => style.outlineStyle !== "none" && parseFloat(style.outlineWidth) >= 3;
      // The stage draws its ring above the lane headers.
      const framed = element.id === "stage" && getComputedStyle(element.parentElement, "::after").borderTopWidth === "3px";
      return {
        what: `${innerWidth} px: ${element.outerHTML.slice(0, 160)}`,
        region: all.find((selector) => element.closest(selector)),
        // A tall box may not fit into the box that scrolls it.
        inSight: (height > 60 ? [0.02, 0.25, 0.5, 0.75, 0.98] : [0.5]).some(shows),
        ring: framed || [element, element.parentElement].some((box) => ringed(getComputedStyle(box))),
      };
    }, REGIONS);
    if (!stop) return regions;
    assert.ok(stop.inSight, `covered at ${stop.what}`);
    assert.ok(stop.ring, `no ring at ${stop.what}`);
    if (regions.at(-1) !== stop.region) regions.push(stop.region);
    await tab.keyboard.press("Tab");
  }
  assert.fail("Tab does not leave the page");
}

for (const [size, options] of Object.entries(SIZES)) {
  test(`${size}: Tab passes the regions in order, and the focus is always in sight`, page(async ({ open }) => {
    const tab = await openToday(open, at("question.1"), options);
    const brand = tab.locator(".top").locator(":is(.brand, .menu-button):visible").first();
    await focusIs(tab, "question");
    // Beside a question, the caption has no verdict to press.
    assert.deepEqual(await tabThrough(tab, brand), [".top", ".side-panel", ".stage", ".transport"]);
    await addEdits(tab, "at 20s kill client-b");
    assert.deepEqual(await tabThrough(tab, brand), REGIONS.filter((region) => region !== ".caption"));
    for (const name of TABS.slice(1)) {
      await showTools(tab, name);
      await tabThrough(tab, tab.getByRole("tab", { name }));
    }
  }));
}

// ---- Small screens and the user's own styles -----------------------------------------------------------------------

/** Calls `visit` in the story, and then in each tab of the workbench. */
async function inEachView(tab, visit) {
  await visit("story");
  for (const name of TABS) {
    await showTools(tab, name);
    await visit(name);
  }
}

for (const [width, height] of [[390, 844], [320, 640], [844, 390], [640, 400]]) {
  test(`a touch screen of ${width}×${height} needs no sideways scrolling, and has targets for fingers`, page(async ({ open }) => {
    const tab = await openToday(open, at("lost"), { ...PHONE, viewport: { width, height } });
    await inEachView(tab, async (view) => {
      const before = await step(tab);
      await button(tab, "Step back").tap();
      assert.ok(await step(tab) < before);
      await button(tab, "Step forward").tap();
      await shot(tab, `phone-${width}x${height}-${view}`);
      const overflow = await tab.locator("html, .slide, .tool-scroll").evaluateAll((all) => all.map((box) => box.scrollWidth - box.clientWidth));
      assert.deepEqual(new Set(overflow), new Set([0]), view);
      // The rows above the picture, the verdict, and the rows of a program or table are 24 px high at least, and all else 44 px.
      const small = await tab.locator("button, select").evaluateAll((all) => all
        .filter((control) => control.checkVisibility() && !control.closest(".stage, .prose"))
        .map((control) => [control.getBoundingClientRect(), control.ariaLabel ?? control.textContent, control.closest(".top, .previous, .verdict, .progress, .program, .knows")])
        .filter(([box, , dense]) => box.height < (dense ? 24 : 43.5) || box.width < 24)
        .map(([box, name]) => `${name}: ${Math.round(box.width)}×${Math.round(box.height)}`));
      assert.deepEqual(small, [], view);
    });
  }));
}

test("forced colours keep every word, shape and pattern", page(async ({ open }) => {
  const tab = await openToday(open, at("lost"));
  const unpainted = () => tab.locator(".picture :is(path, text, rect)").evaluateAll((all) =>
    all.map((shape) => getComputedStyle(shape)).filter(({ fill, stroke }) => fill === "none" && stroke === "none").length);
  for (const view of ["story", "workbench"]) {
    if (view === "workbench") await showTools(tab).then(() => showEveryMessage(tab));
    await tab.emulateMedia({ forcedColors: "active" });
    await accessible(tab);
    await shot(tab, `forced-colours-${view}`);
    const fills = await tab.locator(".picture :is(.f-ink, .f-muted, .f-hold, .f-stale, .f-danger, .f-fenced)")
      .evaluateAll((all) => [...new Set(all.map((shape) => getComputedStyle(shape).fill))]);
    assert.deepEqual(fills, [await tab.evaluate(() => getComputedStyle(document.body).color)]);
    // The browser puts the page's background behind text, which axe-core does not know.
    const invisible = await tab.locator("body :not(svg *, :empty)").evaluateAll((all) => all.filter((element) => {
      const { color, forcedColorAdjust } = getComputedStyle(element);
      return forcedColorAdjust === "auto" && color === getComputedStyle(document.documentElement).backgroundColor;
    }).map((element) => element.textContent));
    assert.deepEqual(invisible, []);
    const forced = await unpainted();
    await tab.emulateMedia({ forcedColors: "none" });
    assert.equal(forced, await unpainted(), "nothing vanished");
  }
}));

for (const size of ["window", "phone"]) {
  test(`${size}: the text can be spaced out without losing any`, page(async ({ open }) => {
    const tab = await openToday(open, at("mend"), SIZES[size]);
    await tab.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync("* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important; }");
      document.adoptedStyleSheets = [sheet];
    });
    await inEachView(tab, async (view) => {
      await shot(tab, `spaced-${size}-${view}`);
      const cut = await tab.locator("button, h1, h2, p, .verdict, .verdict span").evaluateAll((all) => all
        .filter((box) => box.checkVisibility() && !box.closest(".aloud") && getComputedStyle(box).overflow === "hidden")
        .filter((box) => box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 1)
        .map((box) => box.outerHTML.slice(0, 100)));
      assert.deepEqual(cut, [], view);
    });
  }));
}
