// One interface for Chromium, Firefox and WebKit. An engine's file supplies the `Controls`, and this file adds the waiting.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ADDRESS_TIMERS, INPUT_TIMERS, assertNone, listPending } from "../rest.mjs";
import { eventually, poll } from "./poll.mjs";
import { refusingProxy } from "./proxy.mjs";

/**
 * @typedef {object} Engine
 * @property {string} name
 * @property {string | false} [unavailable] Why this operating system cannot have the engine.
 * @property {boolean} keepsProfile Whether storage and caches survive `restart`.
 * @property {(options: { profile: string, proxyPort: number, onError: (text: string) => void }) => Promise<Controls>} start
 */

/**
 * @typedef {object} Controls The one tab of a running browser.
 * @property {(url: string) => Promise<unknown>} goto
 * @property {() => Promise<unknown>} reload
 * @property {(expression: string) => Promise<any>} evaluate
 * @property {(x: number, y: number) => Promise<unknown>} clickAt The point is relative to the window, also in a frame.
 * @property {(keys: string[]) => Promise<unknown>} press Presses the keys in order, then releases them.
 * @property {(selector: string, path: string) => Promise<unknown>} chooseFile
 * @property {(width: number, height: number) => Promise<unknown>} setSize
 * @property {() => Promise<Uint8Array>} screenshot
 * @property {(selector: string | null) => Promise<unknown>} useFrame `null` returns to the page itself.
 * @property {() => Promise<unknown>} close
 */

/**
 * @typedef {object} Driver
 * Input returns once the page has done its work, as `../rest.mjs` explains. Every wait survives a navigation.
 * A `selector` is CSS and finds visible elements only. With `text`, the element must also contain that text.
 * @property {(url: string) => Promise<void>} goto Loads a new document, even if only the fragment differs.
 * @property {() => Promise<unknown>} reload Waits for the address first.
 * @property {() => Promise<void>} atRest Also waits for the short timers.
 * @property {() => Promise<unknown>} back Starts to go back. Wait for the earlier page afterwards.
 * @property {(inPage: Function, ...args: any[]) => Promise<any>} evaluate Arguments and result must be JSON.
 * @property {(inPage: Function, ...args: any[]) => Promise<any>} until Evaluates until the result is truthy, and returns it.
 * @property {(selector: string, text?: string) => Promise<string>} see Waits for an element, and returns its text.
 * @property {(selector: string) => Promise<unknown>} gone Waits until no such element is visible.
 * @property {(selector: string, text?: string) => Promise<void>} click Clicks with the pointer, once nothing moves or covers the element.
 * @property {(chord: string) => Promise<unknown>} press Presses a key, such as `Space` or `Control+z`.
 * @property {(text: string) => Promise<void>} type Presses the key of each character.
 * @property {(selector: string, path: string) => Promise<void>} chooseFile Gives a file to a file input.
 * @property {(width: number, height: number) => Promise<void>} setSize Sets the size of the page, in CSS pixels.
 * @property {() => Promise<Uint8Array>} screenshot A PNG of the page. WebKitWebDriver 2.50 never answers for some phone-sized pages.
 * @property {<T>(selector: string, body: () => Promise<T>) => Promise<T>} inFrame Directs `body` to an iframe of the page.
 * @property {() => Promise<string[]>} takeErrors What the page has thrown or logged as an error since the last call.
 * @property {string[]} foreignRequests What the browser has asked of other hosts than 127.0.0.1. It got no answer.
 * @property {() => Promise<void>} restart Ends the browser, and starts it with the same profile on an empty page.
 * @property {() => Promise<void>} close
 */

const WINDOW = [1280, 800];
/** Firefox logs this (NS_BINDING_ABORTED) when a page redirects while its fonts load. */
const CANCELLED_FONT = /downloadable font: download failed .* status=2152398850 /;

// ---- Functions that run in the page --------------------------------------------------------------------------------

function find(selector, text) {
  // The page binds a number to its unit with a no-break space.
  const hasText = (element) => element.textContent.replace(/\s+/g, " ").includes(text ?? "");
  return [...document.querySelectorAll(selector)].find((element) => element.checkVisibility() && hasText(element));
}

/** The middle of the element, if it rests there for a frame and a click would hit it. */
async function restingPoint(element) {
  if (!element) return null;
  const middle = () => {
    const { left, top, width, height } = element.getClientRects()[0];
    return [Math.round(left + width / 2), Math.round(top + height / 2)];
  };
  const hits = (point) => element.contains(document.elementFromPoint(...point));
  if (!hits(middle())) element.scrollIntoView({ block: "center", behavior: "instant" });
  const before = middle();
  await new Promise((next) => { requestAnimationFrame(() => requestAnimationFrame(next)); });
  return element.checkVisibility() && String(middle()) === String(before) && hits(before) ? before : null;
}

