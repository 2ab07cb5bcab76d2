// The advisor: from a job to a design, its statement and its two runs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE, sideways, verdict } from "./lesson_page.mjs";
import { page, running } from "./lib.mjs";
import { openToday } from "./story.mjs";

const heading = (tab) => tab.getByRole("heading", { level: 1 });
const design = (tab) => tab.locator(".design:visible");
const openAdvisor = (open, hash, options) => openToday(open, `advisor.html${hash}`, { started: false, ...options });

async function choose(tab, answers) {
  for (const name of answers) await tab.getByRole("button", { name }).click();
}

const JOBS = [
  [["Charge a card once", /costs money/, /idempotency key/, /^No, the caller/, "Not yet"], /^An idempotency key/, /the payment provider/],
  [[/nightly digest/, /annoying/, /^The effect/, /^No,/, "Redis.", "Up to a minute", /not built/, /^Yes/], /^One Redis lock/, /a TTL of 3 min/],
  [[/object storage/, /overwrites/, /reads, decides/, /ETags/, /^Rarely, and a program/, /^Yes/], /^A conditional write/, /write the file/],
];

test("the footer's link leads three jobs to their designs, each with a filled statement and two runs", page(async ({ open }) => {
  for (const [answers, title, filled] of JOBS) {
    const tab = await openToday(open, "");
    await tab.getByRole("link", { name: "Choose a design" }).click();
    await choose(tab, answers);
    await design(tab).waitFor();
    assert.match(await heading(tab).innerText(), title);
    assert.equal(await design(tab).locator("dd").count(), 9);
    const statement = await design(tab).locator(".statement").innerText();
    assert.match(statement, filled);
    assert.doesNotMatch(statement, /[{}]|do the job\.|undefined/);
    assert.equal(await design(tab).locator(".still").count(), 2);
    const printed = await design(tab).locator(".ends strong").last().innerText();
    await design(tab).getByRole("link", { name: /^Open this run/ }).last().click();
    await tab.waitForURL(/lessons/);
    await running(tab);
    assert.ok((await verdict(tab).innerText()).startsWith(printed.slice(0, -1)), printed);
  }
}));

test("own words stay text, Back and Change return to a question, and the statement is copied", page(async ({ open }) => {
  const tab = await openAdvisor(open, "", { permissions: ["clipboard-read", "clipboard-write"] });
  await tab.getByText("Something else").click();
  await tab.getByLabel("The workers have to").fill("<b>ship</b> & bill");
  await tab.keyboard.press("Enter");
  await heading(tab).getByText("Two workers <b>ship</b> & bill at the same time.").waitFor();
  await choose(tab, [/overwrites/, /start over/, /takes over by itself/, /^etcd/, /accepts every write/, /do not know/, /^It deletes/, "Not yet"]);
  await tab.reload();
  await tab.getByRole("button", { name: "Copy the guarantee" }).click();
  await tab.getByText("Copied as Markdown.").waitFor();
  const copied = await tab.evaluate(() => navigator.clipboard.readText());
  assert.match(copied, /^## A lock in etcd.*\\<b\\>ship\\<\/b\\> \\& bill.*Data can be lost.*- \[ \] To do: Make the release/s);
  await tab.goBack();
  await heading(tab).getByText(/^Would you notice/).waitFor();
  await tab.goForward();
  assert.equal(await design(tab).getByText("Copied as Markdown.").count(), 0);
  await design(tab).getByRole("button", { name: /^Copy the code/ }).first().click();
  assert.equal(await tab.evaluate(() => navigator.clipboard.readText()), `${await design(tab).locator("pre:visible").first().textContent()}\n`);
  await tab.getByRole("link", { name: /^Change: One worker overwrites/ }).click();
  await heading(tab).getByText(/What is the damage/).waitFor();
}));

test("the answers choose the code, and a risk opens its run", page(async ({ open }) => {
  const tab = await openAdvisor(open, "#job=own&damage=waste&waste=work&runs=documents&duration=minute&release=new&monitoring=no");
  assert.equal(await design(tab).locator("pre:visible").count(), 0);
  assert.match(await design(tab).getByRole("link", { name: /manual: In MongoDB$/ }).getAttribute("href"), /^https:\/\/www\.mongodb\.com\//);
  await tab.getByRole("link", { name: /^Work that no token guards/ }).click();
  await tab.waitForURL(/design-lease/);
  await running(tab);
  await heading(tab).getByText("Work that no token guards").waitFor();
}));

test("MySQL’s code unfolds below PostgreSQL’s", page(async ({ open }) => {
  const tab = await openAdvisor(open, "#job=row&damage=overwrite&statement=yes&retry=yes&monitoring=no");
  assert.match(await design(tab).locator("pre:visible").innerText(), /ON CONFLICT DO NOTHING/);
  await design(tab).getByText("With the request’s key, in MySQL").click();
  assert.match(await design(tab).locator("pre:visible").last().innerText(), /Error 1062/);
}));

test("“None of these” ends without a design, and offers the near cases", page(async ({ open }) => {
  const tab = await openAdvisor(open, "#job=cache", PHONE);
  await choose(tab, ["None of these."]);
  await heading(tab).getByText("Take no design from here").waitFor();
  assert.equal(await design(tab).count(), 0);
  await tab.locator("summary:visible", { hasText: "at most N" }).click();
  assert.match(await tab.locator("details[open]").innerText(), /semaphore.*Only the cache can enforce/s);
  await accessible(tab);
  await tab.getByRole("link", { name: "Change: None of these." }).click();
  await choose(tab, [/^Our own jobs/]);
  await heading(tab).getByText("Partition the queue by that key").waitFor();
}));

test("a near case that reaches a design finds its advice there", page(async ({ open }) => {
  const tab = await openAdvisor(open, "");
  for (const [answers, advice] of [
    ["damage=overwrite&statement=no&overwrite=no&span=rerun&runs=redis", /Use a semaphore/],
    ["damage=steps&span=takeover&platform=none&fence=no", /Partition the queue/],
    ["damage=twice&repeat=table&same=request", /lease one of N numbers/],
    ["damage=overwrite&statement=steps&span=takeover&platform=sql", /Keep a counter row/],
  ]) {
    await tab.goto(new URL(`#job=own&${answers}&duration=long&release=new&monitoring=no`, tab.url()).href);
    await design(tab).locator(".near", { hasText: advice }).waitFor();
  }
}));

test("each screen is accessible, and a page without scripts has all designs", page(async ({ open }) => {
  for (const options of [{ colorScheme: "dark" }, PHONE]) {
    const tab = await openAdvisor(open, "", options);
    for (const answers of [[], [/object storage/, /overwrites/], [/reads, decides/, /ETags/, /^Rarely, and a person/, "Not yet"]]) {
      await choose(tab, answers);
      await accessible(tab);
      assert.ok((await sideways(tab)) <= 0);
    }
  }
  assert.equal(await design(await openAdvisor(open, "", { javaScriptEnabled: false })).count(), 20);
}));
