// What differs most between engines: the early download, the service worker and frames.
// Chromium has longer tests of each, in `download.test.mjs`, `offline.test.mjs` and `frame.test.mjs`.

import assert from "node:assert/strict";
import { SUB_PATH } from "../lib.mjs";
import { poll } from "./poll.mjs";

/** @type {Record<string, (visit: import("./suite.mjs").Visit) => Promise<void>>} */
export const REACH_TESTS = {
  async "a lesson's address downloads the program once, and also shows the text"({ browser, serve }) {
    const requests = [];
    const url = await serve((request) => !requests.push(request.url));
    await browser.goto(`${url}lessons/break-it.html`);
    await browser.see("#main", "Pause A");
    assert.equal(requests.filter((request) => request.endsWith("lockscope_bg.wasm")).length, 1);
    await browser.evaluate(() => { location.hash = "#read"; });
    await browser.see("#read .frame .still");
  },

  async "a chunk whose download is cut off is reported on the page, and only a damaged one is logged"({ browser, serve }) {
    let answer = (response) => response.destroy();
    const url = await serve((request, response) => request.url.endsWith("split_redlock.wasm") && answer(response));
    await browser.goto(`${url}lessons/redlock.html`);
    await browser.see("[role=alert]", "servers of this lesson could not be loaded");
    assert.deepEqual(await browser.takeErrors(), []);
    answer = (response) => response.end("not a module");
    await browser.click("button", "Try again");
    assert.match(await poll("an error", async () => (await browser.takeErrors()).join()), /CompileError/);
  },

  async "once the start page has saved the site, lessons open without the host"({ browser, engine, serve }) {
    let isDown = false;
    const url = await serve((request) => isDown && request.socket.destroy());
    await browser.goto(url);
    await browser.click("#save-offline");
    await browser.see("#offline", "Ready offline");
    isDown = true;
    // Under automation, WebKit keeps its caches only while a page of the site is open.
    if (engine.keepsProfile) await browser.restart().then(() => browser.goto(url));
    // The start page loads the program ahead. Firefox logs an error if the reader leaves meanwhile.
    await browser.see("#offline", "Ready offline");
    await browser.until(() => performance.getEntriesByType("resource").some(({ name }) => name.includes("style.css")));
    // So it does for the cards' pictures, and for fonts.
    await browser.until(() => [...document.images].every((image) => image.complete) && document.fonts.status === "loaded");
    await browser.click("#home a", "4. ZooKeeper");
    await browser.click("button", "Explore");
    await browser.click(".stage-tools [role=switch]", "Workbench");
    await browser.see(".workbench [role=tab]");
    // The workbench needs another font, which must come from the saved site too.
    await browser.until(() => document.body.offsetHeight > 0 && document.fonts.status === "loaded");
  },

  async "a framed lesson takes no focus until it is used"({ browser, serve }) {
    const course = `<!DOCTYPE html><link rel="icon" href="data:,"><p style="height:2000px">Week 3</p>
      <iframe src="lessons/break-it.html#part=question.1" width="100%" height="600"></iframe>`;
    const intercept = (request, response) =>
      request.url === `${SUB_PATH}course.html` && response.writeHead(200, { "Content-Type": "text/html" }).end(course);
    const url = await serve(intercept);
    await browser.goto(`${url}course.html`);
    await browser.until(() => frames[0].document.querySelector("#lesson[data-slide] #question") !== null);
    const state = () => [scrollY, document.activeElement.tagName, frames[0].document.documentElement.matches(".framed.unused")];
    assert.deepEqual(await browser.evaluate(state), [0, "BODY", true]);
    await browser.inFrame("iframe", async () => {
      await browser.click("#words button", "is accepted");
      await browser.see("html:not(.unused) #verdict", "Lost update");
    });
  },
};
