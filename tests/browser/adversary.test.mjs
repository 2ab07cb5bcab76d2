// "Attack this run". The page finds what the command line finds, and each attack plays on the cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { lockscope } from "./cli.mjs";
import { DIST, page, serveDist, shot } from "./lib.mjs";
import { ignorePending } from "./rest.mjs";
import { openToday } from "./story.mjs";

const LESSON = "#/lesson/break-it?edition=2&run=paused&workbench=1";

const button = (tab, name) => tab.getByRole("button", { name });
const answer = (tab, words) => tab.getByRole("dialog").getByRole("status").filter({ hasText: words }).waitFor();
const finished = (tab) => button(tab, "Search again").waitFor();
const plain = (text) => text.replaceAll(/\s+/g, " ");

/** The command exits with 1 when it finds an attack. */
const inTerminal = () => lockscope(["search", "lessons/01-break-it.md", "--variant", "paused", "--goal", "any", "--faults", "all", "--max-faults", "2"])
  .catch((error) => JSON.parse(error.stdout));

test("the page finds the terminal's attacks, and plays one on the cluster", page(async ({ open }) => {
  const tab = await openToday(open, LESSON);
  await button(tab, "Attack this run").click();
  await finished(tab);
  const { attacks } = await inTerminal();
  assert.ok(attacks.length > 3);
  const shown = async () => (await tab.locator(".attacks p:visible").allInnerTexts()).map(plain);
  assert.ok((await shown()).every((text) => !text.includes("its read failed")));
  await tab.getByText("No lock prevents these").click();
  // The page puts harm before outages, and the terminal the program's own flaws first.
  const told = (await tab.locator(".attacks button:visible").evaluateAll((all) => all.map((watch) => watch.ariaLabel.replace("Watch: ", "")))).map(plain);
  assert.equal(told.length, attacks.length);
  for (const { says } of attacks) assert.ok(told.some((sentence) => plain(says).startsWith(sentence)), says);
  assert.equal(await tab.getByRole("dialog").getByText("Lost update: $10 is gone.").count(), 1, "a shared outcome is said once");
  const leases = tab.locator("section", { has: tab.getByRole("heading", { name: "These break every lease without fencing" }) }).last();
  assert.equal(await leases.getByRole("listitem").count(), attacks.filter(({ cause }) => cause === "every-lease").length);
  await accessible(tab);
  await shot(tab, "adversary");
  await button(leases, /^Watch: Client A is paused/).click();
  await tab.getByRole("dialog").waitFor({ state: "detached" });
  await button(tab, "Attack this run").waitFor();
  await tab.locator("#verdict .tone-harm").waitFor();
}));

test("an attack from a lesson's end is told as it plays, and leads back to the summary", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=story.end");
  await tab.getByText("More on this lesson").click();
  await button(tab, "Attack this run").click();
  await finished(tab);
  await tab.getByText("No lock prevents these").click();
  await tab.locator("dialog details li").getByRole("button").first().click();
  await tab.locator("#words h1.word-harm").waitFor();
  await button(tab, "Back to the story").click();
  await tab.locator("#words").getByText("What is a fencing token?").waitFor();
}));

test("each link that the terminal prints opens its harm", page(async ({ open }) => {
  for (const { link } of (await inTerminal()).attacks.filter(({ says }) => says.includes("Lost update")).slice(0, 3)) {
    const tab = await openToday(open, `${link}&event=9999`);
    await tab.locator("#verdict .tone-harm").waitFor();
  }
}));

test("a link in the story tries one pause, and a pass names what it left out", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/fencing-tokens?part=every-pause");
  await button(tab, "try other pauses").click();
  await answer(tab, /^No attack found in [\d,]+ runs that looked for harm to the data\.$/);
  await tab.getByText(/^The search tried pauses \(only clients\), one in a run, for at most \d+ s each\.$/).waitFor();
  await tab.getByText(/^Left out: .*lost messages/).waitFor();
  await tab.getByText("Which faults the search tries").click();
  await tab.getByText("Kinds of faults: 1 of 12").click();
  await tab.getByLabel("lost messages").check();
  await answer(tab, "One fault breaks this.");
}));

test("a search says why it cannot run, and a stopped one gives no pass", page(async ({ open, trouble, t }) => {
  let gate = "closed";
  const intercept = async (request, response) => /sweeper-.*\.wasm/.test(request.url) && (await gate) === "closed" && response.writeHead(404).end();
  const server = await serveDist({ site: DIST, intercept });
  t.after(server.close);
  const tab = await open(LESSON, { url: server.url });
  await button(tab, "Attack this run").click();
  await answer(tab, "failed to load");
  let letThrough;
  ignorePending(tab, "worker");
  gate = new Promise((resolve) => { letThrough = resolve; });
  await button(tab, "Search again").click();
  await button(tab, "Stop").click();
  await answer(tab, "This answer is partial, because the search was stopped.");
  letThrough();
  await button(tab, "Search again").click();
  await answer(tab, "One fault breaks this.");
  trouble.errors.length = 0;
}));
