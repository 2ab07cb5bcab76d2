// The sandbox: an incident is built by hand or from five answers, then saved, shared and exported.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { KEYS, PHONE, dialog, sideways, verdict } from "./lesson_page.mjs";
import { below, page, running } from "./lib.mjs";
import { address, atRest } from "./rest.mjs";
import { openToday } from "./story.mjs";

const button = (within, name) => within.getByRole("button", { name, exact: true });
const client = (tab, letter) => tab.getByRole("group", { name: `Client ${letter}` });
const program = (tab, whose = "all clients") => tab.getByRole("textbox", { name: `Program of ${whose}` });
const hash = (tab) => tab.locator(".stage").getAttribute("data-run-hash");

async function type(field, text) {
  await field.fill(text);
  await field.press("Enter");
}

test("an incident is built by hand, saved, shared and exported", page(async ({ open }) => {
  const tab = await openToday(open, "");
  await tab.getByRole("navigation").getByRole("link", { name: "Challenges" }).click();
  await tab.getByRole("link", { name: /^Sandbox/ }).click();
  await tab.getByRole("combobox", { name: "Lock service" }).selectOption("Redis");
  await button(tab, "Make a deposit").click();
  assert.match(await verdict(tab).innerText(), /^Safe/);
  await program(tab).fill((await program(tab).inputValue()).replace("1s", "12s"));
  await program(tab).press("Control+Enter");
  assert.match(await verdict(tab).innerText(), /^Lost update/);

  await program(tab).press(KEYS.textStart);
  await button(tab, "keep renewing").click();
  await button(tab, "Run").first().click();
  assert.match(await verdict(tab).innerText(), /^Safe/);
  await button(tab, "Add a fault").click();
  await dialog(tab).getByRole("button", { name: /^Pause Client A just before its write/ }).click();
  assert.match(await verdict(tab).innerText(), /^Lost update/);
  assert.match(await tab.locator("#words .has-fault").innerText(), /^write balance.*pause A/s);
  await accessible(tab);

  await tab.getByText("Save this run").click();
  await type(tab.getByRole("textbox", { name: "Name of this run" }), "Tuesday’s <outage>");
  const [built, download] = [await hash(tab), tab.waitForEvent("download")];
  await button(tab, "Download as a lesson file").click();
  assert.equal((await lockscope(["run", await (await download).path()])).hash, built);

  await tab.waitForURL(/&e=/);
  assert.equal(await hash(await openToday(open, below(await address(tab)))), built);
  await tab.goto(new URL("sandbox.html", tab.url()).href);
  await running(tab);
  await tab.getByText("Save this run").click();
  await button(tab, "Tuesday’s <outage>").click();
  assert.equal(await hash(tab), built);
}));

test("five answers on a phone give the incident, and a switch stops the stale write", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html", PHONE);
  await button(tab, "Rebuild my incident").tap();
  await dialog(tab).getByLabel(/^1\./).selectOption("ZooKeeper");
  await dialog(tab).getByLabel(/^3\./).fill("20");
  await accessible(tab);
  await button(tab, "Show the run").tap();
  assert.match(await verdict(tab).innerText(), /^Lost update/);
  await tab.getByText("Client A is paused for 30 s before its write.").first().waitFor();
  await tab.getByRole("switch", { name: "Reject stale writes" }).tap();
  // A does not try again, so its rejected deposit is never made.
  await tab.getByRole("slider").press("End");
  assert.match(await verdict(tab).innerText(), /^Missed work/);
  await verdict(tab).getByRole("button").first().tap();
  await tab.getByRole("list", { name: "Executed lines" }).getByText(/→ rejected/).waitFor();
  assert.ok((await sideways(tab)) <= 0);
}));

test("clients share rows or a queue, and one gets a program of its own", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  const service = tab.getByRole("combobox", { name: "Lock service" });
  await service.selectOption("PostgreSQL tables");
  await button(tab, "Take jobs from a table").click();
  await tab.getByRole("heading", { name: "Data at the start" }).click();
  const [twoJobs, data] = [await hash(tab), tab.getByRole("textbox", { name: "Data at the start" })];
  await data.fill(`${await data.inputValue()}\nrow jobs value = 5`);
  await data.press("Control+Enter");
  assert.notEqual(await hash(tab), twoJobs);
  await button(tab, "Retry with a key").click();

  await service.selectOption("Kafka queue");
  await tab.locator("summary", { hasText: "Clients" }).click();
  await button(tab, "Add a client").click();
  await client(tab, "B").getByRole("switch", { name: "Own program" }).click();
  await program(tab, "B").fill("produce 7");
  await button(tab, "Run").nth(1).click();
  assert.match(await verdict(tab).innerText(), /^Safe/);
  assert.match(await program(tab, "A, C").inputValue(), /poll/);
  await tab.waitForURL(/produce\+7/);
}));

test("the last answer counts although the page has not drawn it yet", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await button(tab, "Rebuild my incident").click();
  // On a slow device, one tap leaves the field and submits the form with no render in between.
  await dialog(tab).getByLabel(/^3\./).evaluate((field) => {
    field.value = "20";
    field.dispatchEvent(new Event("change", { bubbles: true }));
    field.form.requestSubmit();
  });
  await tab.getByText("Client A is paused for 30 s before its write.").first().waitFor();
}));

test("a typed answer stays when a phone's keyboard shrinks the page", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html", PHONE);
  await button(tab, "Rebuild my incident").tap();
  const ttl = dialog(tab).getByLabel(/^3\./);
  await ttl.fill("20");
  await tab.setViewportSize({ width: 390, height: 500 });
  await atRest(tab);
  assert.equal(await ttl.inputValue(), "20");
}));

test("the sandbox opens on an example that runs, and a draft outlasts a later visit", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  assert.match(await program(tab).inputValue(), /^acquire/);
  await tab.locator(".cluster").getByText("Has the lock").waitFor();
  await program(tab).fill("sleep 7s");
  await tab.goto(new URL("sandbox.html?again", tab.url()).href);
  assert.equal(await program(tab).inputValue(), "sleep 7s");
}));

test("a link from Share has the program that was typed and not yet run", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await program(tab).fill("sleep 7s");
  await button(tab, "Share").click();
  await dialog(tab).waitFor();
  const other = await openToday(open, below(await address(tab)));
  assert.equal(await program(other).inputValue(), "sleep 7s");
}));

test("a run keeps a name that was typed and not confirmed", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await tab.getByText("Save this run").click();
  await tab.getByRole("textbox", { name: "Name of this run" }).fill("Monday");
  await program(tab).click();
  await button(tab, "Monday").waitFor();
}));

test("a second incident keeps the answers, the third client and the changed program", page(async ({ open }) => {
  const tab = await openToday(open, "lessons/sandbox.html");
  await button(tab, "Rebuild my incident").click();
  await dialog(tab).getByLabel(/^3\./).fill("20");
  await button(tab, "Show the run").click();
  await tab.locator("summary", { hasText: "Clients" }).click();
  await button(tab, "Add a client").click();
  const changed = `${(await program(tab).inputValue()).trim()}\nsleep 7s`;
  await program(tab).fill(changed);
  await program(tab).press("Control+Enter");

  await button(tab, "Rebuild my incident").click();
  assert.equal(await dialog(tab).getByLabel(/^3\./).inputValue(), "20");
  await dialog(tab).getByLabel(/^3\./).fill("40");
  await button(tab, "Show the run").click();
  await tab.getByText("Client A is paused for 60 s before its write.").first().waitFor();
  assert.equal(await program(tab).inputValue(), changed);
  assert.equal(await client(tab, "C").count(), 1);
}));
