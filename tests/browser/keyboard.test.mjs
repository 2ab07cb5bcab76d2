// Every action works with a keyboard alone. Tab reaches each control, a key presses it, and the focus is never lost.
// `touch.test.mjs` does the same actions with motion. The two take turns, except in the full run.

import { test } from "node:test";
import { ACTIONS, keys } from "./actions.mjs";
import { page, sample } from "./lib.mjs";

for (const { name, start, perform } of sample(ACTIONS, 2, 1)) {
  test(`by keyboard: ${name}`, page(async ({ open }) => {
    const tab = await start(open, { reducedMotion: "reduce" });
    // Park the pointer, so that hovering cannot help.
    await tab.mouse.move(0, 0);
    await perform(keys(tab));
  }));
}
