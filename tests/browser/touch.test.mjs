// Every action works by touch alone, on a phone.

import { test } from "node:test";
import { ACTIONS, finger } from "./actions.mjs";
import { PHONE } from "./lesson_page.mjs";
import { page } from "./lib.mjs";

for (const { name, start, perform } of ACTIONS) {
  test(`by touch: ${name}`, page(async ({ open }) => {
    const tab = await start(open, PHONE);
    await perform(finger(tab));
  }));
}
