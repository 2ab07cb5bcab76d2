// Random presses on all controls of the start page's three tabs leave no text on top of another.

import assert from "node:assert/strict";
import { test } from "node:test";
import { hiddenTexts } from "./frame_flaws.mjs";
import { ALL_CASES, page, seeds, shot } from "./lib.mjs";
import { button, openLive } from "./playground.mjs";
import { painted } from "./rest.mjs";
import { flaws, overlappingLabels } from "./stage_flaws.mjs";
import { filled } from "./timing.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" };
const PRESSES = ALL_CASES ? 25 : 10;

/** Runs in the page. Presses a button of an open menu, or else one of a group of controls. Both numbers are between 0 and 1. */
function pressAt([groupShare, buttonShare]) {
  const enabled = (selector) => [...document.querySelectorAll(selector)]
    .filter((control) => control.checkVisibility() && !control.disabled && control.ariaDisabled !== "true");
  const pick = (list, share) => list[Math.floor(share * list.length)];
  const menus = ["[role=menuitem]", ".row-menu-box button", ".cut-off", ".side-choice"].map(enabled);
  const groups = [
    ".cluster button", ".cluster button", ".network button", "#main", "#play", ".step-back, .step-forward, .undo",
    ".row-buttons button, .folds button", ".play .switch, [data-press=client]", ".picture-tabs [aria-pressed=false]",
  ].map(enabled).filter((group) => group.length > 0);
  pick(menus.find((menu) => menu.length > 0) ?? pick(groups, groupShare), buttonShare).click();
}

/** Takes running time to its next stop, so that a seed gives the same run on a slow machine. */
async function skip(tab) {
  await painted(tab);
  await tab.evaluate(() => document.querySelector(".play[data-playing]")?.parentElement.dispatchEvent(new Event("forward")));
  await tab.locator(".play:not([data-playing])").waitFor();
  await painted(tab);
}

for (const [index, name] of ["Lease", "ZooKeeper", "Redlock"].entries()) {
  test(`${name}: after random presses, no two texts overlap`, page(async ({ open }) => {
    for (const seed of seeds(1, 8)) {
      let state = 7919 * (3 * seed + index + 1);
      const draw = () => (state = state * 48_271 % 2_147_483_647) / 2_147_483_647;
      const tab = await openLive(open, LAPTOP);
      await button(tab, name).click();
      await tab.locator(".play:not(.play-loading) [data-tab][aria-pressed=true]", { hasText: name }).waitFor();
      await button(tab, "Play freely").click();
      await skip(tab);
      for (let press = 0; press < PRESSES; press += 1) {
        do {
          await tab.evaluate(pressAt, [draw(), draw()]);
          await skip(tab);
        } while (await tab.locator(".fault-menu, .row-menu, .is-choosing").count());
        if (await tab.locator("#show-timing[aria-pressed=true]").count()) await tab.locator(".timing-picture").waitFor();
        if (await tab.locator(".figure-control").count()) await filled(tab);
        await tab.evaluate(() => scrollTo(0, 0));
        const found = [...await tab.evaluate(flaws), ...await tab.evaluate(hiddenTexts), ...await tab.evaluate(overlappingLabels)];
        if (found.length > 0) await shot(tab, `free-play-${name}-${seed}-${press}`);
        assert.deepEqual(found, [], `SEED=${seed}, press ${press}, ${tab.url()}`);
      }
      await tab.close();
    }
  }));
}
