// The workbench's tools and dialogs, on a window, on a phone and at 200 % zoom.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, dialog, hash, openLesson, pressKeys, stage, step, verdict } from "./lesson_page.mjs";
import { ALL_CASES, focusIs, page } from "./lib.mjs";
import { atRest } from "./rest.mjs";
import { TODAY } from "./story.mjs";
import { addEdits, editsOf, inSight, openHelp, openTools, playButton, showTools, tool, workbench } from "./workbench.mjs";

const RACE = "#/lesson/lease-expiration";
const PAUSE = "pause client-a before write#1 for 12s";
const SHORTEST = "Find the shortest pause that corrupts";
const SIZES = { window: {}, phone: { ...PHONE, colorScheme: "dark" }, zoomed: { viewport: { width: 640, height: 360 } } };

const focused = (tab) => tab.locator(":focus").innerText();

/** Opens the current edition of the first lesson. */
const openBreakIt = (open, options) => openTools(open, "#/lesson/break-it", "Change", { url: TODAY.url, ...options });

for (const [size, options] of Object.entries(SIZES).slice(0, ALL_CASES ? 3 : 2)) {
  test(`${size}: two presses show the shortest harmful pause, also from a healthy run`, page(async ({ open }) => {
    const tab = await openBreakIt(open, options);
    assert.ok(size === "zoomed" || await inSight(tool(tab, SHORTEST)));
    await tool(tab, SHORTEST).click();
    await tab.getByRole("button", { name: /^Shortest harmful pause: 8\.901\ss/ }).click();
    assert.match((await editsOf(tab)).join(), /for (8901ms|8\.901s)$/);
    await accessible(tab);
  }));

  test(`${size}: a comparison opens with both outcomes in sight`, page(async ({ open }) => {
    const tab = await openBreakIt(open, options);
    await addEdits(tab, "pause client-a before write#1 for 8.95s");
    await tool(tab, /^Compare with the fixed run/).click();
    for (const words of ["Safe: balance is $130", "Lost update: $10 is gone"]) {
      assert.ok(await inSight(dialog(tab).getByText(words, { exact: true }).locator("visible=true").first()), words);
    }
  }));

  test(`${size}: every tab fits, and leaves the verdict in sight`, page(async ({ open }) => {
    const tab = await openLesson(open, `${RACE}?event=200`, options);
    for (const name of ["Change", "Inspect"]) {
      await showTools(tab, name);
      assert.equal(await tab.locator(".tool-scroll").evaluate((box) => box.scrollWidth - box.clientWidth), 0, name);
      // `accessibility.test.mjs` checks the other two sizes.
      if (size === "zoomed") await accessible(tab);
      await playButton(tab).focus();
      // A low page scrolls as a whole.
      assert.ok(size === "zoomed" || await inSight(verdict(tab)), name);
    }
  }));

  test(`${size}: Close stays in place while a dialog grows and scrolls`, page(async ({ open }) => {
    const tab = await openTools(open, RACE, "Change", options);
    await tool(tab, "Add a fault").click();
    const before = await button(tab, "Close").boundingBox();
    await button(tab, "More faults").click();
    assert.deepEqual(await button(tab, "Close").boundingBox(), before);
    await button(tab, "Close").click();
    await openHelp(tab);
    assert.ok(await inSight(dialog(tab).getByText("Settings", { exact: true })));
  }));
}

test("the suggested fault is added with Enter and drawn at once", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await tool(tab, /^Remove: /).click();
  await tool(tab, "Add a fault").click();
  assert.equal(await focused(tab), "Pause Client A just before its write, for 12 s");
  await tab.keyboard.press("Enter");
  assert.deepEqual(await editsOf(tab), [PAUSE]);
  assert.ok(await step(tab) > 0);
  await stage(tab).getByText(/A pauses/).first().waitFor();
  assert.ok(await inSight(workbench(tab).locator(".history", { hasText: "Added: Client A is paused for 12 s before its write." })));
  assert.equal(await focused(tab), "Add a fault");
}));

test("the suggested fault takes the typed length", page(async ({ open }) => {
  const tab = await openBreakIt(open);
  await tool(tab, "Add a fault").click();
  await dialog(tab).getByLabel("Lasts (s)").fill("8");
  await button(tab, "Pause Client A just before its write, for 8 s").click();
  assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 8s"]);
}));

