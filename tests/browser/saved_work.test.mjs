// Saved work: branches, undo, predictions and tasks survive a reload, a second tab and an export.
// Also covers comparing runs, damaged or outdated links, and playback in a hidden tab.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pid } from "node:process";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { hash } from "./lesson_page.mjs";
import { SUB_PATH, below, focusIs, page, running, shot } from "./lib.mjs";
import { address, atRest, framesRequested, ignorePending, painted } from "./rest.mjs";
import { nextSlide, slide } from "./story.mjs";
import { addEdits, editsOf, openTask, playButton, showTools, tool, workbench } from "./workbench.mjs";

const LESSON = "#/lesson/lease-expiration";
const KEY = `${SUB_PATH}lockscope.kept.lease-expiration`;

const step = (tab) => tab.locator(".stage").getAttribute("data-step");
const rows = (tab) => tab.locator(".branches > ul > li .branch-name").allTextContents();
const undo = (tab) => tab.locator(".history").getByRole("button", { name: "Undo", exact: true });
const redo = (tab) => tab.locator(".history").getByRole("button", { name: "Redo", exact: true });
const switchOf = (tab) => workbench(tab).getByRole("switch", { name: "The resource checks the token" });
const kept = (tab) => tab.evaluate((key) => localStorage.getItem(key), KEY);

async function add(tab, edit) {
  await addEdits(tab, edit);
  await tab.locator(".edits code").getByText(edit, { exact: true }).first().waitFor();
  await showTools(tab);
}

/** Waits until the saved work contains all these texts. */
const keeps = (tab, ...texts) => tab.waitForFunction(
  ([key, all]) => all.every((text) => (localStorage.getItem(key) ?? "").includes(text)), [KEY, texts]);

async function reload(tab) {
  await tab.reload();
  await running(tab);
}

test("branches, undo, predictions and solved tasks survive a reload", page(async ({ open }) => {
  const tab = await open(LESSON, { reducedMotion: "reduce" });
  const answer = tab.locator("#predict button").first();
  for (let turn = 0; turn < 20 && !(await answer.isVisible()); turn += 1) await tab.keyboard.press("PageDown");
  await answer.click();
  await tab.locator("#lesson:not([data-slide^=question])").waitFor();
  while (!(await slide(tab)).startsWith("answer.")) await nextSlide(tab);
  const feedback = await tab.locator(".feedback").innerText();
  await tab.waitForURL(/part=answer/);
  const answered = await address(tab);
  await add(tab, "at 5s crash client-b");
  await showTools(tab);
  await switchOf(tab).click();
  // A learner pauses before undoing, so the page has already saved the edit.
  await keeps(tab, "at 5s crash client-b", "resource.check");
  await undo(tab).click();
  // The saved work names the defence both before and after the undo. Wait until it can be redone.
  await tab.waitForFunction((key) => {
    const [{ undo }] = Object.values(JSON.parse(localStorage.getItem(key)).lessons);
    return undo.at(-1).future.length === 1;
  }, KEY);
  const before = [await hash(tab), await step(tab), await editsOf(tab), await rows(tab)];
  assert.equal(before[3].length, 3);

  await reload(tab);
  assert.deepEqual([await hash(tab), await step(tab), await editsOf(tab), await rows(tab)], before);
  await redo(tab).click();
  assert.ok((await editsOf(tab)).includes("set resource.check token"));
  await undo(tab).click();
  await undo(tab).click();
  assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 12s"]);
  const again = await tab.context().newPage();
  await again.goto(answered);
  assert.equal(await again.locator(".feedback").innerText(), feedback);

  await openTask(tab, "Exercise");
  await addEdits(tab, "pause client-a before write#1 for 13s");
  await tab.locator("#lesson").focus();
  await tab.keyboard.press("End");
  await tab.locator("#words").getByText("Lost update.").waitFor();
  await keeps(tab, "\"level\":\"help\",\"yes\":true");
  await reload(tab);
  await tab.keyboard.press("Home");
  await tab.locator("#words").getByText("Lost update.").waitFor();
}));

