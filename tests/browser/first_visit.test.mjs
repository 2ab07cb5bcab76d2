// What a newcomer does outside the lessons: the start page's three clusters, and a first problem.

import { test } from "node:test";
import { button } from "./lesson_page.mjs";
import { hurried, page } from "./lib.mjs";
import { problemFiles, problemPage } from "./problems.mjs";
import { openToday } from "./story.mjs";

test("a client that pauses loses money, until the storage rejects its stale write", { concurrency: true }, async (t) => {
  await Promise.all(["Lease", "ZooKeeper", "Redlock"].map((name) => t.test(name, page(async ({ open }) => {
    const tab = await openToday(open, "", { reducedMotion: "reduce" });
    const says = (hasText) => hurried(tab, () => tab.locator("#playground [aria-live] p:visible", { hasText }).waitFor());
    await tab.locator("#playground:not(:has([data-still]))").waitFor();
    await button(tab, name).click();
    await says("Now pause A");
    await button(tab, "Pause A").click();
    await says("Now wake A");
    await button(tab, "Wake A").click();
    await says("$20 is gone");
    await button(tab, "Reject stale writes").click();
    await says("stale write is rejected");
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
