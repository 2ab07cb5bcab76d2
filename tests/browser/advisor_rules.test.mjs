// The advisor's rules, with the questions of the built page. These tests start no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { DIST, ROOT } from "./lib.mjs";

const read = (...path) => readFileSync(join(...path), "utf8");
// Node takes a `.js` file outside a package for CommonJS.
const { follow, mostLeft } = await import(`data:text/javascript,${encodeURIComponent(read(ROOT, "static/advisor-rules.js"))}`);
const rules = JSON.parse(/data-rules="([^"]*)"/.exec(read(DIST, "advisor.html"))[1].replaceAll("&quot;", '"'));
const pathOf = (address) => follow(rules, new URLSearchParams(address));

/** Jobs from public threads: the presses up to the last question, the design, and a piece of advice that must come with it. */
const JOBS = [
  ["charge once: stripe/stripe-java#389", "card twice key no", "key"],
  ["cache stampede: omegaup/omegaup#8962", "cache waste result redis seconds new", "redis", /poll for the new one/],
  ["commit on S3: delta-io/delta-rs#2843", "file overwrite no version rarely", "version"],
  ["single-use token: neondatabase/mcp-server-neon#233", "own twice once no", "refresh"],
  ["migration: flwrlabs/flower#7285", "migration steps session", "session"],
  ["cron on MongoDB: airqo-platform/AirQo-api#6125", "own waste work documents minute new", "lease", /"store":"documents"/],
  ["standby: hashicorp/consul#9788", "leader steps takeover consul none", "consul"],
  ["flash sale: nopSolutions/nopCommerce#4184", "row overwrite yes yes", "guarded"],
  ["Terraform state: hashicorp/terraform#15429", "file overwrite steps person", "manual"],
  ["leader on Kafka: eventuate-foundation/eventuate-cdc#54", "leader steps takeover kafka none", "group"],
  ["rows in MySQL: redisson/redisson#2183", "row overwrite no transaction yes", "transaction", /request’s key/],
  ["seat hold: calcom/cal.diy#5386", "seat hold", "reservation"],
  ["invoice lines: useautumn/autumn#3473", "own twice key no", "key"],
  ["repeated webhook: stellarBank/StellarBank#39", "own twice table request", "constraint"],
  ["invoice number: Paymenter/Paymenter#1244", "own overwrite no version often no", "transaction"],
  ["find or create: stripe/sync-engine-fork#45", "own twice no lookup no", "refresh", /Look the result up/],
  ["webhook queue: LepistaBioinformatics/mycelium#192", "own twice no again", "outbox"],
  ["coupon counter: MahoCommerce/maho#1378", "own overwrite yes yes", "guarded"],
  ["single coupon: macrozheng/mall#1003", "own twice table unit no", "guarded"],
  ["booking limit: calcom/cal.diy#29605", "own overwrite no transaction yes", "transaction"],
  ["overlapping bookings: jericho0521/reservation-app#77", "seat twice table rule yes", "transaction"],
  ["scheduler: mlflow/mlflow#25200", "leader steps takeover sql none long new", "lease"],
  ["clean-up jobs: BerriAI/litellm#36618", "own waste work redis long compare", "redis", /renews the lock every/],
  ["two runs on one host: certbot/certbot#933", "own steps takeover host", "host"],
  ["discount limit: shopperlabs/shopper#510", "own overwrite yes yes", "guarded"],
  ["no unique index: getlago/lago-api#5980", "own twice table rule no", "transaction"],
  ["count, then insert: linlinjava/litemall#581", "own overwrite no transaction yes", "transaction"],
  ["table of jobs: seatgeek/djjob#2", "own twice table queue", "outbox", /an expiry/],
  ["outgoing webhooks: wso2/dpdp-accelerator#119", "own twice no again", "outbox"],
  ["incoming webhook: Extra-Chill/data-machine#3302", "own twice table request", "constraint"],
  ["cron on Redis: agentscope-ai/agentscope#2223", "own waste work redis seconds new", "redis", /each finished period/],
  ["daily job: jamesmh/coravel#101", "own waste work sql long new", "lease", /each finished period/],
  ["two deployments: silverstripe-archive/deploynaut#92", "own steps person", "manual"],
  ["editing lock: Automattic/cortext#308", "own overwrite no version editors long new", "lease", /who is editing/],
  ["wiki page: vincent-peugnet/wcms#435", "own overwrite no version form", "version", /shows the conflict to the person/],
  ["an item that all replicas find", "own twice no again", "outbox", /keep that row after the job is deleted/],
  ["one build for each site: webhook/webhook-server-open#15", "own steps rerun documents long new", "lease", /once more/],
  ["one socket for each account", "own steps overlap redis endless new", "redis", /needs no mark.*close the connection/],
];

