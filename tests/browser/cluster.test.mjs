// The learner's hand on the cluster: by pointer, by touch and by keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, button, hash, verdict } from "./lesson_page.mjs";
import { below, page, shot } from "./lib.mjs";
import { atRest, framesRequested } from "./rest.mjs";
import { main, openToday, reaches, words } from "./story.mjs";
import { editsOf } from "./workbench.mjs";

const cluster = (tab) => tab.getByRole("group", { name: /^Cluster/ });
const hand = (tab, name) => cluster(tab).getByRole("button", { name, exact: true });
const told = (tab, title) => words(tab).getByRole("heading", { name: title }).waitFor();
/** The words change as an event passes, but a screen reader hears of it only when time stops. */
const hears = (tab, text) => tab.locator("#said", { hasText: text }).waitFor({ state: "attached" });
const stands = (tab) => tab.locator("#lesson:not([data-playing])").waitFor();
const focused = (tab) => tab.evaluate(() => document.activeElement.ariaLabel);

/** Opens a part, and lets time pass four times as fast. */
async function openFast(open, address, options) {
  const tab = await openToday(open, `#/lesson/${address}`, { explores: true, ...options });
  await cluster(tab).waitFor();
  for (const key of [".", "."]) await tab.keyboard.press(key);
  return tab;
}

for (const [address, options, press] of [["zookeeper-recipe?part=queue", {}, "click"], ["redlock", PHONE, "tap"]]) {
  test(`${address}: three presses lose a deposit and get the stale write rejected`, page(async ({ open }) => {
    const tab = await openFast(open, address, options);
    await hand(tab, "Pause A")[press]();
    await cluster(tab).getByText(/^paused \d/).waitFor();
    await main(tab).getByText("Wake A").waitFor();
    await accessible(tab);
    await hand(tab, "Wake A")[press]();
    await told(tab, /is gone$/);
    await stands(tab);
    assert.match(await cluster(tab).innerText(), /\$110\s+should be \$130/);
    await shot(tab, `cluster-harm-${press}`);

    const link = await tab.waitForFunction(() => /event=.*e=|e=.*event=/.test(location.hash) && location.href);
    const again = await openToday(open, below(await link.jsonValue()), options);
    assert.equal(await hash(again), await hash(tab));
    await tab.bringToFront();

    await tab.getByRole("switch", { name: "Reject stale writes" })[press]();
    await told(tab, "A’s stale write is rejected");
    assert.match(await verdict(tab).innerText(), /Stale write rejected/);
    assert.equal(await tab.locator(".workbench").isVisible(), false);
    await button(tab, "Back to the story")[press]();
    await hand(tab, "Pause A").waitFor();
    assert.doesNotMatch(await words(tab).innerText(), /rejected/);
  }));
}

test("the cluster is one Tab stop, and keys alone pause and wake", page(async ({ open }) => {
  const tab = await openFast(open, "redlock", { reducedMotion: "reduce" });
  await tab.locator(".picture-row").getByRole("button").last().focus();
  await tab.keyboard.press("Tab");
  assert.match(await focused(tab), / A$/);
  const step = await tab.locator(".stage").getAttribute("data-step");
  for (const [key, name] of [["Home", /Redis 1$/], ["End", /of Storage$/], ["ArrowUp", /^(Hold back|Pause B)/]]) {
    await tab.keyboard.press(key);
    assert.match(await focused(tab), name);
  }
  assert.equal(await tab.locator(".stage").getAttribute("data-step"), step, "the arrows do not step the run");
  await tab.keyboard.press("Tab");
  assert.equal(await cluster(tab).locator(":focus").count(), 0);

  await hand(tab, "Pause A").press("Enter");
  await hand(tab, "Wake A").waitFor();
  await main(tab).getByText("Wake A").waitFor();
  await hears(tab, /B wrote \$120\..*Time waits for you: Wake A\./);
  assert.match(await cluster(tab).ariaSnapshot(), /I have the lock.*but that is no longer true/s);
  assert.equal(await focused(tab), "Wake A");
  await tab.keyboard.press("Space");
  await told(tab, "B’s $20 is gone");
  await hears(tab, /^B’s \$20 is gone\. A wrote \$100\s\+\s\$10 over B’s \$120/);
}));

