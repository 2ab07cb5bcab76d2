// Each command of `measure.mjs` still works. The figures depend on the machine, so none is compared.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

test("each command of measure.mjs prints its figures", async () => {
  // With this variable, the harness that the script imports would report to this test's runner.
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, "measure.mjs"), "--brief"], { env });
  const reports = stdout.split(/^# /m).slice(1);
  assert.ok(reports.length > 0, stdout);
  for (const report of reports) {
    assert.match(report, /\d m?s\b/);
    assert.doesNotMatch(report, /NaN|undefined|\b0 frames/);
  }
});
