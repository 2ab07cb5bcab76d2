// Determinism: the same scenario, edits and seed give the same record natively and in the browser.
// The command line and the page each run random scripts of edits. The test compares their hashes.
//
// CASES=2000 tries more scripts. SEED=7 tries one. A failure prints the command that reproduces it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { lockscope } from "./cli.mjs";
import { LESSONS, page, seeds } from "./lib.mjs";

const USUAL_SCRIPTS = 120;
const SEEDS = seeds(USUAL_SCRIPTS);
const FILES = [
  ["break-it", `${LESSONS}/01-break-it.md`],
  ["lease-expiration", `${LESSONS}/05-lease-expiration.md`],
  ["fencing-tokens", `${LESSONS}/06-fencing-tokens.md`],
  ["clocks-lie", `${LESSONS}/08-clocks-lie.md`],
  ["renewal-is-not-ownership", `${LESSONS}/09-renewal-is-not-ownership.md`],
];
const NODES = ["client-a", "client-b", "lock-service", "resource"];
const WORDS = ["acquire", "read", "work", "write", "release", "renew", "check"];
const CHECKS = ["none", "token", "token-once", "token-racy", "version", "claim", "session"];
const SETTINGS = [
  ["lease.ttl", "3s", "5s"], ["link.delay", "20ms", "90ms"], ["link.jitter", "40ms"], ["acquire.wait", "queue", "retry"],
  ["acquire.retry", "400ms"], ["lease.token", "random", "set-then-incr"], ["resume.order", "timers-first"],
  ["request.timeout", "300ms"], ["resource.reads", "token"], ["lease.clock", "wall", "boot"],
  ["client.clock", "wall", "boot"], ["client.margin", "700ms"], ["deadline.rule", "timer"], ["lease.deadline", "receipt", "none"],
  ["renew.failure", "stop", "stop-and-undo"], ["renew.rule", "careless"], ["release.rule", "careless", "get-then-del"],
  ["resource.gap", "900ms"], ["lease.store", "cached", "memory"], ["lock.delay", "1s"],
];

/** Mulberry32: small, and the same everywhere. */
function draws(seed) {
  let state = seed >>> 0;
  return (below) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) % below;
  };
}

/** A random edit and its kind. */
function edit(draw) {
  const pick = (list) => list[draw(list.length)];
  const [a, at, span, n] = [pick(NODES), draw(12_000), draw(9_000), 1 + draw(3)];
  const b = pick(NODES.filter((node) => node !== a));
  const rest = NODES.filter((node) => node !== a && node !== b).join(" ");
  const client = pick(["client-a", "client-b"]);
  const [key, ...values] = pick(SETTINGS);
  const kinds = [
    `at ${at}ms pause ${a} for ${span}ms`,
    `pause ${client} before ${pick(WORDS)}#${n} for ${span}ms`,
    `at ${at}ms suspend ${a} for ${span}ms`,
    `at ${at}ms freeze ${a} for ${span}ms`,
    `at ${at}ms cut ${a} ${b} for ${span}ms`,
    `at ${at}ms cut ${a}>${b}`,
    `at ${at}ms heal ${a} ${b}`,
    `at ${at}ms ${pick(["kill", "power-off", "shut-down"])} ${a}`,
    `at ${at}ms restart ${a}`,
    `at ${at}ms clock ${a} ${pick(["+", "-"])}${span}ms`,
    `at ${at}ms rate ${a} ${pick(["4/5", "3/2", "1/7"])}`,
    `drop ${a}>${b}#${n}`,
    `delay ${a}>${b}#${n} by ${span}ms`,
    `duplicate ${a}>${b}#${n}`,
    `send resource ${40 + n}`,
    `at ${at}ms set resource.check ${pick(CHECKS)}`,
    `set ${key} ${pick(values)}`,
    `at ${at}ms cut {${a} ${b}}|{${rest}} for ${span}ms`,
    `at ${at}ms heal {${a}}|{${b} ${rest}}`,
    `${pick(["suspend", "freeze"])} ${client} before ${pick(WORDS)}#${n} for ${span}ms`,
    `at ${at}ms pause ${client}.${pick(["main", "heartbeat"])} for ${span}ms`,
    `duplicate ${a}>${b}#${n} by ${span}ms`,
    `at ${at}ms send resource ${40 + n}`,
    `at ${at}ms set lease.ttl ${pick(["1s", "6s"])}`,
  ];
  const kind = draw(kinds.length);
  return { text: kinds[kind], kind, of: kinds.length };
}

/** A script's lesson, edits, seed and native hash. Null if the lesson rejects an edit. */
async function native(seed) {
  const draw = draws(seed);
  const [id, file] = FILES[draw(FILES.length)];
  const drawn = Array.from({ length: 1 + draw(6) }, () => edit(draw));
  const edits = drawn.map(({ text }) => text);
  const own = draw(50);
  const options = ["run", file, "--own-edits", "drop", "--seed", String(own), ...edits.flatMap((e) => ["--edit", e])];
  try {
    const { hash } = await lockscope(options);
    const command = options.map((o) => (/^[\w./-]+$/.test(o) ? o : `'${o}'`)).join(" ");
    return { seed, id, edits, own, drawn, hash, command };
  } catch (error) {
    assert.equal(error.code, 2, `${options.join(" ")}: ${error.stderr}`);
    return null;
  }
}

test("random scripts give the same record here as natively", page(async ({ open }) => {
  const one = process.env.SEED;
  const tab = await open("#/lesson/break-it");
  const scripts = [];
  for (let first = 0; first < SEEDS.length; first += 4) scripts.push(...await Promise.all(SEEDS.slice(first, first + 4).map(native)));
  // Scripts of one lesson follow each other, so that its page loads only once.
  const valid = scripts.filter(Boolean).sort((a, b) => a.id.localeCompare(b.id));
  for (const { seed, id, edits, own, hash, command } of valid) {
    const list = edits.map((e) => encodeURIComponent(e)).join(";");
    await tab.goto(new URL(`${id}.html#seed=${own}&edits=${list}`, tab.url()).href);
    const same = (wanted) => document.querySelector(".stage")?.getAttribute("data-run-hash") === wanted;
    await tab.waitForFunction(same, hash).catch(async () => {
      const here = await tab.locator(".stage").getAttribute("data-run-hash");
      const replay = `SEED=${seed} node --test tests/browser/determinism.test.mjs`;
      assert.fail(`natively ${hash}, here ${here}: lockscope ${command} --format json\nreplay with: ${replay}`);
    });
    // The page writes its own address a little later; the next one must not come in between.
    await tab.waitForURL(/#v=/);
  }
  console.log(`${valid.length} scripts of ${SEEDS.length}, ${new Set(valid.map(({ hash }) => hash)).size} different runs`);
  assert.ok(one || valid.length > SEEDS.length / 4, `only ${valid.length} scripts mean something`);
  const drawn = valid.flatMap((script) => script.drawn);
  if (SEEDS.length >= USUAL_SCRIPTS) assert.equal(new Set(drawn.map(({ kind }) => kind)).size, drawn[0].of, "edits of every kind are among them");
}));
