// The interview room: answer, show, compare, and repeat on another day.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, sideways } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { atRest, drawn } from "./rest.mjs";
import { openToday } from "./story.mjs";

const NARROW = { ...PHONE, viewport: { width: 360, height: 640 } };

const link = (tab, name) => tab.getByRole("link", { name });
const openRoom = (open, hash, options) => openToday(open, `interview.html${hash}`, { started: false, ...options });

/** Goes to a question's model answer, ticks so many points, and moves on. */
async function grade(tab, id, ticks) {
  await tab.goto(new URL(`#${id}/answer`, tab.url()).href);
  await tab.locator(`#${id}`).waitFor();
  for (const point of (await tab.getByRole("checkbox").all()).slice(0, ticks)) await point.check();
  await tab.getByRole("button", { name: "Next question" }).click();
}

test("a candidate answers against the clock, shows it in a run, and compares", page(async ({ open }) => {
  const tab = await openToday(open, "#/path/interview");
  await link(tab.getByRole("main"), /^Interview/).click();
  await link(tab, "Ask me a question").click();
  await tab.getByRole("timer").getByText(/0:0[1-9]/).waitFor();
  await tab.getByRole("textbox").fill("Slow looks like <dead>.");
  await link(tab, "Now show it in the simulator").click();

  const run = tab.frameLocator("iframe");
  await run.getByRole("button", { name: "Add a fault" }).click();
  await run.getByLabel("Pause at its next").selectOption("write");
  await run.getByRole("button", { name: "Pause just before that" }).click();
  await run.locator("#stage").press("End");
  await run.getByText("Solved", { exact: true }).waitFor();

  await link(tab, "Model answer").click();
  await tab.goBack();
  await run.getByText("Solved", { exact: true }).waitFor();
  await tab.goForward();
  await tab.getByRole("paragraph").getByText("Slow looks like <dead>.").waitFor();
  await tab.getByText("Why not leave out the timeout?").click();
  await tab.getByText(/blocks all other clients/).waitFor();
  await tab.getByRole("checkbox").first().check();
  await link(tab, "All questions").click();
  await tab.getByText(/^Weak: 1 of \d points, again tomorrow$/).waitFor();
  assert.equal(await tab.evaluate(() => Object.keys(localStorage).find((key) => key.endsWith("last-lesson")) ?? null), null);
}));

test("the plan is on the first screen, follows the candidate's progress, and leads to the next step", page(async ({ open }) => {
  const tab = await openRoom(open, "", { viewport: { width: 1366, height: 650 } });
  const statuses = () => tab.locator(".plan b").allInnerTexts();
  const next = (step) => link(tab, `Next: ${step}`);
  const { y, height } = await next("Read the article").boundingBox();
  assert.ok(y + height <= 650);
  assert.equal(await link(tab, /^Choose a design/).getAttribute("href"), "advisor.html");
  await atRest(tab);
  await next("Read the article").click();
  await tab.locator("#the-debate").scrollIntoViewIfNeeded();
  await tab.waitForFunction(() => Object.keys(localStorage).some((key) => key.endsWith("read.article.html")));
  await tab.evaluate(() => localStorage.setItem("lockscope.done.lease-expiration", "1"));
  await link(tab, "Interview").first().click();
  assert.match(await next("Take the core lessons").getAttribute("href"), /fencing-tokens\.html$/);
  await grade(tab, "mutex", 9);
  await link(tab, "All questions").click();
  await tab.locator(".plan").getByText("1 of 12").waitFor();
  assert.deepEqual(await statuses(), ["Read", "1 of 6", "", "1 of 12", "", "", ""]);
  const minutes = (await tab.locator(".plan li:not([data-step=problem]) span").allInnerTexts()).map((about) => Number(/(\d+) min$/.exec(about)[1]));
  await tab.getByText(`About ${minutes.reduce((sum, one) => sum + one)} minutes`).waitFor();
  await link(tab, "Answer the questions").click();
  await tab.locator("h2:focus", { hasText: "Answer aloud" }).waitFor();
}));

