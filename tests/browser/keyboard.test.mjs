// Every action works with a keyboard alone. Tab reaches each control, and a key presses it.

import { test } from "node:test";
import { ACTIONS, keys } from "./actions.mjs";
import { openLesson } from "./lesson_page.mjs";
import { page } from "./lib.mjs";

for (const [name, where, action] of ACTIONS) {
  test(`by keyboard: ${name}`, page(async ({ open }) => {
    const tab = await openLesson(open, `#/lesson/${where}`, { permissions: ["clipboard-read", "clipboard-write"] });
    // Park the pointer, so that hovering cannot help.
    await tab.mouse.move(0, 0);
    await action(keys(tab));
  }));
}