test("servers, wires and messages react to a press, and Undo takes it back", page(async ({ open }) => {
  const tab = await openFast(open, "zookeeper-recipe?edition=2&part=lowest");
  const before = await hash(tab);
  await hand(tab, "Faults of ZooKeeper").click();
  await tab.getByRole("menuitem", { name: "Crash ZooKeeper 2" }).click();
  await cluster(tab).locator(".member", { hasText: /Server 2\s*down/ }).waitFor();
  assert.match(await words(tab).innerText(), /2 of 3 servers are up/);

  await button(tab, "Partition").click();
  const { x, y, width, height } = await tab.locator(".band").last().locator(".reach").nth(1).boundingBox();
  await tab.mouse.click(x + width / 2, y + height / 2);
  await hand(tab, "Heal the link between B and Storage").waitFor();
  assert.equal(await tab.locator("#lesson[data-playing]").count(), 0, "faults do not start time");

  await cluster(tab).getByRole("button", { name: "Hold back the message “read” from A to Storage" }).click();
  await cluster(tab).getByRole("button", { name: /^Lose the message “read”/ }).click();
  await words(tab).getByText("A’s read to the storage was lost").first().waitFor();
  for (let undone = 0; undone < 4; undone += 1) await tab.keyboard.press("Control+z");
  await reaches(tab, "lowest");
  assert.equal(await hash(tab), before);
}));

test("stopping keeps the moment, and a cluster that stands draws no frames", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock", { explores: true });
  await hand(tab, "Pause A").click();
  await cluster(tab).getByText(/^paused [2-8]\./).waitFor();
  await tab.locator("#play.is-playing").click();
  await stands(tab);
  const shown = await cluster(tab).innerText();
  await atRest(tab);
  assert.deepEqual([await framesRequested(tab), await cluster(tab).innerText()], [0, shown]);
  assert.match(shown, /paused [2-9]\./);
}));

test("the sequence diagram stands beside the cluster, marks the same node, and is one press away", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/break-it?part=lost");
  await tab.locator(".has-both .diagram-pane .picture").waitFor();
  await tab.locator(".cluster [data-node='1']").hover();
  await tab.locator(".lane-mark.is-marked[data-node='1']").waitFor();
  await tab.locator(".head-button[data-node='0']").hover();
  await tab.locator(".cluster .is-marked[data-node='0']").waitFor();
  await accessible(tab);
  await button(tab, "Sequence diagram").click();
  await tab.waitForFunction(() => location.hash.includes("view=diagram"));
  assert.equal(await cluster(tab).count(), 0);
  await tab.reload();
  await button(tab, "Cluster").click();
  await cluster(tab).waitFor();
}));

test("two presses lose the very arrow that the learner points at", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/break-it?edition=2&part=b-deposits&view=diagram");
  const arrow = await tab.locator("#stage [data-event]", { hasText: /\$100\s\+\s\$20/ }).first().locator("text").first().boundingBox();
  await tab.mouse.click(arrow.x + arrow.width / 2, arrow.y + arrow.height / 2);
  await button(tab, "Lose the request").click();
  await words(tab).getByText("B’s write to the storage was lost").first().waitFor();
}));

test("a press on a fold shows its calls, and leaves the time alone", page(async ({ open }) => {
  const edit = encodeURIComponent("at 500ms pause client-a for 12s");
  const tab = await openToday(open, `#/lesson/redlock?run=base&edits=${edit}&time=9s&view=diagram`);
  const calls = () => tab.locator(".picture text", { hasText: "NX PX" }).count();
  await tab.locator(".picture text", { hasText: "attempts" }).last().waitFor();
  await accessible(tab);
  const [before, moment] = [await calls(), await tab.locator(".stage").getAttribute("data-event")];
  await tab.getByRole("button", { name: /^B: \d+ attempts gives refused/ }).last().click();
  assert.ok(await calls() > before);
  assert.equal(await tab.locator(".stage").getAttribute("data-event"), moment);
}));

test("a tap holds a reply back, and does nothing to the server beside it", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/without-a-lock", PHONE);
  const reply = cluster(tab).getByRole("button", { name: /^Hold back the message/ });
  const { width, height } = await reply.boundingBox();
  await reply.tap({ position: { x: width / 2, y: height - 3 } });
  await cluster(tab).getByRole("button", { name: /^Lose the message/ }).tap();
  assert.match((await editsOf(tab)).join("; "), /^drop postgres>client-a#\d+$/);
}));
