// The rows of the sequence diagram: as a list, in folds, and out of sight.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { page } from "./lib.mjs";
import { WINDOW, button, openLive, playTo, playground } from "./playground.mjs";

const rows = (tab) => tab.getByRole("list", { name: "Rows of the sequence diagram" }).getByRole("listitem").allTextContents();
const folds = (tab) => tab.getByRole("button", { name: /^[A-C]: (acquire|notified) gives/ });
const scrollTop = (tab) => tab.locator(".stage-scroll").evaluate((box) => box.scrollTop);

/** A locator's click would first scroll the diagram, which takes the hint away. */
async function pressHint(tab, words) {
  const { x, y, width, height } = await tab.getByText(words).boundingBox();
  await tab.mouse.click(x + width / 2, y + height / 2);
}

test("a screen reader gets the recipe's calls and replies, and Step says each", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?edition=3&run=zookeeper&time=1ms");
  const heard = [];
  for (let step = 0; step < 10; step += 1) {
    await button(tab, "Step forward").click();
    heard.push(await playground(tab).locator(".caption [aria-live]").textContent());
  }
  const listed = await rows(tab);
  const recipe = [
    "A: create ephemeral sequential gives lock-0",
    "C: create ephemeral sequential gives lock-2",
    "B: getChildren gives lock-0, lock-1, from ZooKeeper 2, 1 change behind",
    "C: exists lock-1 with a watch gives it exists",
  ];
  assert.deepEqual(listed.filter((row) => recipe.includes(row)), recipe);
  for (const row of recipe) assert.ok(heard.some((words) => words.startsWith(row)), `${row} in ${heard.join("\n")}`);
}));

test("a stop fits with its operations folded, and a fold opens by keyboard", page(async ({ open }) => {
  const tab = await openLive(open, { viewport: { width: 1366, height: 650 } });
  await button(tab, "ZooKeeper").click();
  await playTo(tab, "ZooKeeper", "Reject");
  assert.equal(await scrollTop(tab), 0);
  const names = await folds(tab).evaluateAll((all) => all.map((fold) => fold.ariaLabel));
  assert.ok(names.length >= 4, names.join());
  assert.equal(new Set(names).size, names.length, "each fold has a name of its own");
  await accessible(tab);

  assert.equal((await rows(tab))[1], "A: acquire gives lock-0, holds the lock");
  for (let opened = 0; opened < 3; opened += 1) await folds(tab).first().press("Enter");
  await tab.getByText("Newer rows").waitFor();
  assert.equal(await folds(tab).count(), names.length - 3);
  assert.equal((await rows(tab))[1], "A: create ephemeral sequential gives lock-0");

  // The newest rows come back when the focus leaves the diagram.
  await button(tab, "Step forward").focus();
  await tab.getByText(/\d+ earlier rows/).waitFor();
  assert.equal(await tab.getByText("Newer rows").count(), 0);

  const newest = await scrollTop(tab);
  await pressHint(tab, /\d+ earlier rows/);
  assert.ok(await scrollTop(tab) < newest);
  await pressHint(tab, "Newer rows");
  assert.ok(await scrollTop(tab) >= newest);
  assert.equal(await tab.locator(".row-menu").count(), 0, "the rows under a hint take no press");
}));

test("no row of one tab ever stands under the heads of another", page(async ({ open }) => {
  const tab = await openLive(open, WINDOW, "#/play?edition=3&run=zookeeper&time=1s");
  await tab.evaluate(() => {
    const words = (part) => document.querySelector(`#playground ${part}`)?.textContent ?? "";
    const look = () => { globalThis.wasMixed ||= words(".stage-head").includes("Redis") && words(".picture").includes("getChildren"); };
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  await button(tab, "Redlock").click();
  await playTo(tab, "Redlock", "Pause");
  await tab.locator(".picture text", { hasText: "3 of 5" }).first().waitFor();
  assert.equal(await tab.evaluate(() => globalThis.wasMixed), false);
}));
