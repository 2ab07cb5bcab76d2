// What a learner does, written once for all engines. `../chromium.test.mjs` and its two siblings run these tests.

import assert from "node:assert/strict";
import { join } from "node:path";
import { lockscope } from "../cli.mjs";
import { ROOT } from "../lib.mjs";
import { eventually } from "./poll.mjs";

const FIRST = "lessons/01-break-it.md";
const PAUSED = ["--variant", "paused"];

/** For each system: a lesson's file, a part of its story, and the variant that this part shows. */
const SYSTEMS = {
  "a lease service": ["05-lease-expiration", "noticed", "checked"],
  Redis: ["04-one-redis", "refused", "base"],
  Redlock: ["15-redlock", "majority", "fixed"],
  ZooKeeper: ["12-zookeeper-recipe", "lowest", "alone"],
  PostgreSQL: ["17-postgresql", "no-ttl", "paused"],
  Kafka: ["19-without-a-lock", "queue", "queue"],
  etcd: ["14-etcd", "raft", "raft"],
};

/** A lesson takes the focus once it listens to keys. */
async function lessonReady(browser) {
  await browser.until(() => document.querySelector("#lesson .stage") && document.activeElement !== document.body);
  await browser.atRest();
}

async function openLesson({ browser, site }, address) {
  await browser.goto(`${site}#/lesson/${address}`);
  await lessonReady(browser);
}

/** Waits until the story rests at this slide. */
const reaches = (browser, id) => browser.see(`#lesson[data-slide="${id}"]:not([data-playing])`);

/** Waits until the page shows the run that the command line computes from these arguments. */
async function showsRun(browser, ...args) {
  const { hash } = await lockscope(["run", ...args]);
  await browser.see(`.stage[data-run-hash="${hash}"]`);
}

async function openWorkbench(browser) {
  await browser.click("button", "Explore");
  await browser.click(".stage-tools [role=switch]", "Workbench");
  await browser.see(".workbench [role=tab]");
}

/** Runs in the page. Names what is covered or not wholly in the window. */
function outOfSight() {
  const lost = ["#main", "#verdict", "#stage"].filter((selector) => {
    const element = document.querySelector(selector);
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const inside = left >= -1 && top >= -1 && right <= innerWidth + 1 && bottom <= innerHeight + 1;
    return !inside || !element.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  });
  return document.documentElement.scrollWidth > innerWidth ? [...lost, "the page scrolls sideways"] : lost;
}

const systemTests = Object.entries(SYSTEMS).map(([system, [name, part, variant]]) => [
  `a lesson on ${system} shows the run of the command line`,
  async (visit) => {
    await openLesson(visit, `${name.replace(/^\d+-/, "")}?part=${part}`);
    await showsRun(visit.browser, `lessons/${name}.md`, "--variant", variant);
  },
]);

const sizeTests = Object.entries({ window: [1280, 800], phone: [390, 844] }).map(([name, size]) => [
  `${name}: the picture, the main button and the verdict are in sight`,
  async (visit) => {
    const { browser } = visit;
    await browser.setSize(...size);
    await openLesson(visit, "break-it?part=lost");
    await browser.see("#verdict", "Lost update");
    await eventually(async () => assert.deepEqual(await browser.evaluate(outOfSight), []));
    await openWorkbench(browser);
    await eventually(async () => assert.deepEqual(await browser.evaluate(outOfSight), [], "with the workbench"));
  },
]);