/** Jobs that no design covers: the presses, and the limit that has their advice. */
const NEAR = [
  ["own many", "semaphore"],
  ["own order", "order"],
  ["own arrival", "arrival"],
  ["own twice table number", "number"],
  ["own waste result volume", "volume"],
  ["own overwrite gapless", "gapless"],
];

const pressed = (presses) => pathOf(presses.split(" ").reduce((address, press) => `${address}&${pathOf(address).open}=${press}`, ""));

/** Every way from an address to a result. */
function ways(address) {
  const path = pathOf(address);
  const question = rules.questions.find(({ id }) => id === path.open);
  return question ? question.answers.flatMap(({ id }) => ways(`${address}&${path.open}=${id}`)) : [{ address, ...path }];
}

const JOB_IDS = [...rules.jobs.map(({ id }) => id), "own"];

/** Each design's part of advisor.toml, without comments. The page's markup may change, but this format is released. */
const DESIGNS = new Map(
  read(ROOT, "lessons/advisor.toml").replace(/^# .*/gm, "").split("\n[[limits]]")[0].split("\n[[designs]]\n").slice(1)
    .map((design) => [/^id = "(.*)"/.exec(design)[1], design.split("[[designs.code]]")]),
);

/** The design's texts and code blocks that a path shows, with its words filled in. */
function shownBy({ design, words }) {
  const [texts, ...blocks] = DESIGNS.get(design).map((part) => part.replace(/\{(\w+)\}/g, (whole, name) => words[name] ?? whole));
  const conditions = (block) => [...(/^when = .*/m.exec(block)?.[0] ?? "").matchAll(/(\w+) = "([^"]*)"/g)];
  return {
    // The sources and the two runs are the same for all jobs. The runs say what stands for the job.
    texts: texts.replace(/^(sources|shown|cheaper) = .*/gm, ""),
    blocks: blocks.filter((block) => conditions(block).every(([, name, text]) => words[name] === text)),
  };
}

/** By job: each way to a design. Many of them differ only in their to-dos, so each result is rendered once. */
const RESULTS = new Map(JOB_IDS.map((job) => {
  const paths = ways(`job=${job}`).filter(({ design }) => design);
  const distinct = new Map(paths.map((path) => [[path.design, ...Object.values(path.words)].join(), path]));
  const results = [...distinct.values()].map((path) => ({ address: path.address, ...shownBy(path) }));
  return [job, { results, todos: new Set(paths.flatMap(({ todos }) => todos)) }];
}));

test("every way to a design ends on code, or says why there is none", () => {
  for (const { address, blocks } of RESULTS.values().flatMap(({ results }) => results)) {
    const unfolded = blocks.filter((block) => !/^folded = true/m.test(block));
    assert.ok(unfolded.some((block) => /^text = |^says = "There is no code here, because /m.test(block)), address);
  }
});

test("only its own job reads about a vendor or a case", () => {
  const owners = [[/Stripe|\bcards?\b/, ["card"]], [/digest/, ["digest"]], [/Amazon S3|Terraform/, ["file", "own"]]];
  for (const [job, { results, todos }] of RESULTS) {
    const all = [...new Set(results.flatMap(({ texts, blocks }) => [texts, ...blocks])), ...todos].join("\n");
    for (const [words, jobs] of owners) assert.equal(words.test(all), jobs.includes(job), `${job}: ${words}`);
  }
  const lookUp = shownBy(pressed("card twice no lookup no no"));
  assert.doesNotMatch(Object.values(lookUp).join(), /sign-in|tokens/);
});

test("real jobs end in their designs", () => {
  for (const [job, presses, design, advice] of JOBS) {
    const path = pressed(`${presses} no`);
    assert.deepEqual([path.open, path.design, path.steps.length], [undefined, design, presses.split(" ").length + 1], job);
    if (advice) assert.match(JSON.stringify([path.words, path.todos]), advice, job);
  }
});

test("each design says above its pictures what stands for the user’s job and system", () => {
  const captions = read(ROOT, "lessons/advisor.toml").match(/^shown = .*/gm);
  assert.equal(captions.length, new Set(ways("job=own").map(({ design }) => design).filter(Boolean)).size);
  for (const caption of captions) assert.match(caption, /says = "In both runs, [^.]+ stands for your job\. [^.]+ stands for /);
});

test("a job at a partner’s API is asked about a fencing token, and gets one if the partner can check it", () => {
  for (const job of ["own twice once", "own twice no lookup"]) {
    assert.equal(pressed(job).open, "partner");
    for (const [answer, design] of [["sql", "lease"], ["documents", "lease"], ["etcd", "fenced"]]) {
      const path = pressed(`${job} ${answer} seconds new no`);
      assert.deepEqual([path.open, path.design], [undefined, design]);
      assert.match(path.todos.join(), /Read the stored result again.*repeats the request/);
    }
  }
  const tokens = { sql: /lease’s token/, documents: /lease’s token/, kafka: /offset/, kubernetes: /lease row/, consul: /LockIndex/ };
  for (const [platform, token] of Object.entries(tokens)) {
    assert.match(pressed(`own steps takeover ${platform} yes`).todos.at(-1), token);
    assert.match(pressed(`own steps takeover ${platform} no`).todos.at(-1), /late request to the partner/);
  }
});

test("a finished link without an answer about the partner keeps its design", () => {
  for (const [answers, design] of [
    ["damage=twice&repeat=once", "refresh"],
    ["damage=twice&repeat=no&lesser=lookup", "refresh"],
    ["damage=steps&span=takeover&platform=sql&duration=long&release=new", "lease"],
    ["damage=steps&span=takeover&platform=kubernetes", "leader"],
  ]) {
    const path = pathOf(`job=own&${answers}&monitoring=no`);
    assert.deepEqual([path.open, path.design], [undefined, design], answers);
    assert.doesNotMatch(path.todos.join(), /partner/);
  }
});

test("jobs beyond the designs end at their limits", () => {
  for (const [presses, limit] of NEAR) {
    const path = pressed(presses);
    assert.deepEqual([path.open, path.design, path.limit], [undefined, null, limit], presses);
  }
});

test("each question has “None of these”, which ends without a design or says what the design assumes", () => {
  for (const { id, answers } of rules.questions) {
    const { text, limit, todo } = answers.at(-1);
    assert.equal(text, "None of these.", id);
    assert.ok(limit === "other" || /This guide (cannot|does not|knows none)/.test(todo), id);
  }
});

test("every way takes at most 12 presses, and none gives an efficiency lock for correctness", () => {
  const all = ways("job=own");
  assert.equal(Math.max(...all.map(({ steps }) => steps.length - 1)), mostLeft(rules, "damage"));
  for (const { address, steps, design, limit, words, todos } of all) {
    assert.doesNotMatch(todos.join(), /[{}]/);
    if (limit) continue;
    // The door on the start page and “Something else” are two more presses.
    assert.ok(steps.length + 2 <= 12 && steps.at(-1).id === "monitoring" && !steps.some((step) => step.isAssumed), address);
    if (design === "redis") assert.match(address, /(damage=waste|span=rerun|span=overlap).*runs=redis/);
    if (["transaction", "refresh"].includes(design) || (design === "lease" && words.store === "sql")) assert.match(todos.join(), /idle_in_transaction_session_timeout/);
    const isOnEtcd = ["fenced", "gateway", "unfenced"].includes(design);
    assert.equal(isOnEtcd, /=etcd|platform=none/.test(address), address);
    assert.equal(design === "gateway", address.includes("fence=gateway"), address);
    assert.equal(isOnEtcd || ["redis", "lease"].includes(design), /duration=.*release=/.test(address), address);
    if (isOnEtcd) assert.match(todos.join(), /stuck worker/);
  }
});

test("every finished link of the first advisor shows its design without a new question", () => {
  const links = read(ROOT, "tests/released/advisor.tsv").trim().split("\n").map((line) => line.split("\t"));
  assert.equal(links.length, 84);
  for (const job of ["card", "digest", "file", "row", "own"]) {
    for (const [answers, design] of links) {
      const path = pathOf(`job=${job}&${answers}`);
      const used = path.steps.slice(1).filter((step) => !step.isAssumed).map(({ id, answer }) => `${id}=${answer}`);
      assert.deepEqual([path.open, path.design, used.join("&")], [undefined, design, answers]);
    }
  }
});

test("an unfinished link or an unknown answer opens its question", () => {
  assert.equal(pathOf("job=row&damage=overwrite").open, "statement");
  assert.equal(pathOf("job=row&damage=overwrite&statement=maybe&monitoring=no").open, "statement");
  assert.equal(pathOf("monitoring=no").open, "job");
});
