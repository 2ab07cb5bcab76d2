// Runs browser tests, by default all: node tests/browser/all.mjs [--journeys | --rest | NAME...]
//
// `node --test` would start Node, Playwright and Chromium once for each file. Here a few processes take the files in turn.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "node:test";
import { spec } from "node:test/reporters";

/** The files of the everyday test. They also pass on the unoptimised page, which has no chunks and no offline use. */
const JOURNEYS = ["chromium", "first_visit"];
/** These take longest. They start first, so that no core idles at the end. */
const SLOW = [
  "layouts", "webkit", "measure", "homework_series", "accessibility", "kept_work", "hosting", "keyboard", "firefox", "touch", "playground", "translation", "stage", "saved_work", "offline", "home",
  "article", "problem", "workbench", "installed", "story", "one_thumb", "homework", "advisor", "frame", "drag", "class", "finding", "cluster", "adversary", "interview",
  "debate", "print", "perspective", "sweep", "released", "long_run", "sandbox", "progress", "takeover", "determinism", "tasks", "startup", "stills", "worksheet",
];
/** Tests often wait for the page's timers, so three processes for two cores keep them busy. More only slow each other. */
const PROCESSES = Math.ceil(1.5 * availableParallelism());

/** The time limit of a process, for all the files that it takes. */
const HOURS = process.env.ALL_CASES ? 6 : 1;

const all = readdirSync(new URL(".", import.meta.url)).filter((name) => name.endsWith(".test.mjs")).map((name) => name.split(".")[0]);
const rest = [...new Set([...SLOW, ...all])].filter((name) => !JOURNEYS.includes(name));
const groups = new Map([["--journeys", JOURNEYS], ["--rest", rest]]);
const names = (process.argv.length > 2 ? process.argv.slice(2) : [...groups.keys()]).flatMap((name) => groups.get(name) ?? name);

const queue = mkdtempSync(join(tmpdir(), "lockscope-tests-"));
names.forEach((name, place) => writeFileSync(join(queue, `${String(place).padStart(3, "0")} ${name}`), ""));
process.env.LOCKSCOPE_QUEUE = queue;
process.on("exit", () => rmSync(queue, { recursive: true, force: true }));

const files = Array(Math.min(PROCESSES, names.length)).fill(join(import.meta.dirname, "take_turns.mjs"));
run({ files, concurrency: files.length, timeout: HOURS * 3_600_000 })
  .on("test:fail", () => { process.exitCode = 1; })
  .compose(new spec())
  .pipe(process.stdout);
