// The page's address: reloading it, copying it, and one that leads nowhere.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { eventually } from "./engines/poll.mjs";
import { KEYS, RACE, hash, heard, openLesson, pressKeys, stage, step } from "./lesson_page.mjs";
import { below, page } from "./lib.mjs";
import { address } from "./rest.mjs";
import { slide } from "./story.mjs";
import { openTools } from "./workbench.mjs";

test("a reload brings back the run, the step and the words", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await pressKeys(tab, KEYS.nextBeat, KEYS.nextBeat, "f", "ArrowRight");
  assert.match(await address(tab), /#.*event=/);
  const before = [await step(tab), await hash(tab), await slide(tab), await address(tab)];
  await tab.reload();
  await stage(tab).waitFor();
  assert.deepEqual([await step(tab), await hash(tab), await slide(tab), await address(tab)], before);
  assert.equal(await tab.getByRole("switch", { name: /checks the token/ }).getAttribute("aria-checked"), "true");
}));

test("the link to this step is copied, and that is shown and said", page(async ({ open }) => {
  const tab = await openTools(open, RACE, "Change", { permissions: ["clipboard-read", "clipboard-write"] });
  // Safari refuses an address that changes too often.
  await tab.evaluate(() => {
    const replace = history.replaceState.bind(history);
    globalThis.changes = 0;
    history.replaceState = (...all) => {
      globalThis.changes += 1;
      if (globalThis.changes < 3) throw new DOMException("too often", "SecurityError");
      replace(...all);
    };
  });
  await pressKeys(tab, "ArrowRight", "ArrowRight", "l");
  await tab.locator(".notice").getByText("Link copied.").waitFor();
  await eventually(async () => assert.equal(await heard(tab), "Link copied."));
  const link = await tab.evaluate(() => navigator.clipboard.readText());
  // The address follows later; the copied link does not wait for it.
  await tab.waitForURL(link);
  const other = await openLesson(open, below(link));
  assert.deepEqual([await step(other), await hash(other)], [await step(tab), await hash(tab)]);
  await tab.locator(".notice").waitFor({ state: "detached" });

  // An arrow key is held down.
  const [changes, time] = await tab.evaluate(async () => {
    const [start, before] = [Date.now(), globalThis.changes];
    for (let n = 0; n < 24; n += 1) {
      document.querySelector("#stage").dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
      // The key repeats more slowly than the address's delay, so that only the limit on changes holds them back.
      // eslint-disable-next-line no-restricted-syntax -- this is the key's rate of repetition
      await new Promise((next) => { setTimeout(next, 90); });
    }
    return [globalThis.changes - before, Date.now() - start];
  });
  assert.ok(changes > 0 && changes <= 11 + time / 350, `${changes} in ${time} ms`);
}));

test("an unknown address is explained, and leads to the lessons", page(async ({ open, trouble }) => {
  for (const [where, words] of [
    ["#/nowhere", /There is no page/],
    ["#/lesson/no-such-lesson", /There is no lesson “no-such-lesson” here/],
  ]) {
    const tab = await open(where);
    await tab.getByRole("alert").filter({ hasText: words }).waitFor();
    await accessible(tab);
    const all = tab.getByRole("link", { name: "Back to the course" });
    if (await all.isVisible()) await all.click();
    await tab.getByRole("link", { name: /lease-expiration race/ }).first().waitFor();
  }
  // The browser itself logs the 404.
  trouble.errors.length = 0;
}));
