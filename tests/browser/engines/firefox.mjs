// Drives an installed Firefox with Puppeteer, over WebDriver BiDi. Playwright can drive only its own build of Firefox.

import puppeteer from "puppeteer-core";
import { findProgram } from "./programs.mjs";

const FIREFOX = {
  variable: "FIREFOX",
  names: ["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox"],
  debianPackage: "firefox-esr",
};

/** Firefox contacts Mozilla at every start. Puppeteer switches off some of that, and these preferences the rest. */
const QUIET = {
  "app.normandy.enabled": false,
  "app.update.enabled": false,
  "browser.newtab.preload": false,
  "browser.region.network.url": "",
  "browser.region.update.enabled": false,
  "browser.topsites.contile.enabled": false,
  "datareporting.usage.uploadEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.blocklist.enabled": false,
  "extensions.systemAddon.update.enabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disablePrefetch": true,
  "network.trr.mode": 5,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  "telemetry.fog.test.localhost_port": -1,
  "toolkit.telemetry.enabled": false,
  "toolkit.telemetry.server": "",
};

/** A page lives for a second here. Optimised code, spare processes and 60 frames a second only cost time. */
const FRUGAL = {
  "dom.ipc.processPrelaunch.enabled": false,
  "javascript.options.wasm_optimizingjit": false,
  "layout.frame_rate": 20,
};

/** Puppeteer 24 loses track of a tab after Back has restored a page from memory. */
const NO_BACK_CACHE = { "browser.sessionhistory.max_total_viewers": 0 };

const proxyPreferences = (port) => ({
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": port,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": port,
  // Firefox would otherwise repeat its own refused requests without the proxy.
  "network.proxy.allow_bypass": false,
  "network.proxy.failover_direct": false,
});

/** Runs in the page. Logs each error as text, because BiDi reports an error object without its message. */
function logErrorsAsText() {
  const log = console.error;
  console.error = (...parts) => log(...parts.map(String));
}

/** @type {import("./driver.mjs").Engine} */
export const firefox = {
  name: "Firefox",
  keepsProfile: true,
  async start({ profile, proxyPort, onError }) {
    const browser = await puppeteer.launch({
      browser: "firefox",
      executablePath: findProgram(FIREFOX),
      userDataDir: profile,
      extraPrefsFirefox: { ...QUIET, ...FRUGAL, ...NO_BACK_CACHE, ...proxyPreferences(proxyPort) },
      // A released Firefox ignores `services.settings.server` without this variable.
      env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
      // No test reads the network events, and they cost time.
      networkEnabled: false,
      timeout: 120_000,
    });
    // In the first tab the address bar keeps the focus, and the page gets no focus events.
    const tab = await browser.newPage();
    await tab.evaluateOnNewDocument(logErrorsAsText);
    tab.on("pageerror", (error) => onError(String(error)));
    tab.on("console", (message) => message.type() === "error" && onError(message.text()));
    let frame = tab.mainFrame();
    return {
      goto: (url) => tab.goto(url),
      reload: () => tab.reload(),
      evaluate: (expression) => frame.evaluate(expression),
      clickAt: (x, y) => tab.mouse.click(x, y),
      async press(names) {
        const keys = names.map((name) => (name === "Space" ? " " : name));
        for (const key of keys) await tab.keyboard.down(key);
        for (const key of keys.toReversed()) await tab.keyboard.up(key);
      },
      chooseFile: async (selector, path) => (await frame.$(selector)).uploadFile(path),
      setSize: (width, height) => tab.setViewport({ width, height }),
      screenshot: () => tab.screenshot(),
      async useFrame(selector) {
        frame = selector ? await (await tab.$(selector)).contentFrame() : tab.mainFrame();
      },
      close: () => browser.close(),
    };
  },
};