test("a first answer is saved even if the tab closes at once, and no further code arrives", page(async ({ open }) => {
  const tab = await open(`${LESSON}?part=question.1`, { reducedMotion: "reduce" });
  const [context, question] = [tab.context(), await address(tab)];
  ignorePending(tab, "saved work", "workbench");
  await tab.route(/\.wasm/, () => {});
  await tab.locator("#predict button").first().click();
  await tab.close({ runBeforeUnload: true });
  const next = await context.newPage();
  await next.goto(question.replace("question.1", "answer.1"));
  await next.locator(".answer.guessed").waitFor();
}));

test("branches are opened, named, deleted and brought back with keys alone", page(async ({ open }) => {
  const tab = await open(`${LESSON}?event=200`);
  await add(tab, "at 5s crash client-b");
  assert.deepEqual(await rows(tab), ["A long pause", "A long pause, with “Client B crashes at 5 s”"]);
  const other = await hash(tab);
  await accessible(tab);
  const row = tab.locator(".branches > ul > li").first();
  await row.getByRole("button", { name: /^Open/ }).press("Enter");
  assert.notEqual(await hash(tab), other);
  await tool(tab, "Rename").press("Enter");
  await tab.keyboard.type("the worked example");
  await tab.keyboard.press("Enter");
  await tab.locator(".branch-name", { hasText: "the worked example" }).waitFor();
  await accessible(tab);
  assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 12s"]);
  await showTools(tab);
  const second = tab.locator(".branches > ul > li").nth(1);
  await second.getByRole("button", { name: /^Delete/ }).focus();
  await tab.keyboard.press("Enter");
  await tab.getByText("Deleted: A long pause, with “Client B crashes at 5 s”.").first().waitFor();
  await focusIs(tab, "branches-title");
  assert.deepEqual(await rows(tab), ["the worked example"]);
  await tab.locator(".branches").getByRole("button", { name: "Undo" }).focus();
  await tab.keyboard.press("Enter");
  await tab.locator(".branch-name", { hasText: "Client B crashes at 5 s" }).waitFor();
  await keeps(tab, "the worked example", "at 5s crash client-b");
}));

test("two tabs on one storage lose nothing, and rest", page(async ({ open }) => {
  const one = await open(`${LESSON}?event=200`);
  const two = await one.context().newPage();
  await two.goto(await address(one));
  await running(two);
  await Promise.all([add(one, "at 5s crash client-b"), add(two, "at 6s crash client-a")]);
  for (const tab of [one, two]) {
    await tab.locator(".branch-name", { hasText: "Client B crashes" }).waitFor();
    await tab.locator(".branch-name", { hasText: "Client A crashes" }).waitFor();
  }
  assert.deepEqual((await rows(one)).sort(), (await rows(two)).sort());
  await keeps(one, "crash client-b", "crash client-a");
  // A write in one tab may cause one in the other.
  for (const tab of [one, two, one, two]) await atRest(tab);
  const text = await kept(one);
  for (const tab of [one, two, one, two]) await atRest(tab);
  assert.equal(await kept(one), text, "nobody writes any more");
  // Each tab undoes its own edit.
  for (const [tab, edit] of [[one, "at 5s crash client-b"], [two, "at 6s crash client-a"]]) {
    await reload(tab);
    assert.equal((await editsOf(tab)).at(-1), edit);
    await undo(tab).click();
    assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 12s"]);
    assert.equal((await rows(tab)).length, 3);
  }
}));

async function choose(tab, name, content) {
  const path = join(tmpdir(), `lockscope-${pid}-${name}`);
  await writeFile(path, content);
  await showTools(tab);
  const before = await tab.locator("#work-told").textContent();
  await tab.locator("input[type=file]").setInputFiles(path);
  await tab.waitForFunction((old) => !["", old].includes(document.querySelector("#work-told").textContent), before);
  return tab.locator("#work-told").textContent();
}

