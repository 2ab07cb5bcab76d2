// The page's list of pending work. If it overlooked work, the other tests would pass or fail by chance.

import assert from "node:assert/strict";
import { test } from "node:test";
import { RACE, button, pressKeys } from "./lesson_page.mjs";
import { page, serveDist } from "./lib.mjs";
import { assertNone, atRest, ignorePending, listPending } from "./rest.mjs";
import { openTools } from "./workbench.mjs";

const pending = (tab) => tab.evaluate(listPending, {});

test("a chunk and a worker are pending until they arrive, and a wait in vain names them", page(async ({ open, t }) => {
  const gates = { workbench: /split_workbench\.wasm/, worker: /sweeper-.*\.wasm/ };
  const release = {};
  const held = Object.entries(gates).map(([name, files]) => [files, new Promise((resolve) => { release[name] = resolve; })]);
  const server = await serveDist({ intercept: ({ url }) => held.find(([files]) => files.test(url))?.[1] });
  t.after(server.close);
  const tab = await open("#/lesson/break-it", { url: server.url });
  for (const [name, control] of [["workbench", tab.getByRole("switch", { name: "Workbench" })], ["worker", button(tab, "Attack this run")]]) {
    ignorePending(tab, name, "focus");
    await control.click();
    await assert.rejects(pending(tab).then(assertNone), new RegExp(`Pending: .*${name}`));
    release[name]();
    ignorePending(tab);
    await atRest(tab);
    assert.deepEqual(await pending(tab), []);
  }
  assert.ok(await button(tab, "Search again").isVisible());
}));

test("a timer that another replaces is no longer pending", page(async ({ open }) => {
  const tab = await openTools(open, RACE);
  await pressKeys(tab, "ArrowRight");
  const timers = await tab.evaluate(async () => {
    for (let presses = 0; presses < 5; presses += 1) {
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
      await Promise.resolve();
      dispatchEvent(new Event("flush"));
    }
    return [...globalThis.pendingWork].filter(({ what }) => what === "address").length;
  });
  assert.equal(timers, 1);
}));
