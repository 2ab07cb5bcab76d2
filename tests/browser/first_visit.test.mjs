// What a newcomer does outside the lessons: the start page's three clusters, and a first problem.

import { test } from "node:test";
import { button } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { playTo, says } from "./playground.mjs";
import { problemFiles, problemPage } from "./problems.mjs";
import { openToday } from "./story.mjs";

test("a client that pauses loses money, until the storage rejects its stale write", { concurrency: true }, async (t) => {
  await Promise.all(["Lease", "ZooKeeper", "Redlock"].map((name) => t.test(name, page(async ({ open }) => {
    const tab = await openToday(open, "", { reducedMotion: "reduce" });
    await tab.locator("#playground:not(:has([data-still]))").waitFor();
    await button(tab, name).click();
    const claims = { "Reject stale writes": "$20 is gone", "Let A try again": "stale write is rejected" };
    await playTo(tab, name, "Next", (label) => claims[label] && says(tab, claims[label]));
    await says(tab, "$130");
  }))));
});

test("the adversary breaks the first problem's starter, and passes a solution", page(async ({ open }) => {
  const [{ id, examples }] = problemFiles();
  const tab = await openToday(open, problemPage(id), { started: false, reducedMotion: "reduce" });
  await button(tab, "Attack my program").click();
  await tab.locator("#report", { hasText: /breaks? your program|Your program fails/ }).waitFor();
  await tab.locator("#program-0").fill(examples.find(({ kind }) => kind === "right").programs[0]);
  await button(tab, "Attack my program").click();
  await tab.getByRole("heading", { name: "Solved" }).waitFor();
}));
