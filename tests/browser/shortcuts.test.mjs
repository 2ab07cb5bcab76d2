// Keyboard shortcuts: what they do, where they work, and how to switch them off.

import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "./engines/poll.mjs";
import { RACE, button, dialog, hash, heard, openLesson, pressKeys, stage, step } from "./lesson_page.mjs";
import { below, focusIs, page } from "./lib.mjs";
import { drawn } from "./rest.mjs";
import { changeSettings, editsOf, openTools, playButton, showEveryMessage } from "./workbench.mjs";

test("a lesson listens to keys as soon as it is open", page(async ({ open }) => {
  const tab = await openLesson(open, RACE);
  await tab.keyboard.press("ArrowRight");
  assert.match(await tab.locator("#verdict").innerText(), /^A asked for the lock/);
}));

test("letters open, choose and lead where the help says", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await pressKeys(tab, "g");
  await dialog(tab).getByRole("spinbutton").waitFor();
  await tab.keyboard.type("7");
  await tab.keyboard.press("Enter");
  await dialog(tab).waitFor({ state: "detached" });
  assert.equal(await step(tab), 7);

  await pressKeys(tab, ".");
  assert.match(await tab.getByRole("combobox", { name: "Speed" }).locator("option:checked").innerText(), /^2×/);
  await pressKeys(tab, ",", ",");
  assert.match(await tab.getByRole("combobox", { name: "Speed" }).locator("option:checked").innerText(), /^0\.5×/);

  for (const [key, id] of [["1", "log"], ["2", "stage"], ["3", "program"], ["4", "knows"]]) {
    await pressKeys(tab, key);
    await focusIs(tab, id);
  }
  await pressKeys(tab, "?");
  await dialog(tab).getByRole("heading", { name: "Help and settings" }).waitFor();
}));

test("a lane is selected by keys, is seen and said, and P, X and C act on it", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Inspect");
  const before = await hash(tab);
  await pressKeys(tab, "ArrowRight", "ArrowRight", "]");
  await eventually(async () => assert.equal(await heard(tab), "Client B is selected."));
  assert.match(await tab.locator(".lane.selected").getAttribute("aria-label"), /^B: .*selected$/);
  assert.equal(await tab.locator("#program").getAttribute("aria-label"), "Client B’s program");

  await pressKeys(tab, "p");
  await dialog(tab).waitFor();
  await tab.keyboard.type("20");
  await tab.keyboard.press("Enter");
  await dialog(tab).waitFor({ state: "detached" });
  assert.match((await editsOf(tab)).join(), /pause client-b for 20s/);
  assert.notEqual(await hash(tab), before);
  await tab.keyboard.press("Control+z");
  assert.equal(await hash(tab), before);

  await pressKeys(tab, "x");
  await dialog(tab).waitFor();
  await tab.keyboard.press("Enter");
  await dialog(tab).waitFor({ state: "detached" });
  assert.match((await editsOf(tab)).join(), /cut client-b lock-service for 12s/);

  await pressKeys(tab, "[", "c");
  await dialog(tab).waitFor();
  await tab.keyboard.press("Enter");
  await dialog(tab).waitFor({ state: "detached" });
  assert.match((await editsOf(tab)).join(), /kill client-a/);

  await pressKeys(tab, "[", "3");
  assert.match(await tab.locator(".doing").innerText(), /This node has no program/);
}));

test("W explains the last event, also with the focus on the time line", page(async ({ open }) => {
  const tab = await openTools(open, "#/lesson/break-it");
  await tab.locator("#timeline").focus();
  await tab.keyboard.press("End");
  await tab.keyboard.press("w");
  await tab.locator("#why").waitFor();
}));

/** Presses keys one after the other, and waits for nothing in between. */
async function hurry(tab, ...keys) {
  await Promise.all(keys.flatMap((key) => [tab.keyboard.down(key), tab.keyboard.up(key)]));
  await drawn(tab);
}

