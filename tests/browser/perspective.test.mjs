// Inspecting a run by keyboard and by touch: causes, selection, one node's perspective and the cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { eventually } from "./engines/poll.mjs";
import { PHONE, button, heard, sideways } from "./lesson_page.mjs";
import { below, focusIs, page, shot } from "./lib.mjs";
import { address } from "./rest.mjs";
import { openTools, showEveryMessage } from "./workbench.mjs";

const RACE = "#/lesson/lease-expiration?run=fixed&event=200";

const inspect = (open, address, options) => openTools(open, address, "Inspect", options);
const hears = (tab, words) =>
  tab.waitForFunction((text) => document.querySelector("#said").textContent.includes(text), words);

test("by keys alone: why a write was rejected, each step of the answer, and back", page(async ({ open }) => {
  const tab = await inspect(open, RACE);
  await tab.locator("#stage").focus();
  // Back to the rejection, then why.
  for (let step = 0; step < 12 && !(await heard(tab)).includes("rejects"); step++) {
    await tab.keyboard.press("Shift+ArrowLeft");
  }
  await tab.keyboard.press("w");
  const steps = tab.locator("#why ol button");
  await steps.first().waitFor();
  await hears(tab, "explains the causes");
  const told = await steps.allInnerTexts();
  assert.ok(told.length >= 5 && told.length <= 12, told.join("\n"));
  for (const part of ["asks for the lock", "paused", "expires", "token 42", "token 41"]) {
    assert.ok(told.some((line) => line.includes(part)), `${part} in ${told.join("\n")}`);
  }
  await tab.locator("#why").getByText("The request needed token 42 or higher").waitFor();
  const lit = await tab.locator(".picture [data-event].lit").count();
  assert.ok(lit > 5, `${lit} marks are lit`);
  assert.ok((await tab.locator(".picture.dims").count()) === 1);
  await accessible(tab);
  await shot(tab, "why");
  // Each step is a button that selects its event everywhere.
  await steps.nth(1).focus();
  await tab.keyboard.press("Enter");
  await hears(tab, "Selected:");
  assert.equal(await steps.nth(1).getAttribute("aria-current"), "true");
  // Escape clears the selection without losing the focus.
  await tab.keyboard.press("Escape");
  await tab.locator("#why").waitFor({ state: "detached" });
  assert.equal(await tab.locator(".picture .lit").count(), 0);
  assert.notEqual(await tab.evaluate(() => document.activeElement.tagName), "BODY");
}));

test("by touch alone: a tap on the picture selects it everywhere, and asks why", page(async ({ open }) => {
  const tab = await inspect(open, "#/lesson/lease-expiration?event=45", PHONE);
  await showEveryMessage(tab);
  const box = await tab.locator(".picture text", { hasText: /expires/ }).first().boundingBox();
  await tab.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
  const chosen = tab.locator(".chosen");
  await chosen.getByText("expires").waitFor();
  assert.ok((await tab.locator(".picture .lit").count()) > 0);
  await chosen.getByRole("button", { name: "Why?" }).tap();
  await tab.locator("#why ol button").first().waitFor();
  assert.ok((await sideways(tab)) <= 0);
  await accessible(tab);
  await shot(tab, "why-phone");
  await chosen.getByRole("button", { name: "Clear" }).tap();
  await chosen.waitFor({ state: "detached" });
}));

test("what a waiting client waits for is one sentence, with the way to what decides it", page(async ({ open }) => {
  const tab = await inspect(open, "#/lesson/lease-expiration?event=29");
  await tab.locator(".segments.small").getByRole("button", { name: "Client B" }).click();
  await button(tab, "Why not?").click();
  await tab.locator("#why").getByText(/or the lease expires at/).waitFor();
  await button(tab, "The deciding factors in this run").click();
  await tab.locator(".chosen").getByText("retries its request for the lock").waitFor();
}));

test("a line of a program and a name of the inspector select what they stand for", page(async ({ open }) => {
  const tab = await inspect(open, "#/lesson/lease-expiration?event=200");
  await tab.locator(".program").getByRole("button", { name: /^read/ }).click();
  await tab.locator(".chosen").getByText("sends a request to read").waitFor();
  assert.equal(await tab.locator(".program li.lit").count(), 1);
  await tab.locator(".knows").getByRole("button", { name: "Resource" }).click();
  await hears(tab, "Resource");
  assert.equal(await tab.locator(".lane.selected").getAttribute("aria-label").then((l) => l.startsWith("Resource")), true);
}));

