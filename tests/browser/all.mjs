// Runs all browser tests: node tests/browser/all.mjs [NAME...]
//
// `node --test` would start Node, Playwright and Chromium once for each file. Here a few processes take the files in turn.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "node:test";
import { spec } from "node:test/reporters";

/** These take longest. They start first, so that no core idles at the end. */
const SLOW = [
  "accessibility", "playground", "webkit", "geometry", "cluster_layout", "cluster", "firefox", "touch", "offline", "hosting", "keyboard", "saved_work", "story", "workbench",
  "problem", "homework", "drag", "frame", "chromium", "home", "perspective", "debate", "shortcuts", "print", "determinism", "sweep", "startup",
];
/** Tests often wait for the page's timers, so two processes for each core keep every core busy. */
const PROCESSES = 2 * availableParallelism();

const all = readdirSync(new URL(".", import.meta.url)).filter((name) => name.endsWith(".test.mjs")).map((name) => name.split(".")[0]);
const names = process.argv.length > 2 ? process.argv.slice(2) : [...new Set([...SLOW, ...all])];

const queue = mkdtempSync(join(tmpdir(), "lockscope-tests-"));
names.forEach((name, place) => writeFileSync(join(queue, `${String(place).padStart(3, "0")} ${name}`), ""));
process.env.LOCKSCOPE_QUEUE = queue;
process.on("exit", () => rmSync(queue, { recursive: true, force: true }));

const files = Array(Math.min(PROCESSES, names.length)).fill(join(import.meta.dirname, "take_turns.mjs"));
// A test that hangs is a failure with a name, not a silent end of the whole run.
run({ files, concurrency: files.length, timeout: 3_600_000 })
  .on("test:fail", () => { process.exitCode = 1; })
  .compose(new spec())
  .pipe(process.stdout);
