// A lesson on a phone is calm: few controls, large words, and a picture that holds still.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { hiddenTexts } from "./frame_flaws.mjs";
import { CORE, PHONE, button, hash } from "./lesson_page.mjs";
import { ALL_CASES, hurried, page, running, sample, shot } from "./lib.mjs";
import { atRest } from "./rest.mjs";
import { flaws, overlappingLabels, smallLabels } from "./stage_flaws.mjs";
import { CASE_IDS, LESSON_IDS, eachSlide, openToday, reaches, storyAddress, words } from "./story.mjs";
import { showTools, tool, workbench } from "./workbench.mjs";

const SMALL_PHONE = { ...PHONE, viewport: { width: 390, height: 664 }, reducedMotion: "reduce" };

/** Runs in the page. Measures the stop on screen. */
function measureStop() {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((part) => part.checkVisibility({ visibilityProperty: true }));
  const box = (part) => part.getBoundingClientRect();
  const lines = (part) => Math.round(box(part).height / parseFloat(getComputedStyle(part).lineHeight));
  const controls = shown("a[href], button, input, select, summary, [role=slider]")
    .filter((control) => !control.closest(".stage, #words, .caption, .skip-link") && box(control).width > 1 && box(control).bottom > 0);
  const [storage] = shown(".cluster .is-store");
  const isWhole = (part, frame) => box(part).height > 8 && box(part).top >= box(frame).top - 1 && box(part).bottom <= box(frame).bottom + 1;
  return {
    controls: controls.map((control) => control.textContent),
    nodes: shown(".cluster .node-name").map((name) => name.textContent).join(),
    storageTop: storage && box(storage).top,
    hiddenWrites: storage ? [...storage.querySelectorAll(".writes > li")].slice(-2).filter((write) => !isWhole(write, storage)).length : 0,
    longCards: shown(".client-card > .node-state").filter((state) => lines(state) > 2).map((state) => state.innerText),
    hiddenAnswers: shown(".answer").filter((answer) => !isWhole(answer, answer.closest(".panel-body"))).length,
  };
}

/** Runs in the page. Returns the cluster's words that stand on two lines. */
function brokenWords() {
  const texts = document.createTreeWalker(document.querySelector(".cluster"), NodeFilter.SHOW_TEXT);
  const [broken, range] = [[], new Range()];
  while (texts.nextNode()) {
    if (texts.currentNode.parentElement.closest(".aloud")) continue;
    for (const { 0: word, index } of texts.currentNode.data.matchAll(/\p{L}+/gu)) {
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      if (range.getClientRects().length > 1) broken.push(word);
    }
  }
  return broken;
}

/** Walks a story, checks what holds at every stop of every story, and passes the other measures to `visit`. */
async function eachStop(tab, visit) {
  const storageTops = new Map();
  await eachSlide(tab, async (slide) => {
    if (slide === "story.end") return;
    const { controls, nodes, storageTop, ...rest } = await tab.evaluate(measureStop);
    assert.ok(controls.length <= 8, `${slide}: ${controls}`);
    assert.deepEqual(await tab.evaluate(smallLabels, { least: 16, within: "#words", except: "code, button" }), [], slide);
    if (storageTop) storageTops.set(nodes, [...storageTops.get(nodes) ?? [], storageTop]);
    await visit?.(slide, rest);
  });
  for (const [nodes, tops] of storageTops) assert.ok(Math.max(...tops) - Math.min(...tops) <= 8, `${nodes}: ${tops}`);
  return storageTops;
}

for (const id of sample(CORE, 2, 0)) {
  test(`${id}: every stop is calm`, page(async ({ open }) => {
    const tab = await openToday(open, storyAddress(id), SMALL_PHONE);
    const storageTops = await eachStop(tab, async (slide, measures) => {
      assert.deepEqual(measures, { hiddenWrites: 0, longCards: [], hiddenAnswers: 0 }, slide);
      for (const check of [flaws, overlappingLabels, hiddenTexts]) assert.deepEqual(await tab.evaluate(check), [], slide);
      await shot(tab, `calm-${id}-${slide}`);
    });
    assert.ok(storageTops.size > 0);
  }));
}

/** These have several values, several storages, or a harm with a long name. */
const FULL_STORAGES = ["what-a-fence-does-not-do", "seat-hold", "fail-over-forgets", "compensation-added-too-late", "slow-message-comes-back"];

for (const id of ALL_CASES ? [...LESSON_IDS, ...CASE_IDS].filter((other) => !CORE.includes(other)) : sample(FULL_STORAGES, 2, 1)) {
  test(`${id}: every stop has few controls, and the storage holds still`, page(async ({ open }) => {
    await eachStop(await openToday(open, storyAddress(id), SMALL_PHONE));
  }));
}

