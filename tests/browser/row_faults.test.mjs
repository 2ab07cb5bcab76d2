// A row of the sequence diagram offers faults, a term explains itself, and a story prints as slides.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { WINDOW, button, openLive, says } from "./playground.mjs";
import { shareMore } from "./workbench.mjs";

const ZOOKEEPER = "#/play?edition=4&run=zookeeper&time=2300ms";

test("by keys, a term gives its meaning, and a row loses the reply to a create", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, ZOOKEEPER);
  await tab.locator(".caption").getByRole("button", { name: "znode" }).press("Enter");
  assert.match(await tab.getByRole("alert").innerText(), /znode\s+A small named entry/);
  await tab.keyboard.press("Escape");
  assert.equal(await tab.getByRole("alert").count(), 0);
  await tab.getByRole("button", { name: /^C: acquire/ }).press("Enter");
  await tab.getByRole("button", { name: /^C: exists/ }).focus();
  for (const key of ["ArrowUp", "Enter", "Escape", "ArrowUp", "Enter"]) await tab.keyboard.press(key);
  await tab.getByRole("dialog", { name: /^C: create/ }).waitFor();
  await accessible(tab);
  await button(tab, "Lose the reply").press("Enter");
  await says(tab, "C found its own znode again");
}));

test("by finger, a Redlock client gets its quorum too late", page(async ({ open }) => {
  const tab = await openLive(open, PHONE, "#/play?edition=4&run=redlock&time=500ms");
  await button(tab, "Explore").tap();
  await button(tab, "Sequence diagram").tap();
  await tab.getByRole("button", { name: /^A: SET/ }).tap();
  await button(tab, "Pause A before the reply").tap();
  await says(tab, "Now wake A");
  await tab.locator("#main").tap();
  await says(tab, "A got a quorum, but too late");
}));

test("a request to five nodes is lost at the chosen one", page(async ({ open }) => {
  const tab = await openLive(open, { ...WINDOW, hasTouch: true }, "#/play?edition=4&run=redlock&time=500ms");
  await tab.getByRole("button", { name: /^B: SET/ }).tap();
  await tab.getByRole("dialog").getByRole("combobox").selectOption("Redis 4");
  await button(tab, "Lose the request").tap();
  await says(tab, "You made the network lose B’s SET to Redis 4.");
}));

test("a row takes a press while time runs, and the run goes on after its fault", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?edition=4&part=free&time=300ms");
  const { x, y, width, height } = await tab.getByRole("button", { name: /^A: read/ }).boundingBox();
  await button(tab, "Play").click();
  await tab.mouse.click(x + width / 2, y + height / 2);
  await button(tab, "Pause A after the reply").click();
  await says(tab, "Now wake A");
}));

test("a scenario prints one landscape page for each beat and stop", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, ZOOKEEPER);
  await tab.evaluate(() => { globalThis.print = () => { globalThis.hasPrinted = true; }; });
  await shareMore(tab);
  await button(tab, "Print as slides (PDF)").click();
  await tab.waitForFunction(() => globalThis.hasPrinted);
  const titles = await tab.locator(".printed-slide .caption-text > strong").allTextContents();
  assert.match(titles.join("|"), /^A creates.*B deletes.*is gone.*is rejected\.$/);
  assert.equal(await tab.locator(".printed-slide:has(.cluster)").count(), titles.length - 1);
  assert.equal(await tab.locator(".printed-slide:last-child .diagram-pane").count(), 1);
  const pdf = (await tab.pdf({ preferCSSPageSize: true })).toString("latin1");
  assert.deepEqual(pdf.match(/MediaBox \[.*\]/g), titles.map(() => "MediaBox [0 0 960 540]"));
  await tab.locator(".printed-slides").waitFor({ state: "detached" });
}));