test("a hand that is faster than the machine loses no key", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Change", { permissions: ["clipboard-read", "clipboard-write"] });
  const machine = await tab.context().newCDPSession(tab);
  await tab.locator("#stage").focus();
  await machine.send("Emulation.setCPUThrottlingRate", { rate: 8 });
  await hurry(tab, "ArrowRight", "]", "]", "ArrowRight", "]", ".", ".");
  assert.equal(await step(tab), 2);
  assert.match(await tab.locator(".lane.selected").getAttribute("aria-label"), /^Lock service/);
  assert.match(await tab.getByRole("combobox", { name: "Speed" }).locator("option:checked").innerText(), /^4×/);
  await hurry(tab, "f", "ArrowRight", "f", "ArrowLeft", "f");
  assert.match((await editsOf(tab)).join(), /set resource\.check token/);

  // A dialog receives the keys from the moment it opens until it closes.
  await hurry(tab, "ArrowRight", "g", "7", "Enter", "ArrowRight");
  assert.equal(await step(tab), 8);
  await hurry(tab, "[", "[", "p", "2", "0", "Enter");
  assert.match((await editsOf(tab)).join(), /pause client-b for 20s/);

  await hurry(tab, "Home", "ArrowRight", "ArrowRight", "ArrowRight", "l");
  await tab.locator(".notice").getByText("Link copied.").waitFor();
  const link = await tab.evaluate(() => navigator.clipboard.readText());
  const other = await openLesson(open, below(link));
  assert.deepEqual([await step(other), await hash(other)], [3, await hash(tab)]);
}));

test("single-letter keys are found, switched off, and stay off", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  const letters = dialog(tab).getByRole("switch", { name: "Single-letter keys" });
  await changeSettings(tab, async () => {
    assert.equal(await letters.getAttribute("aria-checked"), "true");
    await letters.click();
    assert.equal(await letters.getAttribute("aria-checked"), "false");
  });
  const nothing = async () => {
    await pressKeys(tab, "k", "g", "p", ".", "l", "?", "i");
    assert.equal(await dialog(tab).count(), 0);
    assert.equal(await step(tab), 0);
    assert.ok(await playButton(tab).isVisible());
  };
  await nothing();
  await tab.reload();
  await stage(tab).waitFor();
  await nothing();
  await pressKeys(tab, "ArrowRight");
  assert.equal(await step(tab), 1, "keys without a letter go on working");

  await changeSettings(tab, async () => {
    assert.equal(await letters.getAttribute("aria-checked"), "false");
    await letters.click();
  });
  await pressKeys(tab, "g");
  await dialog(tab).getByRole("spinbutton").waitFor();
}));

test("keys work wherever the focus is, but in fields and dialogs, and arrows scroll", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  // A click on the header or on empty space takes the focus away from the lesson.
  for (const target of [() => document.activeElement.blur(), () => document.querySelector("header a").focus()]) {
    await tab.evaluate(target);
    await tab.keyboard.press("ArrowRight");
    assert.equal(await step(tab), 1);
    await tab.keyboard.press("Home");
    assert.equal(await step(tab), 0);
    await tab.keyboard.press("g");
    await dialog(tab).waitFor();
    await tab.keyboard.press("k");
    await tab.keyboard.press("Escape");
    await dialog(tab).waitFor({ state: "detached" });
    assert.equal(await step(tab), 0, "a dialog has its keys for itself");
  }
  await tab.locator("#edit").focus();
  await tab.keyboard.type("kgp");
  assert.equal(await tab.locator("#edit").inputValue(), "kgp");
  assert.equal(await dialog(tab).count(), 0);
  await showEveryMessage(tab);
  await pressKeys(tab, "ArrowDown");
  await tab.waitForFunction(() => document.querySelector("#stage").scrollTop > 0);
  assert.equal(await step(tab), 0);

  await button(tab, "Step forward").focus();
  await tab.keyboard.press("Space");
  assert.equal(await step(tab), 1, "Space on a button acts once");
}));
