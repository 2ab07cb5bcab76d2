// Sweeps in the page: a lesson's chart with its pin, and the workbench's own sweep.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { PHONE, button, dialog, sideways } from "./lesson_page.mjs";
import { DIST, page, serveDist, shot } from "./lib.mjs";
import { ignorePending } from "./rest.mjs";
import { main, openToday, reaches } from "./story.mjs";

const measured = (tab) => tab.locator(".sweep[data-measured]").waitFor();
const said = (tab) => tab.locator(".sweep-words").innerText().then((text) => text.replace(/\s+/g, " "));

async function saved(tab) {
  const [download] = await Promise.all([tab.waitForEvent("download"), button(tab, "Save JSON").click()]);
  return JSON.parse(await readFile(await download.path(), "utf8"));
}

test("a TTL is chosen by keyboard, tried against heavier pauses, and its worst run opens", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/choose-a-ttl", { reducedMotion: "reduce" });
  for (const part of ["too-short", "curves"]) {
    await main(tab).click();
    await reaches(tab, part);
  }
  await measured(tab);
  assert.match(await said(tab), /^TTL 5 s is over the limit for runs with a false expiry\./);
  const slider = tab.getByRole("slider", { name: /^TTL/ });
  for (let presses = 0; presses < 7; presses += 1) await slider.press("ArrowRight");
  assert.match(await said(tab), /^TTL 12 s meets both limits\. .* recovery after a crash takes 11\.\d s\. Shorter: at 6 s.* Longer: at 24 s/);
  assert.deepEqual(await saved(tab), await lockscope(["sweep", "choose-a-ttl"]));
  await accessible(tab);
  await shot(tab, "sweep-ttl");
  await tab.getByRole("combobox", { name: "Pauses" }).selectOption({ index: 2 });
  await tab.getByText("No TTL here meets both limits").waitFor();
  await button(tab, "Show one of the worst runs").click();
  await tab.locator("#verdict", { hasText: "Lost update" }).waitFor();
  await main(tab).click();
  await reaches(tab, "curves");
  assert.match(await said(tab), /^TTL 12 s is over the limit/);
}));

test("a phone compares five designs at a number of clients", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/contention?part=waits", { ...PHONE, colorScheme: "dark" });
  await measured(tab);
  await tab.getByRole("slider", { name: /^Clients/ }).fill("3");
  assert.match(await said(tab), /Polling [\d.]+ [\d.]+ s 1,330 .* Queue [\d.]+ [\d.]+ s 0 /);
  assert.ok((await sideways(tab)) <= 0);
  await accessible(tab);
}));

test("the workbench sweeps the run on screen, stops, goes on, and explains what goes wrong", page(async ({ open, trouble, t }) => {
  let gate = "closed";
  const intercept = async (request, response) => /sweeper-.*\.wasm/.test(request.url) && (await gate) === "closed" && response.writeHead(404).end();
  const server = await serveDist({ site: DIST, intercept });
  t.after(server.close);
  const tab = await open("#/lesson/break-it?edition=2&run=paused&workbench=1", { url: server.url });
  await button(tab, "Chart many runs").click();
  await dialog(tab).getByText("More options").click();
  const run = async (...range) => {
    for (const [index, label] of ["From", "To", "Step"].entries()) await dialog(tab).getByLabel(label, { exact: true }).fill(range[index] ?? "");
    await dialog(tab).getByLabel("Runs per value").fill("50");
    await button(tab, "Draw").click();
  };
  await dialog(tab).getByRole("alert").filter({ hasText: "failed to load" }).waitFor();
  await run("20s", "1s");
  await dialog(tab).getByRole("alert").filter({ hasText: "increasing values" }).waitFor();
  await run("5 ", " 20s", "5");
  await dialog(tab).getByRole("alert").filter({ hasText: "failed to load" }).waitFor();
  trouble.errors.length = 0;
  let release;
  ignorePending(tab, "worker");
  gate = new Promise((resolve) => { release = resolve; });
  await button(dialog(tab), "Go on").click();
  await button(dialog(tab), "Stop").click();
  release();
  await button(dialog(tab), "Go on").click();
  await measured(tab);
  await accessible(tab, { within: "dialog" });
  await shot(tab, "sweep-workbench");
  const { plan, rows } = await saved(tab);
  const options = ["--vary", plan.vary, "--runs", "50", "--measure", "harm", "--edit", plan.lines[0].edits[0]];
  assert.match(plan.lines[0].edits[0], /for exponential\(12s\)$/);
  assert.deepEqual(rows.map((row) => row.mean), (await lockscope(["sweep", "break-it", ...options])).rows.map((row) => row.mean));
  trouble.errors.length = 0;
}));
