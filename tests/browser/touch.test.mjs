// Every action works by touch alone, on a phone.

import { test } from "node:test";
import { ACTIONS, finger } from "./actions.mjs";
import { page } from "./lib.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

for (const [name, where, action] of ACTIONS) {
  test(`by touch: ${name}`, page(async ({ open }) => {
    const tab = await open(`#/lesson/${where}`, { ...PHONE, permissions: ["clipboard-read", "clipboard-write"] });
    await tab.locator(".stage[data-run-hash]").waitFor();
    await action(finger(tab));
  }));
}