test("all branches go into a file and come back in another browser; a bad file changes nothing", page(async ({ open }) => {
  const tab = await open(`${LESSON}?event=200`);
  await add(tab, "at 5s crash client-b");
  const download = tab.waitForEvent("download");
  await tab.getByRole("button", { name: "Save to a file" }).click();
  const file = await readFile(await (await download).path(), "utf8");
  assert.match(file, /"lockscope": 2/);
  assert.match(file, /at 5s crash client-b/);

  const other = await open(`${LESSON}?event=200`);
  const bad = await choose(other, "bad.json", file.replace("\"run\": \"base\"", "\"run\": 7"));
  assert.match(bad, /The file was not loaded \(`lessons\.lease-expiration\.branches\.\d\.run`: expected a text\)\./);
  assert.deepEqual(await rows(other), []);
  const text = await choose(other, "text.json", "{ \"lockscope\": 1,");
  assert.match(text, /The file was not loaded \(it is not valid JSON, it ends too early at line 1 column \d+\)\. The page accepts a JSON file only if it was created with “Save to a file”/);
  const good = await choose(other, "good.json", file);
  assert.match(good, /^Loaded: 2 runs in this lesson\.$/);
  await other.locator(".branch-name", { hasText: "Client B crashes at 5 s" }).waitFor();
  await other.getByRole("button", { name: /^Open: A long pause, with/ }).click();
  await other.waitForFunction((hash) => document.querySelector(".stage").getAttribute("data-run-hash") === hash, await hash(tab));
  await shot(other, "branches");
}));

for (const [what, prepare, words] of [
  ["forbidden", () => Object.defineProperty(globalThis, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } }), /does not allow saving/],
  ["full", () => { Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }; }, /storage is full/],
  ["foreign", () => globalThis.origin !== "null" && (localStorage["lockscope.kept"] ??= "{\"lockscope\":9,\"lessons\":{}}"), /cannot read the work .*version 9/],
  ["garbage", () => globalThis.origin !== "null" && localStorage.setItem("lockscope.kept", "\u0000[["), /cannot read the work .*line 1 column 1/],
]) {
  test(`where storage is ${what} the page goes on and says so`, page(async ({ open }) => {
    const first = await open("", { started: false });
    const tab = await first.context().newPage();
    await tab.addInitScript(prepare);
    await tab.goto(`${first.url()}lessons/lease-expiration.html#event=200`);
    await running(tab);
    await add(tab, "at 5s crash client-b");
    await tab.getByRole("alert").filter({ hasText: words }).waitFor();
    for (const [width, height] of [[390, 844], [1280, 800]]) {
      await tab.setViewportSize({ width, height });
      await tab.locator(".files").scrollIntoViewIfNeeded();
      // The warning stays visible, even after an edit far down the page.
      await tab.waitForFunction(() => [...document.querySelectorAll("#keeping button")].every((button) => {
        const { x, y, width: wide, height: high } = button.getBoundingClientRect();
        return button.contains(document.elementFromPoint(x + wide / 2, y + high / 2));
      }));
      await shot(tab, `storage-${what}-${width}`);
    }
    assert.equal((await rows(tab)).length, 2);
    await undo(tab).click();
    assert.deepEqual(await editsOf(tab), ["pause client-a before write#1 for 12s"]);
    // The page stayed open, so the work survives a visit to the lesson's text.
    await tab.evaluate(() => { location.hash = "#read"; });
    await tab.locator("#read h1").waitFor();
    await tab.evaluate((to) => { location.hash = to; }, `${LESSON}?event=200`);
    await tab.locator(".branch-name", { hasText: "Client B crashes" }).waitFor({ state: "attached" });
    await showTools(tab);
    assert.equal((await rows(tab)).length, 2);
    if (what === "full") {
      const file = await readFile(new URL("../released/kept/lockscope-branches.json", import.meta.url), "utf8");
      assert.match(await choose(tab, "kept.json", file), /^Loaded: .*it lasts only until you leave this lesson\.$/);
    }
    if (what === "foreign") {
      assert.match(await tab.evaluate(() => localStorage["lockscope.kept"]), /"lockscope":9/, "it is left as it is");
      await tab.getByRole("button", { name: "Discard it and start over" }).click();
      await keeps(tab, "\"lockscope\":2", "crash client-b");
      assert.equal(await tab.locator("#keeping").count(), 0);
    }
  }));
}