/** @type {Record<string, (visit: import("./suite.mjs").Visit) => Promise<void>>} */
export const MAIN_TESTS = {
  async "a figure of the article follows a click and a key, and opens its run in the simulator"({ browser, site }) {
    await browser.goto(`${site}article.html`);
    await browser.until(() => document.querySelector("#pause [aria-valuetext]") !== null);
    await browser.click("#pause .outcome-band > .is-lucky");
    await browser.see("#pause .figure-says", "Lucky.");
    await browser.press("End");
    await browser.see("#pause svg", "paused for 15 s");
    await browser.click("#pause a", "Open in the simulator");
    await showsRun(browser, "lessons/article/runs/redis.toml", "--edit", "pause client-a before write#1 for 15s");
    await browser.click("[role=switch]", "Reject stale writes");
    await browser.see(".caption", "The storage rejects A’s write");
  },

  async "the start page leads to the first lesson, and Back returns"({ browser, site }) {
    await browser.goto(site);
    await browser.click("#home a", "Start chapter 1");
    await lessonReady(browser);
    assert.match(await browser.see("#main"), /Pause A for 12 s/);
    await browser.back();
    await browser.see("#home .start-button", "Lease expiration");
  },

  async "the main button leads through the first lesson, and the fix changes the verdict"(visit) {
    const { browser } = visit;
    const goOnTo = async (id) => {
      await browser.click("#main");
      await reaches(browser, id);
    };
    // Without motion each part comes at once. The next test keeps the motion.
    await browser.goto(visit.site);
    await browser.evaluate(() => localStorage.setItem("lockscope.settings", "1 motion=reduced"));
    await openLesson(visit, "break-it");
    for (const id of ["break", "expired", "b-deposits", "question.1"]) await goOnTo(id);
    await browser.click("#words button", "The write is rejected");
    await reaches(browser, "answer.1");
    assert.match(await browser.see(".answer.happened"), /drops to 110/);
    assert.match(await browser.see("#verdict button"), /^Lost update/);
    for (const id of ["lost", "mend", "rejected"]) await goOnTo(id);
    assert.match(await browser.see("#verdict button"), /rejected/);
    await goOnTo("again");
    await showsRun(browser, FIRST, "--variant", "fixed");
    await goOnTo("story.end");
    await browser.see(".story-end", "Remember");
  },

  async "a sweep runs in workers, and a key moves its pin"(visit) {
    const { browser } = visit;
    await openLesson(visit, "contention?part=waits");
    await browser.see(".sweep-words", "Clients: 60");
    await browser.evaluate(() => document.querySelector("#sweep-pin").focus());
    await browser.press("Home");
    await browser.see(".sweep-words", "Clients: 2");
    await browser.until(() => document.querySelectorAll(".sweep-words td")[2].textContent === "7");
  },

  async "keys turn the story, answer the question and switch the fix on"(visit) {
    const { browser } = visit;
    await openLesson(visit, "break-it?part=b-deposits");
    for (const [key, id, focused] of [["Space", "question.1", "question"], ["3", "answer.1", "main"], ["Enter", "lost", "main"]]) {
      await browser.press(key);
      await reaches(browser, id);
      await browser.see(`#${focused}:focus`);
    }
    const step = Number(await browser.evaluate(() => document.querySelector(".stage").dataset.step));
    await browser.press("ArrowLeft");
    await browser.see(`.stage:not([data-step="${step}"])`);
    assert.ok(Number(await browser.evaluate(() => document.querySelector(".stage").dataset.step)) < step);
    await browser.press("f");
    await showsRun(browser, FIRST, "--variant", "fixed");
  },

  async "a shorter pause, typed into the words, makes the run safe"(visit) {
    const { browser } = visit;
    await openLesson(visit, "break-it?part=expired");
    await browser.click("#live-pause");
    await browser.see("#live-pause:focus");
    await browser.type("5");
    await browser.press("Enter");
    assert.equal(await browser.see("#verdict button", "Safe"), "Safe: balance is $130");
  },

  async "the workbench adds a fault, and Undo takes it back"(visit) {
    const { browser } = visit;
    await openLesson(visit, "break-it?part=b-deposits");
    await openWorkbench(browser);
    await browser.click(".workbench button", "Add a fault");
    await browser.click("dialog .primary");
    await browser.gone("dialog");
    const edit = await browser.until(() => document.querySelectorAll(".edits li code")[1]?.textContent);
    await showsRun(browser, FIRST, ...PAUSED, "--edit", edit);
    await browser.click(".history button", "Undo");
    await showsRun(browser, FIRST, ...PAUSED);
  },

  async "a reload restores the run from the address, and a later visit finds the saved run"(visit) {
    const { browser } = visit;
    const edit = "at 5s kill client-b";
    const showsEdit = () => showsRun(browser, FIRST, ...PAUSED, "--edit", edit);
    await openLesson(visit, "break-it?part=lost&workbench=1");
    await browser.click("#typed-edits summary");
    await browser.click("#edit");
    await browser.type(edit);
    await browser.press("Enter");
    await showsEdit();
    await browser.atRest();
    assert.ok(await browser.evaluate((text) => Object.values(localStorage).join().includes(text), edit));
    await browser.reload();
    await showsEdit();

    await openLesson(visit, "break-it?workbench=1");
    await showsRun(browser, FIRST);
    await browser.click(".branches .branch-name", "Client B");
    await showsEdit();
  },

  ...Object.fromEntries(systemTests),

  async "the race scores its designs, and opens the run of the command line"({ browser, site }) {
    const file = "lessons/21-race-the-designs.md";
    const faults = ["kill client-a before work#2", "at 5s restart client-a"];
    await browser.goto(`${site}#/lesson/race-the-designs`);
    await browser.click("#race button", "A crashes after writing");
    await browser.click("#race button", "Start the race");
    await browser.click("#race button", "Skip to the finish");
    await browser.see("#race [role=status]", "1 of 7 designs ends at 130");
    await browser.click(".scoreboard a", "Lease + fencing");
    await showsRun(browser, file, "--variant", "fenced", "--own-edits", "drop", ...faults.flatMap((fault) => ["--edit", fault]));
  },

  async "the Share dialog and a popover open and close"(visit) {
    const { browser } = visit;
    await openLesson(visit, "break-it?part=lost");
    await browser.click(".stage-tools button", "Share");
    assert.match(await browser.see("dialog:modal", "Download"), /Download picture/);
    await browser.click("dialog button", "Close");
    await browser.gone("dialog");
    await browser.click("#verdict button");
    assert.match(await browser.see(":popover-open"), /overwrote Client B.s value 120/);
    await browser.press("Escape");
    await browser.gone(":popover-open");
  },

  async "the class view has larger words, turns with a presenter's key, and ends with Escape"(visit) {
    const { browser } = visit;
    const letterSize = () => browser.evaluate(() => parseFloat(getComputedStyle(document.querySelector("#words")).fontSize));
    await openLesson(visit, "break-it?part=lost");
    const usual = await letterSize();
    await browser.click(".stage-tools button", "Present");
    await browser.see(".present #main:focus");
    assert.ok(await letterSize() > usual);
    await browser.press("PageDown");
    await reaches(browser, "mend");
    // The main button ignores presses for a moment after time has stopped.
    await browser.until(() => getComputedStyle(document.querySelector("#main")).pointerEvents !== "none");
    assert.deepEqual(await browser.evaluate(outOfSight), []);
    await browser.press("Escape");
    await browser.gone(".present");
  },

  async "a lesson file of the learner's own shows the run of the command line"(visit) {
    const file = "tests/released/lessons/04-one-redis.md";
    await openLesson(visit, "break-it?workbench=1");
    await visit.browser.chooseFile("input[type=file]", join(ROOT, file));
    await visit.browser.see(".edition", "From your file 04-one-redis.md");
    await showsRun(visit.browser, file);
  },

  async "the editor indents a block, and the browser's undo takes back an inserted word"(visit) {
    const { browser } = visit;
    const holds = (text) => browser.until((wanted) => document.querySelector("#setup-program-0").value === wanted, text);
    await openLesson(visit, "sandbox");
    await browser.click("#setup-program-0");
    await browser.evaluate(() => document.activeElement.select());
    await browser.type("loop");
    await browser.press("Enter");
    await holds("loop\n    ");
    await browser.type("end");
    await holds("loop\nend");
    await browser.click(".editor-words button", "release");
    await holds("loop\nend\nrelease");
    await browser.evaluate(() => document.execCommand("undo"));
    await holds("loop\nend");
  },

  ...Object.fromEntries(sizeTests),
};
