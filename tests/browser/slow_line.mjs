// A host that compresses, and a visit over a slow line. `measure.mjs` and `download.test.mjs` share them.

import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { SUB_PATH, TYPES, caching, serveDist } from "./lib.mjs";
import { atRest } from "./rest.mjs";

const QUIET_MS = 500;

/** Compressed files by their paths, for all hosts that change nothing. */
const unchanged = new Map();

/**
 * Serves a site with gzip, and caches as docs/offline.md advises. `change` may rewrite a packed lesson on its way.
 * `sent` lists each answer's file and size. `drained` waits until a tab is idle and asks for nothing more, so that a
 * slow machine counts the same files as a fast one.
 */
export async function compressingHost(site, change) {
  const [changed, sent] = [new Map(), []];
  const intercept = async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    // The browser may ask for /favicon.ico, which lies outside the site.
    if (!pathname.startsWith(SUB_PATH)) return false;
    const name = pathname.slice(SUB_PATH.length) || "index.html";
    const path = join(site, name);
    const file = await readFile(path).catch(() => null);
    if (!file) return false;
    const packed = change && name.endsWith(".json") ? changed : unchanged;
    if (!packed.has(path)) packed.set(path, gzipSync(packed === changed ? change(name, `${file}`) : file, { level: 9 }));
    sent.push({ name, bytes: packed.get(path).length });
    response.writeHead(200, { "Content-Type": TYPES[extname(name)], "Content-Encoding": "gzip", "Cache-Control": caching(request) });
    return response.end(packed.get(path));
  };
  const drained = async (tab) => {
    for (let before = -1; before !== sent.length;) {
      before = sent.length;
      await atRest(tab);
      await tab.evaluate(() => document.fonts.ready.then(() => new Promise((next) => { requestIdleCallback(next); })));
      // eslint-disable-next-line no-restricted-syntax -- the page cannot count the browser's own requests, such as those for pictures
      await tab.waitForTimeout(QUIET_MS);
    }
  };
  return { ...(await serveDist({ site, intercept })), sent, drained };
}

/** Gives a tab 1.6 Mbit/s, a round trip of 150 ms and a quarter of the processor's speed. */
export async function slowDown(tab) {
  const session = await tab.context().newCDPSession(tab);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", {
    offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8,
  });
  await slowProcessor(tab);
}

/** Gives a tab a quarter of the processor's speed, which stands for a phone. */
export async function slowProcessor(tab) {
  const session = await tab.context().newCDPSession(tab);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
}