test("one thumb finishes the short round without WebAssembly, and missed questions come back", page(async ({ open }) => {
  const tab = await openRoom(open, "", NARROW);
  await tab.addInitScript(() => { delete globalThis.WebAssembly; });
  await atRest(tab);
  await tab.reload();
  const press = async (name) => {
    const control = tab.getByRole("button", { name });
    const { y, height } = await control.boundingBox();
    assert.ok(height >= 44 && y + height <= NARROW.viewport.height, `“${name}” needs no scrolling`);
    // The second half of a double press lands on the next screen's button, and must do nothing.
    await control.dblclick();
  };
  await link(tab, "Start the short round").tap();
  const asked = [];
  while (await tab.getByText(/^Short round: /).isVisible()) {
    const id = /#(.+)\/round$/.exec(tab.url())[1];
    if (asked.length === 3) await tab.reload().then(() => tab.getByText("Short round: 2 of 12 known").waitFor());
    assert.equal(await tab.locator(".model:visible").count(), 0);
    await press("Show the answer");
    await tab.locator(`#${id} figure svg`).waitFor();
    assert.equal(await tab.locator("main :is(input, textarea):visible").count(), 0);
    await press(["redis", "charge"].includes(id) && !asked.includes(id) ? "I missed it" : "I knew it");
    asked.push(id);
  }
  assert.deepEqual([new Set(asked).size, asked.slice(12)], [12, ["redis", "charge"]]);
  await tab.getByText("Round finished: you marked all 12 answers as known.").waitFor();
  await tab.locator(".plan").getByText("12 of 12").waitFor();
  assert.equal(await tab.getByText("Complete, again tomorrow").count(), 12);
  await link(tab, "Another round of 12").waitFor();
}));

test("keys alone answer a question of the short round, and Back corrects the mark", page(async ({ open }) => {
  const tab = await openRoom(open, "");
  const pressByKeys = async (name) => {
    const focused = tab.getByRole("button", { name }).and(tab.locator(":focus"));
    await tab.locator("h1:focus").waitFor();
    for (let stops = 0; stops < 10 && await focused.count() === 0; stops += 1) await tab.keyboard.press("Tab");
    await focused.press("Enter");
  };
  await link(tab, "Start the short round").press("Enter");
  await pressByKeys("Show the answer");
  await pressByKeys("I knew it");
  await tab.getByText("Short round: 1 of 12 known").waitFor();
  await tab.goBack();
  await tab.locator("#mutex").waitFor();
  await pressByKeys("I missed it");
  await link(tab, "Leave").click();
  await tab.getByText("Weak, again tomorrow").waitFor();
}));

test("each model answer is two presses away, and its links lead to code", page(async ({ open }) => {
  const tab = await openRoom(open, "", NARROW);
  const questions = await tab.locator(".question-list a").evaluateAll((all) => all.map(({ hash }) => hash));
  await atRest(tab);
  await link(tab, "Model answers").click();
  const index = tab.getByRole("navigation", { name: "Index" });
  assert.deepEqual((await index.getByRole("link").evaluateAll((all) => all.map(({ hash }) => hash))).sort(), questions.sort());
  await link(index, "Design ticket booking").click();
  const answer = tab.locator("article:target");
  await answer.getByRole("heading", { name: /after the hold has expired/ }).waitFor();
  const wraps = await answer.locator("pre").evaluateAll((all) => all.filter((code) => {
    code.style.whiteSpace = "pre";
    code.style.overflow = "auto";
    return code.scrollWidth > code.clientWidth;
  }).length);
  assert.equal(wraps, 0);
  for (const address of new Set(await link(tab, /^The code$/).evaluateAll((all) => all.map(({ href }) => href)))) {
    await tab.goto(address);
    await tab.locator(".design:visible pre:visible").first().waitFor();
  }
}));

