// What the program editor needs a browser for: keys, undo, storage and layout. The sandbox shows it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { KEYS, PHONE, sideways } from "./lesson_page.mjs";
import { page, running } from "./lib.mjs";
import { openToday } from "./story.mjs";

const SANDBOX = "lessons/sandbox.html";
const button = (tab, name) => tab.getByRole("button", { name, exact: true }).first();
const program = (tab) => tab.getByRole("textbox", { name: "Program of all clients" });
const holds = async (tab, text) => assert.equal(await program(tab).inputValue(), text);

test("blocks indent themselves, undo takes back a rewrite and a word, and Tab leaves", page(async ({ open }) => {
  const tab = await openToday(open, SANDBOX);
  await program(tab).clear();
  await program(tab).pressSequentially("if ok:\nrenew\nelse:\nstop\n");
  await tab.keyboard.press("Backspace");
  await tab.keyboard.type("check");
  const [typed, meant] = ["if ok:\n    renew\nelse:\n    stop\ncheck", "if ok\n    renew\nelse\n    stop\nend\ncheck"];
  await holds(tab, typed);
  await button(tab, "Rewrite it for me").waitFor();
  await accessible(tab);
  await button(tab, "Rewrite it for me").click();
  await holds(tab, meant);
  for (const key of [KEYS.textEnd, "Tab", "ArrowRight", "Enter"]) await tab.keyboard.press(key);
  await holds(tab, `${meant}\nacquire within 5s`);
  for (const [key, text] of [["ControlOrMeta+z", meant], ["ControlOrMeta+z", typed], ["ControlOrMeta+Shift+z", meant]]) {
    await tab.keyboard.press(key);
    await holds(tab, text);
  }
}));

test("a text that does not compile outlasts a reload, a narrower window and a later visit", page(async ({ open }) => {
  const tab = await openToday(open, SANDBOX);
  await button(tab, "Send an email").click();
  await tab.waitForURL(/run=/);
  const text = "acquire\n<b>fly</b>";
  await program(tab).fill(text);
  await tab.setViewportSize({ width: 900, height: 720 });
  await tab.waitForFunction((typed) => document.querySelector("#setup-program-0").value === typed, text);
  await tab.reload();
  await running(tab);
  await button(tab, "Line 2").waitFor();
  assert.equal(await tab.locator(".editor b").count(), 0);
  tab.once("dialog", (question) => question.dismiss());
  await button(tab, "Make a deposit").click();
  await holds(tab, text);

  await tab.evaluate(() => sessionStorage.clear());
  await tab.goto(new URL("sandbox.html", tab.url()).href);
  await running(tab);
  await button(tab, "What I typed last").click();
  await holds(tab, text);
}));

test("on a phone, the field and its colours wrap alike, also past the size limit", page(async ({ open }) => {
  const tab = await openToday(open, SANDBOX, PHONE);
  const lines = `    select id as taken, value from jobs for update skip locked\n\n# ${"x".repeat(70)}\n`;
  for (const text of [lines.repeat(3), lines.repeat(50)]) {
    await program(tab).fill(text);
    await holds(tab, text);
    const spare = await program(tab).evaluate((field) => {
      field.style.blockSize = "0";
      const needed = field.scrollHeight;
      field.style.blockSize = "";
      return field.clientHeight - needed;
    });
    assert.ok(spare >= 0 && spare < 10, `${spare} px are spare`);
    assert.ok((await sideways(tab)) <= 0);
  }
  await tab.getByRole("status").getByText(/too long/).waitFor();
}));

test("a pasted file and a command of another service each get help in sight", page(async ({ open }) => {
  const tab = await openToday(open, SANDBOX);
  await program(tab).fill(`import redis\n${"x = 1\n".repeat(40)}`);
  const note = tab.locator(".editor-note");
  await note.getByText("This is a file of another language").waitFor();
  await program(tab).press(KEYS.textStart);
  const box = await note.boundingBox();
  assert.ok(box.y > 0 && box.y + box.height <= tab.viewportSize().height, JSON.stringify(box));
  assert.deepEqual(await tab.locator(".editor-comparison figcaption").allInnerTexts(), ["Python", "Here"]);
  await accessible(tab);
  const typed = "SETNX lock me\nEVAL \"\nreturn redis.call('del', KEYS[1])\n\" 1 lock";
  await program(tab).fill(typed);
  const before = await tab.locator("[data-run-hash]").first().getAttribute("data-run-hash");
  await button(tab, "Switch to Redis").click();
  await tab.locator(`[data-run-hash]:not([data-run-hash="${before}"])`).waitFor();
  await holds(tab, typed);
  assert.equal(await note.count(), 0);
}));
