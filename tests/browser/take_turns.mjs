// One process of `all.mjs`. It takes test files from the queue until none is left.

import { readdirSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";

const QUEUE = process.env.LOCKSCOPE_QUEUE;
/** A file that hangs fails under its own name after this long, and the remaining files still run. */
const FILE_LIMIT = { timeout: (process.env.ALL_CASES ? 180 : 25) * 60_000 };

function takeNext() {
  for (const entry of readdirSync(QUEUE).sort()) {
    try {
      unlinkSync(join(QUEUE, entry));
      return entry.split(" ")[1];
    } catch {
      // Another process was quicker.
    }
  }
  return null;
}

test("test files that share a browser", async () => {
  // Imported here, the browser and the servers end with this test, and not with the first file.
  await import("./lib.mjs");
  await import("./story.mjs");
  for (let name = takeNext(); name; name = takeNext()) await describe(name, FILE_LIMIT, async () => { await import(`./${name}.test.mjs`); });
});