test("through the eyes of A there is nothing of B, of pauses and of verdicts; Escape shows all again", page(async ({ open }) => {
  const tab = await inspect(open, "#/lesson/lease-expiration?event=200");
  await tab.locator("#stage").focus();
  await tab.keyboard.press("s");
  await hears(tab, "You see only what Client A sees");
  const page = await tab.locator("#lesson").innerText();
  for (const word of ["Lost update", "paused", "Client B's", "still thinks", "stale write"]) {
    assert.ok(!page.includes(word), `${word} is in ${page}`);
  }
  assert.equal(await tab.locator(".knows tbody").count(), 1);
  await tab.locator("#log").getByText("Client A sends a write (balance = 90) with token 41.").waitFor();
  await accessible(tab);
  await shot(tab, "eyes");
  // A step goes to the next event that A sees. The announcement uses A's clock.
  await tab.keyboard.press("Home");
  await tab.keyboard.press("ArrowRight");
  await tab.keyboard.press("ArrowRight");
  await eventually(async () => assert.match(await heard(tab), /^\d+\.\d+ s\. /));
  // The address holds the perspective, so a reload or a link restores it.
  await tab.waitForFunction(() => location.hash.includes("view=as-client-a"));
  const same = await inspect(open, below(await address(tab)));
  await same.getByRole("img", { name: /^What Client A has seen/ }).waitFor();
  await tab.keyboard.press("Escape");
  await hears(tab, "You can see all nodes again");
  await tab.locator(".picture [data-event] text").first().waitFor();
  await focusIs(tab, "main");
}));

test("slow and dead are one picture to B", page(async ({ open }) => {
  const texts = [];
  for (const edit of ["pause+client-a+before+write%231+for+12s", "at+1200ms+crash+client-a"]) {
    const tab = await inspect(open, `#/lesson/lease-expiration?edits=${edit}&event=300`);
    await tab.locator("#stage").focus();
    await tab.keyboard.press("]");
    await tab.keyboard.press("s");
    await hears(tab, "You see only what Client B sees");
    const picture = tab.locator(".picture.eyes");
    texts.push([await picture.innerHTML().then((html) => html.replaceAll(/ data-event="\d+"/g, "")), await tab.locator("#log").innerText()]);
  }
  assert.deepEqual(texts[0], texts[1]);
}));

test("the cluster is one key away, also in the workbench, and an old link to the topology opens it", page(async ({ open }) => {
  const cluster = (tab) => tab.getByRole("group", { name: /^Cluster/ });
  const tab = await inspect(open, "#/lesson/lease-expiration?event=60");
  await tab.locator("#stage").focus();
  await tab.keyboard.press("v");
  await cluster(tab).waitFor();
  await tab.waitForFunction(() => location.hash.includes("view=topology"));
  await accessible(tab);
  const phone = await inspect(open, below(await address(tab)), PHONE);
  await cluster(phone).waitFor();
  assert.ok((await sideways(phone)) <= 0);
  await shot(phone, "cluster-in-workbench");
  await tab.keyboard.press("v");
  await tab.getByRole("img", { name: /^Sequence diagram/ }).waitFor();
}));

test("what a real server answered is one click away from the answer", page(async ({ open }) => {
  const tab = await inspect(open, "#/lesson/one-redis?event=30");
  await showEveryMessage(tab);
  const box = await tab.locator(".picture text", { hasText: "OK" }).first().boundingBox();
  await tab.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  const badge = tab.locator(".chosen .badge").first();
  await badge.waitFor();
  assert.match(await badge.innerText(), /^recorded/);
  assert.match(await tab.locator(".entries .lit .grounds").innerText(), /SET NX PX/);
  const window = tab.context().waitForEvent("page");
  await badge.focus();
  await tab.keyboard.press("Enter");
  const evidence = await window;
  await evidence.waitForLoadState();
  const step = evidence.locator("tr:target");
  assert.match(await step.innerText(), /SET lock A NX PX 5000[\s\S]*OK[\s\S]*the same/);
  await accessible(evidence);
  await evidence.getByRole("link", { name: "All recordings and rules" }).click();
  await evidence.getByRole("heading", { level: 1, name: "What real servers answered" }).waitFor();
  await accessible(evidence);
  await evidence.locator("section", { hasText: "Five nodes" }).locator("summary").click();
  await evidence.getByRole("link", { name: "Clock jump", exact: true }).first().click();
  await evidence.getByRole("heading", { level: 1, name: "Clock jump" }).waitFor();
}));
