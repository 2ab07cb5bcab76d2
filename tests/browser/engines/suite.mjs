// Runs tests in one engine. They share one browser, because its start takes seconds.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { DIST, sample, serveDist } from "../lib.mjs";
import { startDriver } from "./driver.mjs";

/**
 * @typedef {object} Visit What a test gets.
 * @property {import("./driver.mjs").Driver} browser
 * @property {import("./driver.mjs").Engine} engine
 * @property {string} site The URL of the start page, with today's lessons.
 */

/** Serves the site, and notes each file that it lacks. */
const serveSite = (missing) => serveDist({
  site: DIST,
  intercept(request, response) {
    // Without a service worker, every file comes from this server.
    if (/\/service-worker\.js(\?|$)/.test(request.url)) return response.writeHead(404).end();
    response.on("finish", () => response.statusCode === 404 && missing.push(request.url));
    return false;
  },
});

/** Firefox and WebKit take turns at these tests, from the one at the index `first`. In the full run, each takes all. */
export const everyOther = (tests, first) => Object.fromEntries(sample(Object.entries(tests), 2, first));

/**
 * Declares the tests. Each also fails when the page logs an error, throws, or asks for a file that the site lacks.
 * @param {import("./driver.mjs").Engine} engine
 * @param {Record<string, (visit: Visit) => Promise<void>>} tests
 */
export function inEngine(engine, tests) {
  describe(engine.name, { skip: engine.unavailable }, () => {
    let browser;
    const servers = [];
    before(async () => { browser = await startDriver(engine); });
    after(async () => {
      await Promise.all(servers.map((server) => server.close()));
      await browser?.close();
    });

    for (const [name, body] of Object.entries(tests)) {
      test(name, async () => {
        // A new port is a new origin, so each test begins with empty storage. Open servers keep their ports taken.
        const missing = [];
        servers.push(await serveSite(missing));
        await browser.setSize(1280, 800);
        const failure = await body({ browser, engine, site: servers.at(-1).url }).then(() => null, (error) => error);
        // An error of the page often explains a failed wait, so it comes first.
        assert.deepEqual(await browser.takeErrors(), [], "the page logged or threw errors");
        assert.deepEqual(missing, [], "the page asked for files that the site lacks");
        if (failure) throw failure;
      });
    }
  });
}
