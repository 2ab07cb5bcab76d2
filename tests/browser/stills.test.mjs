// The start page before its program has arrived, and without it: the first story's stills, and the takeover.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { PHONE } from "./lesson_page.mjs";
import { DIST, page, sample, scrolled, serveDist } from "./lib.mjs";
import { WINDOW, boxes, button, hasFocus, live, mainButton, playground, says } from "./playground.mjs";
import { openToday } from "./story.mjs";

/** What the caption says at each stop of the first story. */
const STOPS = ["Now pause A", "Now wake A", "$20 is gone", "stale write is rejected", "$130"];
/** Holding the chunks back too would take all six of the browser's connections, and a late picture would never load. */
const MAIN_MODULE = /lockscope_bg\.wasm/;
/** The work that stays pending while that module is held back. */
const ignoring = ["program"];

/** A site that holds some files back until `release` is called. `release(404)` refuses them. */
async function held(t, files) {
  let release;
  const status = new Promise((resolve) => { release = resolve; });
  const intercept = async (request, response) => files.test(request.url) && await status && response.writeHead(await status).end();
  const server = await serveDist({ site: DIST, intercept });
  t.after(server.close);
  return { url: server.url, release };
}

const words = (tab) => playground(tab).locator(".caption, .main-button").allInnerTexts();

/** Runs in the page before its scripts. On a busy machine, a test holds the module back so long that the warning would move the page. */
function neverWarnOfAStall() {
  const later = setTimeout;
  globalThis.setTimeout = (act, ms, ...rest) => later(ms >= 15_000 ? () => {} : act, ms, ...rest);
}

test("the program carries on from the still that is showing, and nothing moves", { concurrency: true }, async (t) => {
  await Promise.all(sample([...STOPS.entries()], 3, 1).map(([presses, stop]) => t.test(stop, page(async ({ open, t: own }) => {
    const { url, release } = await held(own, MAIN_MODULE);
    const tab = await open("favicon.svg", { url, ignoring, started: false, ...(presses % 2 ? PHONE : WINDOW) });
    await tab.addInitScript(neverWarnOfAStall);
    await tab.goto(url);
    await mainButton(tab).focus();
    for (let press = 0; press < presses; press += 1) await tab.keyboard.press("Enter");
    await says(tab, stop);
    await accessible(tab);
    const before = [await words(tab), await boxes(tab)];
    release();
    await live(tab);
    assert.deepEqual([await words(tab), await boxes(tab)], before);
    assert.ok(await hasFocus(mainButton(tab)));
  }))));
});

test("the first press does not wait for the page's other scripts", page(async ({ open, t }) => {
  const { url, release } = await held(t, /loader\.js/);
  const tab = await open("favicon.svg", { url, started: false, ...WINDOW });
  await tab.goto(url, { waitUntil: "commit" });
  await tab.waitForFunction(() => {
    document.querySelector(".play .main-button")?.click();
    return document.querySelector("#playground")?.dataset.presses;
  });
  await says(tab, STOPS[1]);
  release();
  await live(tab);
}));

test("a card's button turns the still too, and a double click turns only one", page(async ({ open, t }) => {
  const { url } = await held(t, MAIN_MODULE);
  const tab = await open("", { url, ignoring, ...WINDOW });
  await button(tab, "Pause A").dblclick();
  await says(tab, "Now wake A");
}));

test("a reader who has scrolled before the program arrives stays in place", page(async ({ open, t }) => {
  for (const options of [WINDOW, PHONE, { viewport: PHONE.viewport }]) {
    for (const pixelsInSight of [400, 40]) {
      const { url, release } = await held(t, MAIN_MODULE);
      const tab = await open("", { url, ignoring, ...options });
      await playground(tab).evaluate((host, pixels) => scrollBy(0, host.getBoundingClientRect().bottom - pixels), pixelsInSight);
      const top = await scrolled(tab);
      release();
      await live(tab);
      assert.equal(await scrolled(tab), top, `with ${pixelsInSight} px of the playground in sight`);
      await tab.close();
    }
  }
}));

test("a tab that is pressed before the program opens with it", page(async ({ open, t }) => {
  const { url, release } = await held(t, MAIN_MODULE);
  const tab = await open("", { url, ignoring });
  await mainButton(tab).click();
  await button(tab, "ZooKeeper").click();
  await playground(tab).getByText("The simulation is loading").waitFor();
  release();
  await says(tab, "Three servers keep one queue");
}));

for (const [what, files] of [["the program", /\.wasm/], ["its scenario", /playground\.json/]]) {
  test(`without ${what}, the first story plays to its end, and the page works`, page(async ({ open, trouble, t }) => {
    const { url, release } = await held(t, files);
    release(404);
    const tab = await open("", { url, started: false });
    for (const stop of STOPS.slice(1)) {
      await mainButton(tab).click();
      await says(tab, stop);
    }
    await playground(tab).getByText("The simulation has not loaded").waitFor();
    assert.deepEqual(await playground(tab).locator(".panel-foot").getByRole("button").allInnerTexts(), ["Try again"]);
    await tab.getByRole("link", { name: "Teachers", exact: true }).click();
    await tab.getByRole("heading", { name: "For teachers" }).waitFor();
    trouble.errors.length = 0;
  }));
}

test("without scripts the picture stays, and has no buttons", page(async ({ open }) => {
  const tab = await openToday(open, "", { javaScriptEnabled: false, started: false });
  assert.match(await playground(tab).innerText(), /\$100.*needs JavaScript/s);
  assert.equal(await playground(tab).getByRole("button").count(), 0);
}));