for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
  test(`a defence on and off is one press: both pictures, the first difference in both (${viewport.width} px)`, page(async ({ open }) => {
    const tab = await open(`${LESSON}?event=200`, { viewport, hasTouch: viewport.width < 500 });
    const press = (target) => (viewport.width < 500 ? target.tap() : target.click());
    await showTools(tab);
    await press(tab.getByRole("button", { name: "Compare with the fixed run: The resource checks the token" }));
    const dialog = tab.getByRole("dialog", { name: "The resource checks the token" });
    await dialog.waitFor();
    assert.match(await dialog.locator("#parting").textContent(), /^Both runs are the same until 13\.25 s\. Then with the fix: The resource rejects .* Without the fix: The resource accepts /);
    const sides = dialog.locator(".edge-side");
    assert.match(await sides.nth(0).getByRole("heading").textContent(), /With the fix: Safe: /);
    assert.match(await sides.nth(1).getByRole("heading").textContent(), /Without the fix: Lost update: /);
    const boxes = await Promise.all([0, 1].map((i) => sides.nth(i).locator("svg.still").evaluate((svg) => svg.getBoundingClientRect().toJSON())));
    assert.equal(Math.round(boxes[0].height), Math.round(boxes[1].height), "one scale");
    if (viewport.width < 500) assert.ok(boxes[1].top > boxes[0].bottom, "stacked");
    else assert.ok(Math.abs(boxes[1].top - boxes[0].top) < 2 && boxes[1].left > boxes[0].right - 1, "side by side");
    for (const i of [0, 1]) assert.ok(await sides.nth(i).locator("svg text", { hasText: "13.25 s" }).count() > 0, "the moment is marked");
    assert.match(await dialog.locator(".figures").textContent(), /stale writes that were accepted01/);
    await accessible(tab);
    await shot(tab, `compare-${viewport.width}`);
    await press(sides.nth(0).getByRole("button", { name: "Watch this run: With the fix" }));
    await dialog.waitFor({ state: "detached" });
    assert.ok((await editsOf(tab)).includes("set resource.check token"));
  }));
}

test("two branches are compared with keys alone", page(async ({ open }) => {
  const tab = await open(`${LESSON}?event=200`);
  await add(tab, "at 5s crash client-b");
  const row = tab.locator(".branches > ul > li").first();
  await row.getByRole("button", { name: /^Compare/ }).focus();
  await tab.keyboard.press("Enter");
  const dialog = tab.getByRole("dialog", { name: "Two runs compared" });
  await dialog.waitFor();
  assert.match(await dialog.locator("#parting").textContent(), /Then in run 1, at 5\.00 s: Client B crashes/);
  await tab.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
}));

// ---- Links ---------------------------------------------------------------------------------------------------------

const MADE = "?v=1.1.AAAA.BBBB&event=20&e=KwLMJBDM.AFQwgyDG";

