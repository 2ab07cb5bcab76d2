// Every action works by touch alone, on a phone.

import { test } from "node:test";
import { ACTIONS, finger } from "./actions.mjs";
import { PHONE, openLesson } from "./lesson_page.mjs";
import { page } from "./lib.mjs";

for (const [name, where, action] of ACTIONS) {
  test(`by touch: ${name}`, page(async ({ open }) => {
    const tab = await openLesson(open, `#/lesson/${where}`, { ...PHONE, permissions: ["clipboard-read", "clipboard-write"] });
    await action(finger(tab));
  }));
}
