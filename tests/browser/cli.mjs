// Runs the native `lockscope` command, for tests that compare the page with it.

import { execFile, execFileSync } from "node:child_process";
import { promisify } from "node:util";
import { ROOT } from "./lib.mjs";

const OPTIONS = { cwd: ROOT, encoding: "utf8", maxBuffer: 1e8 };

let built = process.env.LOCKSCOPE_BIN;

/** Asks cargo once: a `cargo run` for each of hundreds of runs would cost more than the runs. */
function build() {
  const args = ["build", "--quiet", "--profile=test", "--bin", "lockscope", "--message-format=json"];
  const output = execFileSync("cargo", args, OPTIONS);
  return output.trim().split("\n").map((line) => JSON.parse(line).executable).find(Boolean);
}

/** The path of the program. */
export const binary = () => (built ??= build());

/** The command's JSON output. A failure is an error with `code`, `stdout` and `stderr`. */
export async function lockscope(args, input) {
  const finished = promisify(execFile)(binary(), [...args, "--format", "json"], OPTIONS);
  finished.child.stdin.end(input);
  return JSON.parse((await finished).stdout);
}