test("a senior round's answer says what is simulated, and leads to the walk-through", page(async ({ open }) => {
  const tab = await openRoom(open, "#regions/answer");
  await tab.locator("#regions").getByText("The simulator has no regions.").waitFor();
  await atRest(tab);
  await link(tab, /^Walk-through/).click();
  await tab.locator("section:target", { hasText: "Two regions" }).waitFor();
}));

test("the typed answer waits while the candidate solves a problem", page(async ({ open }) => {
  const tab = await openRoom(open, "#flash-sale", PHONE);
  await tab.getByRole("textbox").fill("One guarded update.");
  // Chromium logs an error if the room is left while it loads the program ahead.
  await atRest(tab);
  await link(tab, "Now show it in the simulator").click();
  await tab.frameLocator("iframe").locator("#main").waitFor();
  await tab.locator("#asked").waitFor();
  for (const frame of tab.frames()) await drawn(frame);
  await link(tab, "Solve it as a problem").click();
  await tab.getByRole("button", { name: /^Attack/ }).waitFor();
  await tab.getByRole("heading", { name: "The last seat" }).waitFor();
  await link(tab, "Next: Model answer").click();
  await tab.getByRole("paragraph").getByText("One guarded update.").waitFor();
}));

test("the ticks wait while the candidate reads the lesson, and the answer counts once", page(async ({ open }) => {
  const tab = await openRoom(open, "#fencing");
  await link(tab, "Skip to the model answer").click();
  const points = tab.getByRole("checkbox");
  for (const index of [0, 2]) await points.nth(index).check();
  await atRest(tab);
  await link(tab, /^The run: /).click();
  await tab.locator("#main").waitFor();
  await tab.goBack();
  await tab.locator(".interview.running").waitFor();
  await points.nth(1).check();
  await tab.getByRole("button", { name: "Next question" }).click();
  await tab.getByText("You ticked 3 of 3 points. That question comes again tomorrow.").waitFor();
}));

test("a question without an exercise opens its part of the lesson", page(async ({ open }) => {
  const tab = await openRoom(open, "#deadlock/run");
  await tab.frameLocator("iframe").locator('#lesson[data-slide="deadlock"]').waitFor();
}));

test("a question of judgement leads to its model answer, and offers a related run", page(async ({ open }) => {
  const tab = await openRoom(open, "#which");
  await link(tab, "See a related run").click();
  await tab.frameLocator("iframe").locator("#lesson .stage[data-run-hash]").waitFor();
  await tab.goBack();
  await link(tab, "Compare with the model answer").and(tab.locator(".primary")).click();
  await tab.locator("#which").waitFor();
  await tab.getByRole("button", { name: "Next question" }).click();
  await link(tab, "Now show it in the simulator").and(tab.locator(".primary")).waitFor();
}));

test("answers come again the next day, and later once they were complete twice", page(async ({ open }) => {
  const tab = await openRoom(open, "");
  const on = async (day) => {
    await tab.evaluate((time) => sessionStorage.setItem("today", time), `2030-${day}T23:30`);
    await tab.goto(new URL("interview.html", tab.url()).href);
  };
  await tab.addInitScript(() => {
    globalThis.Date = class extends Date {
      constructor(...time) { super(time[0] ?? sessionStorage.getItem("today")); }
    };
  });
  await tab.evaluate(() => localStorage.setItem("lockscope.interview", '{"ttl":7,"mutex":{"due":"soon"}}'));
  await on("01-31");
  await grade(tab, "fencing", 2);
  await tab.getByText("You ticked 2 of 3 points. That question comes again until you tick them all.").waitFor();
  await grade(tab, "pause", 3);
  await tab.getByText(/comes again tomorrow/).waitFor();
  await link(tab, "All questions").click();
  await link(tab, "Repeat 1 weak answer now").click();
  await tab.getByRole("heading", { name: /^What is a fencing token/ }).waitFor();
  await on("02-01");
  await link(tab, "Repeat 2 questions").click();
  await tab.getByRole("heading", { name: /^What is a fencing token/ }).waitFor();
  await grade(tab, "pause", 3);
  await tab.getByText(/comes again in 3 days/).waitFor();
  await on("02-03");
  await link(tab, "Repeat 1 question").waitFor();
  await on("02-04");
  await link(tab, "Repeat 2 questions").waitFor();
}));

