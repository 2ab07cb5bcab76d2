// What an iPhone needs: a button in every popover, fields that cause no zoom, and room for the notch and the home bar.

import assert from "node:assert/strict";
import { test } from "node:test";
import { PHONE, button, dialog, verdict } from "./lesson_page.mjs";
import { page } from "./lib.mjs";
import { openToday } from "./story.mjs";
import { showTools, tool } from "./workbench.mjs";

const at = (part) => `#/lesson/break-it?part=${part}`;

test("every popover has a button that closes it", page(async ({ open }) => {
  const tab = await openToday(open, "#/lesson/redlock-debate?part=point.1", PHONE);
  const popover = tab.locator(":popover-open");
  for (const opener of [button(tab, /All parts$/), button(tab, /where this comes from$/), verdict(tab).getByRole("button")]) {
    await opener.tap();
    await button(popover, "Close").tap();
    await popover.waitFor({ state: "detached" });
  }
  const lacking = await tab.locator("[popover]:not(:has([popovertargetaction=hide]))").evaluateAll((all) => all.map(({ id }) => id));
  assert.deepEqual(lacking, []);
}));

/** Waits for a field, and then checks all fields of the page. */
async function lettersAreLarge(tab, field) {
  await tab.locator(field).first().waitFor();
  const small = await tab.locator("input, select, textarea").evaluateAll((all) => all
    .filter((element) => parseFloat(getComputedStyle(element).fontSize) < 16)
    .map((element) => element.outerHTML));
  assert.deepEqual(small, []);
}

test("no field has letters under 16 px", page(async ({ open }) => {
  const tab = await openToday(open, at("expired"), PHONE);
  await lettersAreLarge(tab, "#live-pause");
  await showTools(tab, "Inspect");
  await lettersAreLarge(tab, ".filter select");
  await showTools(tab, "Change");
  await lettersAreLarge(tab, "#edit");
  await tool(tab, "Add a fault").tap();
  await lettersAreLarge(tab, "dialog input");
}));

/** An iPhone's size and insets, upright and on its side. */
const SCREENS = {
  upright: [{ width: 390, height: 844 }, { top: 47, right: 0, bottom: 34, left: 0 }],
  sideways: [{ width: 844, height: 390 }, { top: 0, right: 47, bottom: 21, left: 47 }],
};

async function isInSafeArea(locator, insets) {
  await locator.waitFor();
  const room = await locator.evaluate((element) => {
    const { top, right, bottom, left } = element.getBoundingClientRect();
    return { top, right: innerWidth - right, bottom: innerHeight - bottom, left };
  });
  assert.deepEqual(Object.keys(insets).filter((side) => room[side] < insets[side] - 1), [], `${locator} reaches under an edge`);
}

for (const [name, [viewport, insets]] of Object.entries(SCREENS)) {
  test(`${name}: the notch and the home bar cover nothing`, page(async ({ open }) => {
    const openWithInsets = async (address) => {
      const tab = await openToday(open, address, { ...PHONE, viewport, explores: true });
      const client = await tab.context().newCDPSession(tab);
      await client.send("Emulation.setSafeAreaInsetsOverride", { insets });
      return tab;
    };
    const home = await openWithInsets("");
    await isInSafeArea(home.locator(".top"), insets);

    const tab = await openWithInsets(at("lost"));
    // On its side, a phone scrolls the page, so only its top is on screen.
    for (const part of name === "upright" ? [".top", ".stage", "#main", "#play"] : [".top", ".picture-tabs"]) await isInSafeArea(tab.locator(part), insets);
    await button(tab, /All parts$/).tap();
    await isInSafeArea(tab.locator("#contents"), insets);
    await tab.keyboard.press("Escape");
    await button(tab, "Share").tap();
    await isInSafeArea(dialog(tab), insets);
  }));
}