test("Explore brings back the other controls, and stays on until it is turned off", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/lease-expiration", SMALL_PHONE);
  const others = [button(tab, "Pause A"), tab.locator("#show-diagram"), tab.getByRole("slider"), tab.getByRole("switch", { name: "Workbench" })];
  const shown = () => Promise.all(others.map((control) => control.first().isVisible()));
  assert.deepEqual(await shown(), [false, false, false, false]);
  await accessible(tab);
  await button(tab, "Explore").tap();
  await tab.reload();
  await running(tab);
  assert.deepEqual(await shown(), [true, true, true, true]);
  await accessible(tab);
  await others[1].first().tap();
  await button(tab, "Explore").tap();
  assert.deepEqual(await shown(), [false, false, false, false]);
  await tab.locator(".cluster").waitFor();
}));

test("a press anywhere on a card offers to pause it", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock", SMALL_PHONE);
  const healthy = await hash(tab);
  await tab.locator(".client-card .belief").first().tap();
  await accessible(tab);
  await tab.getByRole("menuitem", { name: "Pause A" }).tap();
  assert.notEqual(await hash(tab), healthy);
}));

test("a goal marks its cards, and a press on one of them reaches it", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/zookeeper-recipe", SMALL_PHONE);
  assert.equal(await tab.locator(".is-target").count(), 0);
  await button(tab, /All parts$/).tap();
  await button(tab.locator("#contents"), /Now wake C too early/).tap();
  assert.equal(await tab.locator(".client-card.is-target").count(), 3);
  await tab.locator(".is-target .detail").nth(1).tap();
  await tab.getByRole("menuitem", { name: "Crash B", exact: true }).tap();
  await hurried(tab, () => words(tab).getByText("You did it.").waitFor());
}));

test("a wrong answer says Not quite, and stands beside the right one", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock?part=question.1", SMALL_PHONE);
  await tab.locator("button.answer").first().tap();
  await reaches(tab, "answer.1");
  assert.match(await words(tab).innerText(), /^Not quite.*your answer.*right answer/s);
}));

test("the first lesson's explanation of each answer fits without scrolling", page(async ({ open }) => {
  for (const answer of [0, 1, 2]) {
    const tab = await openToday(open, "#/lesson/lease-expiration?part=question.1", SMALL_PHONE);
    await tab.locator("button.answer").nth(answer).tap();
    await reaches(tab, "answer.1");
    assert.ok(await words(tab).evaluate((box) => box.scrollHeight <= box.clientHeight + 1), `answer ${answer + 1}`);
  }
}));

for (const explores of [false, true]) {
  test(`a link to the workbench leaves a phone's picture in sight, ${explores ? "with" : "without"} Explore`, page(async ({ open }) => {
    const tab = await openToday(open, "#/lesson/lease-expiration?workbench=1", { ...SMALL_PHONE, explores });
    assert.equal(await tab.locator(".with-workbench").count(), 0);
    assert.ok(await tab.locator(".is-store").isVisible());
    await showTools(tab);
    await tab.waitForURL(/workbench=1/);
    await tab.reload();
    await workbench(tab).waitFor();
  }));
}

test("five ZooKeeper clients fit a phone, also after a server has crashed", page(async ({ open }) => {
  const tab = await openToday(open, "#/play?edition=4&part=free&time=4s&run=zookeeper~1s~2s", SMALL_PHONE);
  await tab.locator('.cluster[data-cards="5"]').waitFor();
  await button(tab, /^Crash/).first().tap();
  await tab.getByRole("menuitem").first().tap();
  await tab.locator(".member.is-down").waitFor();
  await atRest(tab);
  assert.deepEqual(await tab.evaluate(brokenWords), []);
  for (const check of [flaws, overlappingLabels, hiddenTexts]) assert.deepEqual(await tab.evaluate(check), []);
  const [storage, stage] = await Promise.all([".is-store", ".stage"].map((part) => tab.locator(part).boundingBox()));
  assert.ok(storage.y + storage.height <= stage.y + stage.height);
}));

for (const [size, options] of Object.entries({ phone: SMALL_PHONE, laptop: { viewport: { width: 1366, height: 650 } } })) {
  test(`${size}: Compare opens with its sentence in sight, and ZooKeeper's labels stay apart`, page(async ({ open }) => {
    const tab = await openToday(open, "#/lesson/zookeeper-recipe?part=czxid", options);
    await showTools(tab);
    await tool(tab, /^Compare with/).click();
    await tab.locator(".edge-picture text").first().waitFor();
    await atRest(tab);
    const { y, height } = await tab.locator("#parting").boundingBox();
    assert.ok(y >= 0 && y + height <= options.viewport.height);
    assert.deepEqual(await tab.evaluate(overlappingLabels), []);
  }));
}