test("an answer without a tick is marked, and weak answers take turns on the same day", page(async ({ open }) => {
  const tab = await openRoom(open, "");
  const visit = async (...hashes) => {
    for (const hash of hashes) await tab.goto(new URL(`#${hash}`, tab.url()).href).then(() => drawn(tab));
  };
  const status = (id) => tab.locator(`.question-list [href="#${id}"] + span`).innerText();
  // Release 0.2.0 stored these.
  const released = { pause: { streak: 0, due: "2999-01-01" }, ttl: { streak: 2, due: "2999-01-01" } };
  await tab.evaluate((all) => localStorage.setItem("lockscope.interview", JSON.stringify(all)), released);
  await visit("redis/answer", "", "fencing", "fencing/answer", "", "ttl", "ttl/answer", "");
  assert.deepEqual([await status("redis"), await status("fencing")], ["", "Weak: 0 of 3 points, again tomorrow"]);
  assert.match(await status("pause"), /^Weak, again in \d+ days$/);
  const { pause, ttl } = JSON.parse(await tab.evaluate(() => localStorage.getItem(`${new URL(".", location).pathname}lockscope.interview`)));
  assert.deepEqual({ pause, ttl }, released);

  await link(tab, "Repeat 2 weak answers now").waitFor();
  await grade(tab, "pause", 9);
  await tab.waitForURL(/#fencing$/);
}));

test("each screen is accessible, the cheat sheet fits one page at 9 pt, and the answers print with their follow-ups", page(async ({ open }) => {
  const screens = ["", "redis", "seat-hold/answer", "redis/round", "redis/round-answer"].map((hash) => `interview.html#${hash}`);
  for (const options of [{ colorScheme: "dark" }, NARROW]) {
    const tab = await openRoom(open, "", options);
    for (const address of [...screens, "model-answers.html", "cheat-sheet.html"]) {
      await tab.goto(new URL(address, tab.url()).href);
      await accessible(tab);
      assert.ok((await sideways(tab)) <= 0, address);
    }
    await tab.emulateMedia({ media: "print" });
    const sizes = await tab.locator("main *:visible").evaluateAll((all) => all.map((one) => parseFloat(getComputedStyle(one).fontSize)));
    assert.ok(Math.min(...sizes) >= 12);
    const pages = async (format) => (await tab.pdf({ format })).toString("latin1").match(/\/Type\s*\/Page\b/g).length;
    for (const format of ["A4", "Letter"]) assert.equal(await pages(format), 1, format);
    await tab.goto(new URL("model-answers.html", tab.url()).href);
    await tab.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await tab.getByText(/blocks all other clients/).waitFor();
    for (const format of ["A4", "Letter"]) assert.ok(await pages(format) <= 6, format);
  }
}));

test("ticks outlast their tab, and a further one adds to them", page(async ({ open }) => {
  const first = await openRoom(open, "#fencing");
  await link(first, "Skip to the model answer").click();
  for (const index of [0, 1]) await first.getByRole("checkbox").nth(index).check();
  const [second, address] = [await first.context().newPage(), first.url()];
  await first.goto("about:blank");
  await second.goto(address);
  await second.getByRole("checkbox").nth(2).check();
  assert.equal(await second.getByRole("checkbox", { checked: true }).count(), 3);
}));

test("a typed answer outlasts its tab", page(async ({ open }) => {
  const first = await openRoom(open, "#fencing");
  await first.getByRole("textbox").fill("A rising number.");
  await atRest(first);
  const second = await first.context().newPage();
  await second.goto(first.url());
  assert.equal(await second.getByRole("textbox").inputValue(), "A rising number.");
}));
