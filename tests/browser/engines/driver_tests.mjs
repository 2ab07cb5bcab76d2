// Tests of the driver itself. A driver that overlooked errors would let every other test pass.

import assert from "node:assert/strict";
import { DIST, serveDist } from "../lib.mjs";
import { poll } from "./poll.mjs";

const HEAD = '<!DOCTYPE html><link rel="icon" href="data:,">';
const PAGES = {
  "/moved": '<script>location.replace("outer")</script>',
  "/outer": '<p style="height:1000px"></p><iframe src="inner" style="margin-left:300px"></iframe>',
  "/inner": '<button onclick="this.textContent = `trusted: ${event.isTrusted}`">Press</button>',
};

/** Calls `body` with the origin of a server for `PAGES`. */
async function withPages(body) {
  const intercept = ({ url }, response) => url in PAGES && response.writeHead(200, { "Content-Type": "text/html" }).end(HEAD + PAGES[url]);
  const { origin, close } = await serveDist({ site: DIST, intercept });
  await body(origin).finally(close);
}

/** @type {Record<string, (visit: import("./suite.mjs").Visit) => Promise<void>>} */
export const DRIVER_TESTS = {
  "the driver reports what a page logs and throws": ({ browser }) => withPages(async (origin) => {
    await browser.goto(`${origin}/inner`);
    await browser.evaluate(() => {
      document.head.append(Object.assign(document.createElement("script"), { text: "console.error(new Error('logged')); throw new Error('thrown');" }));
    });
    const errors = [];
    await poll("two errors", async () => errors.push(...await browser.takeErrors()) >= 2);
    assert.match(errors.toSorted().join(), /^(?=.*thrown)(?=.*logged)/s);
  }),

  "the driver follows a redirect, and clicks inside a frame": ({ browser }) => withPages(async (origin) => {
    await browser.goto(`${origin}/moved`);
    await browser.inFrame("iframe", async () => {
      await browser.click("button");
      assert.equal(await browser.see("button", "trusted"), "trusted: true");
    });
    assert.equal(await browser.evaluate(() => location.pathname), "/outer");
  }),
};
