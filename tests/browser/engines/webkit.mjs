// Drives WebKitGTK's MiniBrowser over classic WebDriver. It has no headless mode, so it draws on an X server of its own.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { poll } from "./poll.mjs";
import { findProgram } from "./programs.mjs";
import { command, connect } from "./webdriver.mjs";

const WEBDRIVER = { variable: "WEBKIT_WEBDRIVER", names: ["WebKitWebDriver"], debianPackage: "webkit2gtk-driver" };
const XVFB = { variable: "XVFB", names: ["Xvfb"], debianPackage: "xvfb" };

/** The toolbar keeps the window 447 pixels wide. With narrow buttons the window gets as narrow as a phone. */
const NARROW_TOOLBAR = "* { min-width: 0; margin: 0; padding: 0; border-width: 0; }";

/** Starts a program. `stop` ends it and waits for that. */
async function startProgram(path, args, options) {
  const child = spawn(path, args, options);
  await once(child, "spawn");
  const kill = () => child.kill();
  // A test file that crashes must not leave the program running.
  process.once("exit", kill);
  const ended = once(child, "exit").finally(() => process.off("exit", kill));
  const stop = () => {
    kill();
    return ended;
  };
  return { child, ended, stop };
}

/** Starts an X server. It chooses a free display, and writes the number once it accepts clients. */
async function startDisplay() {
  const args = ["-displayfd", "1", "-screen", "0", "1920x1200x24", "-nolisten", "tcp", "-noreset"];
  const { child, ended, stop } = await startProgram(findProgram(XVFB), args, { stdio: ["ignore", "pipe", "ignore"] });
  const [number] = await Promise.race([once(child.stdout, "data"), ended.then(() => [])]);
  if (!number) throw new Error("Xvfb ended before it opened a display.");
  return { name: `:${String(number).trim()}`, stop };
}

/** WebKitWebDriver cannot choose a port itself. */
async function freePort() {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

async function startWebDriver(display, profile) {
  await mkdir(join(profile, "gtk-3.0"), { recursive: true });
  await writeFile(join(profile, "gtk-3.0", "gtk.css"), NARROW_TOOLBAR);
  const env = {
    ...process.env,
    DISPLAY: display,
    GDK_BACKEND: "x11",
    GSETTINGS_BACKEND: "memory",
    NO_AT_BRIDGE: "1",
    XDG_CACHE_HOME: profile,
    XDG_CONFIG_HOME: profile,
    XDG_DATA_HOME: profile,
    // Xvfb has no graphics card, and OpenGL in software is slow.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    // In WebKitGTK 2.50.6 on x86-64, a signal can corrupt the values of either WebAssembly interpreter.
    // The page then crashes by chance. Without them, WebKit compiles each module at once.
    JSC_useWasmIPInt: "false",
    JSC_useWasmLLInt: "false",
  };
  const port = await freePort();
  const { stop } = await startProgram(findProgram(WEBDRIVER), ["--host=127.0.0.1", `--port=${port}`], { env, stdio: "ignore" });
  return { origin: `http://127.0.0.1:${port}`, stop };
}

/**
 * Runs in the page. Returns the errors since the last call.
 * Classic WebDriver reports no errors, so the first call in a document starts to listen. Earlier errors go unseen.
 */
function takeErrors() {
  if (!globalThis.uncaughtErrors) {
    globalThis.uncaughtErrors = [];
    const note = (error) => globalThis.uncaughtErrors.push(String(error));
    addEventListener("error", (event) => note(event.error ?? event.message));
    addEventListener("unhandledrejection", (event) => note(event.reason));
    addEventListener("securitypolicyviolation", (event) => note(`${event.violatedDirective} blocks ${event.blockedURI}`));
    console.error = (...parts) => note(parts.join(" "));
  }
  return globalThis.uncaughtErrors.splice(0);
}

/** Adds what classic WebDriver lacks: the page's errors, and a size that leaves out the toolbar. */
async function controlsOf(browser, onError) {
  const evaluate = async (expression) => {
    const [errors, value] = await browser.execute(`return Promise.all([(${takeErrors})(), ${expression}]);`);
    errors.forEach(onError);
    return value;
  };
  const toolbarHeight = (await browser.windowRect()).height - await evaluate("innerHeight");
  return { ...browser, evaluate, setSize: (width, height) => browser.windowRect({ width, height: height + toolbarHeight }) };
}

/** @type {import("./driver.mjs").Engine} */
export const webkit = {
  name: "WebKit",
  unavailable: process.platform !== "linux" && "WebKitGTK and its WebDriver exist only on Linux",
  // Under automation, WebKitGTK keeps storage, caches and service workers in memory only.
  keepsProfile: false,
  async start({ profile, proxyPort, onError }) {
    const programs = [];
    const stopPrograms = async () => {
      for (const program of programs.toReversed()) await program.stop();
    };
    try {
      const display = await startDisplay();
      programs.push(display);
      const webDriver = await startWebDriver(display.name, profile);
      programs.push(webDriver);
      await poll("WebKitWebDriver to listen", () => command(`${webDriver.origin}/status`));
      const proxy = `127.0.0.1:${proxyPort}`;
      const browser = await connect(webDriver.origin, {
        proxy: { proxyType: "manual", httpProxy: proxy, sslProxy: proxy, noProxy: ["127.0.0.1"] },
      });
      return { ...await controlsOf(browser, onError), close: () => browser.close().finally(stopPrograms) };
    } catch (error) {
      await stopPrograms();
      throw error;
    }
  },
};