for (const [what, fragment, words] of [
  ["of an older version", `${LESSON}?v=0.3&state=abc`, /version 0, but this page supports version 1.*state=abc/s],
  ["of a newer version", `${LESSON}${MADE.replace("v=1.", "v=7.")}`, /newer Lockscope/],
  ["that was cut off", `${LESSON}${MADE.slice(0, -3)}`, /changed or cut off.*The page skipped (the invalid )?edit /s],
  ["with an edit that means nothing", `${LESSON}?edits=at+3s+crush+client-b`, /The page skipped the invalid edit “at 3s crush client-b” \(character 7/],
  ["to a lesson that does not exist", "#/lesson/no-such-lesson?v=1.1.AAAA.BBBB", /There is no lesson “no-such-lesson” here/],
  ["to no page at all", "#v0;scenario=lease;pause=12", /There is no page “v0;scenario=lease;pause=12”/],
]) {
  test(`a link ${what} is answered in words`, page(async ({ open, t, trouble }) => {
    const tab = await open("", { started: false });
    await tab.goto("about:blank");
    const from = Date.now();
    const base = trouble.requests[0].replace(/[#?].*$/, "");
    await tab.goto(base + fragment, { waitUntil: "commit" });
    await tab.getByRole("alert").filter({ hasText: words }).waitFor();
    t.diagnostic(`answered after ${Date.now() - from} ms`);
    const lesson = fragment.startsWith(LESSON);
    assert.equal(await tab.locator(".stage").count(), lesson ? 1 : 0);
    if (lesson) {
      await running(tab);
      await accessible(tab);
      await shot(tab, `link-${what.replaceAll(" ", "-")}`);
      await tab.getByRole("button", { name: "Close", exact: true }).click();
      await tab.locator(".about-link").waitFor({ state: "detached" });
    } else {
      await tab.getByRole("link", { name: /Break it in sixty seconds/ }).first().waitFor();
    }
    // The server was asked for a lesson that is not there.
    trouble.errors.length = 0;
  }));
}

test("the address carries twenty edits in three hundred characters and brings the same run", page(async ({ open }) => {
  const tab = await open(`${LESSON}?event=200`);
  for (let n = 1; n < 20; n += 1) await add(tab, `at ${5100 + 37 * n}ms send resource ${n}`);
  assert.match(await address(tab), /#.*&e=/);
  // The list shows the latest branches. A button reveals the older ones.
  const latest = await rows(tab);
  assert.equal(latest.length, 6);
  await tab.getByRole("button", { name: "Show 14 older" }).click();
  assert.equal((await rows(tab)).length, 15, "with the one on screen");
  await tab.getByRole("button", { name: "Show the latest" }).click();
  assert.deepEqual(await rows(tab), latest);
  const fragment = new URL(await address(tab)).hash;
  assert.ok(fragment.length <= 300, `${fragment.length}: ${fragment}`);
  const other = await open(below(await address(tab)));
  assert.deepEqual([await hash(other), await step(other), await editsOf(other)], [await hash(tab), await step(tab), await editsOf(tab)]);
  assert.equal(await other.locator(".about-link").count(), 0);
}));

// ---- A hidden tab --------------------------------------------------------------------------------------------------

test("a tab that was hidden for a minute while playing goes on where it stopped", page(async ({ open }) => {
  const tab = await open(LESSON);
  const run = await hash(tab);
  await showTools(tab);
  // A hidden tab draws no frames, and its clock goes on: the next frame comes a minute later.
  await tab.evaluate(() => {
    const real = globalThis.requestAnimationFrame.bind(globalThis);
    const state = { hidden: false, ahead: 0, waiting: [] };
    globalThis.shownMicros = () => 1e6 * parseFloat(document.querySelector(".timeline-head").textContent);
    globalThis.hide = () => new Promise((lastFrame) => {
      state.hidden = true;
      real(lastFrame);
    });
    globalThis.comeBack = () => {
      state.hidden = false;
      state.ahead += 60_000;
      state.waiting.splice(0).forEach((call) => real((now) => call(now + state.ahead)));
    };
    globalThis.requestAnimationFrame = (call) => {
      if (!state.hidden) return real((now) => call(now + state.ahead));
      state.waiting.push(call);
      return 0;
    };
  });
  const at = () => tab.evaluate(() => globalThis.shownMicros());
  await playButton(tab).click();
  await tab.waitForFunction(() => globalThis.shownMicros() > 100_000);
  await tab.evaluate(() => globalThis.hide());
  await painted(tab);
  const before = [await at(), await step(tab)];
  await atRest(tab);
  assert.equal(await framesRequested(tab), 0);
  assert.deepEqual([await at(), await step(tab)], before, "nothing moves while it is hidden");
  const next = await tab.evaluate(async (hiddenAt) => {
    globalThis.comeBack();
    for (let frame = 0; frame < 100 && globalThis.shownMicros() === hiddenAt; frame += 1) await new Promise(requestAnimationFrame);
    return globalThis.shownMicros();
  }, before[0]);
  assert.ok(next > before[0], "it goes on");
  assert.ok(next - before[0] < 3_000_000, `it does not jump: ${before[0]} to ${next}`);
  assert.equal(await hash(tab), run);
  await tab.keyboard.press("Space");
}));
