// The Redlock debate and the "correctness-safe" label: by keyboard, by touch, in class and on paper.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { eventually } from "./engines/poll.mjs";
import { PHONE, button, hash, heard, sideways, verdict } from "./lesson_page.mjs";
import { page, shot } from "./lib.mjs";
import { main, nextSlide, slide, words } from "./story.mjs";
import { loadTools, openTools, showTools } from "./workbench.mjs";

const FIRE = "#/lesson/redlock-under-fire";
const title = (tab) => words(tab).getByRole("heading");
const pinning = (tab) => tab.locator("#pinning");

/** Presses a button with the keyboard, wherever the focus is. */
async function press(tab, found) {
  await found.focus();
  await tab.keyboard.press("Enter");
}

test("all thirteen points are heard with the keyboard alone, each with its runs", page(async ({ open }) => {
  const tab = await open(`${FIRE}?part=story.end`);
  await press(tab, words(tab).locator(".deeper > details > summary"));
  await press(tab, button(tab, "The debate, claim by claim"));
  await title(tab).filter({ hasText: "K1" }).waitFor();
  const runs = new Set();
  const told = [];
  for (let number = 1; number <= 13; number += 1) {
    told.push((await title(tab).innerText()).split(" ")[0]);
    for (const run of await words(tab).locator(".shown .link").all()) {
      await press(tab, run);
      await words(tab).locator(".shown [aria-pressed=true]").filter({ hasText: await run.innerText() }).waitFor();
      assert.match(await words(tab).locator(".figures-of").innerText(), /^Leases ended early \d · overrun \d · granted twice \d\. .+\.$/);
      runs.add(await hash(tab));
    }
    if (number === 13) break;
    await press(tab, main(tab));
    await title(tab).filter({ hasNotText: `${told.at(-1)} ` }).waitFor();
  }
  assert.deepEqual(told, ["K1", "K2", "K3", "K4", "K5", "K6", "K7", "K8", "R1", "R2", "R3", "R4", "R5"]);
  assert.ok(runs.size >= 18, `${runs.size} runs differ`);
  await accessible(tab);
  // Follow a reply to its claim.
  await press(tab, button(tab, "K5: A master forgets").first());
  await title(tab).filter({ hasText: "K5" }).waitFor();
  await shot(tab, "debate-point");
  // The point's figures follow the learner's edits.
  await showTools(tab);
  await press(tab, tab.getByRole("switch", { name: "Masters write before they answer" }));
  await words(tab).getByText("With your changes: Leases ended early 0 · overrun 0 · granted twice 0. The data is correct.").waitFor();
  await press(tab, main(tab));
  assert.equal(await slide(tab), "point.6");
}));

test("all claims stand side by side, and each of their runs is one press away", page(async ({ open }) => {
  const tab = await open(`${FIRE}?part=point.1`);
  await press(tab, button(tab, "All claims side by side, with the conclusions"));
  const table = tab.getByRole("dialog");
  await table.getByRole("columnheader", { name: "Martin Kleppmann" }).waitFor();
  await accessible(tab);
  await shot(tab, "debate-table");
  assert.equal(await table.locator(".point").count(), 13);
  assert.match(await table.locator(".rulings").innerText(), /A clock is set[\s\S]*The data is wrong\.[\s\S]*The work is done twice, but the data is correct\./);
  await press(tab, table.locator("[data-run=asleep]").first());
  await table.waitFor({ state: "detached" });
  await title(tab).filter({ hasText: "K6" }).waitFor();
  assert.match(await verdict(tab).innerText(), /^Lost update/);
  // A run of the verdict belongs to no point.
  await press(tab, button(tab, "All claims side by side, with the conclusions"));
  await press(tab, table.locator(".rulings [data-run=mail]"));
  await table.waitFor({ state: "detached" });
  assert.doesNotMatch(await title(tab).innerText(), /^[KR]\d/);
}));