test("at the end of a run, a fault starts while its client holds the lock, or at a typed time", page(async ({ open }) => {
  const tab = await openBreakIt(open);
  await tab.getByRole("slider").press("End");
  await tool(tab, "Add a fault").click();
  await dialog(tab).getByRole("combobox", { name: "Who" }).selectOption({ label: "Client B" });
  await button(dialog(tab), "Crash").click();
  await button(tab, "Kill").click();
  assert.match(await verdict(tab).innerText(), /lock unused for/);
  await tool(tab, "Undo").click();
  await tool(tab, "Add a fault").click();
  await button(dialog(tab), "Crash").click();
  const moment = dialog(tab).getByLabel("Starts at (s)");
  for (const wrong of ["soon", "-1", "601", ""]) {
    await moment.fill(wrong);
    await button(tab, "Kill").press("Enter");
    await dialog(tab).getByText("Enter a time from 0 to 600 seconds.").waitFor();
  }
  await moment.fill("2");
  await button(tab, "Kill This node has finished its program.").waitFor();
  await moment.fill("1");
  await accessible(tab);
  await button(tab, "Kill").click();
  assert.deepEqual(await editsOf(tab), ["at 1s kill client-a"]);
}));

test("pasted edits are added together, or the wrong line is named", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  const wrong = "at 3s kill client-b\nat 4s restort client-b";
  await addEdits(tab, wrong);
  assert.match(await tab.locator("#edit-wrong").innerText(), /line 2, character 7/);
  assert.ok(await inSight(tab.locator("#edit-wrong .wrong")));
  assert.equal(await tab.locator("#edit").inputValue(), wrong);
  await addEdits(tab, wrong.replace("restort", "restart"));
  assert.equal((await editsOf(tab)).length, 3);
  assert.equal(await tab.locator("#edit").inputValue(), "");
  await tool(tab, "Undo").click();
  assert.deepEqual(await editsOf(tab), [PAUSE]);
}));

test("the TTL and the seed change the run, and both can be taken back", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  const [first, ttl] = [await hash(tab), tab.getByLabel("TTL, seconds")];
  for (const seconds of ["20", "0"]) {
    await ttl.fill(seconds);
    await ttl.press("Enter");
    assert.deepEqual(await editsOf(tab), [PAUSE, "set lease.ttl 20s"]);
  }
  await tool(tab, "Undo").click();
  assert.equal(await ttl.inputValue(), "10");
  await tool(tab, "Try another seed").click();
  await tab.waitForURL(/seed=\d+/);
  await tool(tab, "Back to the lesson’s seed").click();
  await focusIs(tab, "draw-seed");
  assert.equal(await hash(tab), first);
}));

test("on a phone, Inspect gives the log the room of the picture", page(async ({ open }) => {
  const tab = await openTools(open, `${RACE}?event=200`, "Change", PHONE);
  await tab.getByRole("tab", { name: "Inspect" }).click();
  assert.ok((await tab.locator("#log").boundingBox()).height > 250);
}));

test("the log follows a jump to a step", page(async ({ open }) => {
  const tab = await openTools(open, `${RACE}?event=200`, "Inspect");
  await tab.locator("#log li").first().scrollIntoViewIfNeeded();
  await pressKeys(tab, "g");
  await tab.keyboard.type("25\n");
  assert.match(await tab.locator(".event-number").innerText(), /^Step 25 of \d+$/);
  assert.ok(await inSight(tool(tab, /^Go to step 25/)));
}));

test("a typed token and a typed step stay through a redraw", page(async ({ open }) => {
  const tab = await openTools(open, "#/lesson/fencing-tokens?event=40");
  const staysTyped = async (field, height) => {
    await field.fill("7");
    await tab.setViewportSize({ width: 1280, height });
    await atRest(tab);
    assert.equal(await field.inputValue(), "7");
  };
  await staysTyped(tab.getByLabel("Send a token by hand"), 650);
  await showTools(tab, "Inspect");
  await tool(tab, /Go to step…/).click();
  await staysTyped(dialog(tab).getByRole("spinbutton"), 720);
}));

test("Share starts at the link, and saves the full picture in the page's colours", page(async ({ open }) => {
  const tab = await openLesson(open, `${RACE}?event=40`, { permissions: ["clipboard-read", "clipboard-write"] });
  await button(tab, "Share").click();
  assert.match(await focused(tab), /^Copy link/);
  await tab.keyboard.press("Enter");
  await dialog(tab).getByText("Copied.").waitFor();
  assert.match(await tab.evaluate(() => navigator.clipboard.readText()), /event=40/);
  await dialog(tab).getByText("More", { exact: true }).click();
  const download = tab.waitForEvent("download");
  await button(tab, "Download the diagram of all messages (SVG)").click();
  const svg = await readFile(await (await download).path(), "utf8");
  assert.match(svg, /release/);
  assert.doesNotMatch(svg, /prefers-color-scheme/);
}));

test("the rules of the lock service are listed with where they come from", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Inspect");
  await tab.getByText("Rules and evidence").click();
  const rules = tab.locator(".rules li");
  assert.ok((await rules.count()) >= 12);
  for (const text of await rules.allInnerTexts()) assert.match(text, /^(recorded|source|document|inference|disputed)\s*: see the evidence/);
  await accessible(tab);
}));
