// The race, on a dark phone: from the start page to a script, typed faults, a single run and paper.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button } from "./lesson_page.mjs";
import { focusIs, page, running } from "./lib.mjs";
import { ignorePending } from "./rest.mjs";
import { TODAY } from "./story.mjs";

const { url } = TODAY;

async function finish(tab) {
  await button(tab, "Start the race").click();
  await button(tab, "Skip to the finish").click();
}

test("a newcomer races the designs, changes the faults and opens a run", page(async ({ open }) => {
  // The page must take presses while it searches its random runs.
  const tab = await open("#/lessons", { url, ...PHONE, colorScheme: "dark", ignoring: ["race"] });
  const fenced = tab.getByRole("row", { name: /^Lease \+ fencing/ });
  await tab.getByRole("link", { name: /Seven designs compared/ }).click();
  await tab.locator("#race").waitFor();
  await focusIs(tab, "race");
  assert.equal(await fenced.count(), 0, "nothing gives the answer away");
  await tab.getByRole("checkbox", { name: "Lease + fencing" }).check();
  await button(tab, "Start the race").click();
  await tab.locator(".race-news", { hasText: "A is paused" }).first().waitFor();
  await tab.getByRole("status").getByText("Winners that you picked: 1 of 4.").waitFor();
  await fenced.getByText("130, correct").waitFor();
  assert.deepEqual(await tab.locator(".race-lane.correct > b").allInnerTexts(), Array(4).fill("$130"));

  await button(tab, "A crashes after writing").press("Enter");
  await finish(tab);
  await tab.getByRole("status").getByText("1 of 7 designs ends at 130").waitFor();
  await fenced.getByText(/^0 of \d+$/).waitFor();
  await fenced.getByRole("link").click();
  await tab.getByRole("heading", { name: "Lease + fencing" }).waitFor();
  await button(tab, "Race all designs").click();
  await fenced.getByText("140, harmed").waitFor();

  await tab.getByText("Change the faults").click();
  await tab.getByRole("textbox").fill("at 0s power-off lock-service\nnonsense");
  await button(tab, "Race again").click();
  await tab.getByRole("alert").getByText("cannot use “nonsense”").waitFor();
  await finish(tab);
  await tab.getByText("does not apply to the design “PostgreSQL advisory lock”").waitFor();
  assert.ok(await tab.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth));
  // axe-core cannot judge the contrast of columns that are scrolled out of sight.
  await tab.setViewportSize({ width: 1280, height: 800 });
  ignorePending(tab);
  await accessible(tab);

  await tab.waitForURL(/nonsense/);
  await tab.reload();
  await running(tab);
  await tab.emulateMedia({ media: "print" });
  await fenced.getByText("100, incomplete").waitFor();
  assert.equal(await tab.getByRole("figure").count(), 7);
  assert.equal(await tab.getByRole("button").count(), 0);
}));