test("the label falls off a design without a check at the resource, and the attack that broke it is one press away", page(async ({ open }) => {
  const tab = await openTools(open, FIRE);
  assert.match(await pinning(tab).innerText(), /not pinned/);
  const safe = (name) => tab.getByRole("switch", { name });
  for (const name of ["Masters write before they answer", "A restarted master stays out for 31 s", "A and B read boot time", "A lock lasts 30 s"]) {
    await safe(name).focus();
    await tab.keyboard.press("Space");
  }
  await press(tab, button(tab, "Pin the label “correctness-safe”"));
  await pinning(tab).getByText(/because 3 of the 6 attacks broke it/).waitFor();
  await eventually(async () => assert.match(await heard(tab), /is not .* because 3 of the 6/));
  await accessible(tab);
  await shot(tab, "label-fallen");
  await press(tab, pinning(tab).getByRole("button", { name: "See the run: Paused after the look" }));
  assert.match(await verdict(tab).innerText(), /^Lost update/);
  assert.match(await pinning(tab).innerText(), /fell off/, "the label is still of this design");
  await safe("The resource compares versions").focus();
  await tab.keyboard.press("Space");
  await pinning(tab).getByText("not pinned").waitFor();
  await press(tab, button(tab, "Pin the label “correctness-safe”"));
  await pinning(tab).getByText(/because it survived all 6 attacks.*might still break/).waitFor();
  await shot(tab, "label-stays");
  await eventually(async () => assert.match(await heard(tab), /because it survived all 6 attacks/));
}));

test("a debate and a label are there for a finger on a phone, and the page keeps within the screen", page(async ({ open }) => {
  const tab = await open(`${FIRE}?part=point.3`, { ...PHONE, colorScheme: "dark" });
  const within = async () => assert.ok(await sideways(tab) <= 0);
  await main(tab).tap();
  await title(tab).filter({ hasText: "K4" }).waitFor();
  await within();
  await accessible(tab);
  await button(tab, "All claims side by side, with the conclusions").tap();
  await tab.getByRole("dialog").waitFor();
  await within();
  await accessible(tab);
  await shot(tab, "debate-phone");
  await tab.getByRole("dialog").getByRole("button", { name: "Close" }).tap();
  await showTools(tab);
  await button(tab, "Pin the label “correctness-safe”").tap();
  await pinning(tab).getByText(/attacks broke it/).waitFor();
  await within();
  await shot(tab, "label-phone");
}));

test("in class the points follow each other, each with its deciding event in sight", page(async ({ open }) => {
  const tab = await open(`${FIRE}?part=point.1&present=1`, { viewport: { width: 1280, height: 720 } });
  for (const id of ["K1", "K2", "K3", "K4"]) {
    if (id !== "K1") await nextSlide(tab);
    assert.ok((await title(tab).innerText()).startsWith(id), id);
    await tab.waitForFunction(() => {
      const [box, news] = ["#stage", ".news-area"].map((name) => document.querySelector(name).getBoundingClientRect());
      return news.bottom <= box.bottom + 1 && news.top >= box.top;
    });
  }
  await accessible(tab);
  await shot(tab, "debate-class");
}));

test("on paper the debate is a table, and so are designs against attacks; without a program, too", page(async ({ open }) => {
  for (const path of ["lessons/redlock-under-fire.html#read", "lessons/redlock-under-fire-teacher.html"]) {
    const tab = await open(path, { started: false });
    assert.equal(await tab.locator(".claims .point").count(), 13);
    assert.match(await tab.locator(".pinned").innerText(), /All but “The resource compares versions”[\s\S]*falls off[\s\S]*All of these[\s\S]*stays/);
    await accessible(tab, { rules: { "target-size": { enabled: true } } });
  }
  const tab = await open(`${FIRE}?part=story.opening`);
  await loadTools(tab);
  assert.equal(await tab.locator(".claims").count(), 0);
  await tab.emulateMedia({ media: "print" });
  await tab.locator(".handout .pinned").waitFor();
  assert.equal(await tab.locator(".handout .claims button, .handout .claims a").count(), 0, "paper leads nowhere");
}));