/** Scrolls a frame into sight, and returns where its page begins. */
function frameCorner(frame) {
  frame?.scrollIntoView({ block: "nearest", behavior: "instant" });
  const box = frame?.getBoundingClientRect();
  return box && [Math.round(box.left + frame.clientLeft), Math.round(box.top + frame.clientTop)];
}

// ---- The driver ----------------------------------------------------------------------------------------------------

/** No wait includes the race's search or the workers, which take very long in WebKit. A test that needs their result waits with `see`. */
const BACKGROUND = ["race", "worker"];

/** The source of a call. The page's content security policy forbids `eval`, so the engine gets the whole expression. */
const callOf = (inPage, args) => `(${inPage})(...${JSON.stringify(args)})`;

/**
 * Starts a browser with a new profile.
 * @param {Engine} engine
 * @returns {Promise<Driver>}
 */
export async function startDriver(engine) {
  const profile = await mkdtemp(join(tmpdir(), "lockscope-profile-"));
  const proxy = await refusingProxy();
  const errors = [];
  /** @type {Controls | undefined} */
  let controls;
  let corner = [0, 0];

  const start = async () => {
    controls = await engine.start({ profile, proxyPort: proxy.port, onError: (text) => errors.push(text) });
    await driver.setSize(...WINDOW);
  };
  const untilElement = (inPage, selector, text) => poll(
    text ? `${selector} with “${text}”` : selector,
    () => controls.evaluate(`(${inPage})(${callOf(find, [selector, text])})`),
  );
  // Events such as `hashchange` come in a later task, and may start more work. So it takes two calm looks.
  const rest = (timers) => eventually(async () => {
    for (let look = 0; look < 2; look += 1) assertNone(await driver.evaluate(listPending, { timers, ignored: BACKGROUND }));
  });

  /** @type {Driver} */
  const driver = {
    async goto(url) {
      await controls.goto("about:blank");
      // An engine's own command can fail when a script redirects the page, so the empty page navigates itself.
      await driver.evaluate((address) => { setTimeout(() => location.replace(address)); }, url);
      await poll(`${url} to load`, async () => {
        const { href, state } = await driver.evaluate(() => ({ href: location.href, state: document.readyState }));
        if (href === "about:blank" || state !== "complete") throw new Error(`The tab shows ${href}, which is ${state}.`);
        return true;
      });
    },
    reload: () => rest(ADDRESS_TIMERS).then(() => controls.reload()),
    atRest: () => rest(),
    back: () => driver.evaluate(() => { setTimeout(() => history.back()); }),
    evaluate: (inPage, ...args) => controls.evaluate(callOf(inPage, args)),
    until: (inPage, ...args) => poll(callOf(inPage, args), () => driver.evaluate(inPage, ...args)),
    async see(selector, text) {
      const [found] = await untilElement((element) => element && [element.textContent], selector, text);
      return found.replace(/\s+/g, " ").trim();
    },
    gone: (selector) => poll(`${selector} to go`, () => controls.evaluate(`!${callOf(find, [selector])}`)),
    async click(selector, text) {
      const [x, y] = await untilElement(restingPoint, selector, text);
      await controls.clickAt(corner[0] + x, corner[1] + y);
      await rest(INPUT_TIMERS);
    },
    press: (chord) => controls.press(chord.split("+")).then(() => rest(INPUT_TIMERS)),
    async type(text) {
      for (const character of text) await controls.press([character]);
      await rest(INPUT_TIMERS);
    },
    async chooseFile(selector, path) {
      await driver.until((input) => document.querySelector(input) !== null, selector);
      await controls.chooseFile(selector, path);
      await rest(INPUT_TIMERS);
    },
    async setSize(width, height) {
      await controls.setSize(width, height);
      await driver.until((x, y) => innerWidth === x && innerHeight === y, width, height);
    },
    screenshot: () => controls.screenshot(),
    async inFrame(selector, body) {
      corner = await untilElement(frameCorner, selector);
      try {
        await controls.useFrame(selector);
        return await body();
      } finally {
        corner = [0, 0];
        await controls.useFrame(null);
      }
    },
    async takeErrors() {
      // An engine delivers the earlier errors before the answer to this call.
      await driver.until(() => true);
      return errors.splice(0).filter((error) => !CANCELLED_FONT.test(error));
    },
    foreignRequests: proxy.refused,
    async restart() {
      await controls.close();
      await start();
    },
    async close() {
      try {
        await controls?.close();
      } finally {
        await proxy.close();
        await rm(profile, { recursive: true, force: true, maxRetries: 5 });
      }
    },
  };

  try {
    await start();
  } catch (error) {
    await driver.close();
    throw error;
  }
  return driver;
}
