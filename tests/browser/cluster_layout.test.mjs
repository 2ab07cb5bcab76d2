// The cluster of every system fits its stage: nothing overlaps, and nothing is cut off.
//
// The phone takes every lesson. Other sizes take three, and a part of each other kind of system. ALL_CASES=1 takes every lesson at each size.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { ALL_CASES, go, page, shot } from "./lib.mjs";
import { flaws } from "./stage_flaws.mjs";
import { LESSON_IDS, eachSlide, openToday } from "./story.mjs";

const SIZES = {
  window: [{}, ""],
  phone: [PHONE, ""],
  projector: [{ viewport: { width: 1920, height: 1080 }, colorScheme: "dark" }, "&present=1"],
};
const STORIES = ALL_CASES ? LESSON_IDS : ["break-it", "zookeeper-recipe", "redlock"];
const PARTS = [
  "one-redis?part=failover", "what-a-fence-does-not-do?part=gateway", "herd?part=herd", "herd?run=fifty&event=4000", "etcd?part=lease",
  "redlock-under-fire?part=clock", "postgresql?part=in-turn", "postgresql?part=skip-locked", "without-a-lock?part=outbox",
  "without-a-lock?part=zombie", "leaders-and-cron?part=kubernetes", "outbox?part=picked", "partitioned-queue?part=together", "saga?part=log",
  "wait-counted-another?part=promoted", "born-expired?part=slow", "without-a-lock?part=locked", "leaders-and-cron?part=identity",
];

for (const [size, [options, query]] of Object.entries(SIZES)) {
  test(`${size}: every system's cluster fits its stage`, page(async ({ open }) => {
    const tab = await openToday(open, "", { ...options, reducedMotion: "reduce" });
    const faults = [];
    const look = async (place) => {
      // Some parts open on the sequence diagram.
      const toCluster = tab.locator("#show-cluster[aria-pressed=false]:visible");
      if (await toCluster.count()) await toCluster.click();
      faults.push(...(await tab.evaluate(flaws)).map((flaw) => `${place}: ${flaw}`));
    };
    for (const id of size === "phone" ? LESSON_IDS : STORIES) {
      await go(tab, `#/lesson/${id}?view=cluster${id === "race-the-designs" ? "&part=story.opening" : ""}${query}`);
      await eachSlide(tab, (slide) => look(`${id}, ${slide}`));
    }
    for (const part of PARTS) {
      await go(tab, `#/lesson/${part}&view=cluster${query}`);
      await look(part);
      await shot(tab, `cluster-${size}-${part.replace(/\W+/g, "-")}`);
      // The first of fifty dots is the Tab stop, and it cannot be as large as a button.
      if (size === "projector" && !part.includes("fifty")) await accessible(tab, { within: ".cluster" });
    }
    assert.deepEqual(faults, []);
  }));
}

test("a long statement and the watchdog are whole, also on a phone", page(async ({ open }) => {
  for (const options of [{}, PHONE]) {
    const tab = await openToday(open, "", { ...options, reducedMotion: "reduce" });
    for (const [part, hasText] of [["flash-sale?part=waits", "where seats > 0"], ["redisson?part=watchdog", "watchdog"]]) {
      await go(tab, `#/lesson/${part}`);
      const step = tab.locator(".client-steps > li", { hasText }).first();
      await step.waitFor();
      assert.ok(await step.evaluate((line) => line.scrollHeight <= line.clientHeight + 1 && line.scrollWidth <= line.clientWidth), part);
    }
  }
}));
