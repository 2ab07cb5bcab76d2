// A client for classic WebDriver (https://www.w3.org/TR/webdriver2/), with the few commands that the tests need.

import { PATIENCE_MS } from "./poll.mjs";

/** The code points of named keys, from the specification's section "Keyboard actions". */
const KEYS = {
  Backspace: "\uE003", Tab: "\uE004", Enter: "\uE006", Shift: "\uE008", Control: "\uE009", Alt: "\uE00A", Escape: "\uE00C",
  Space: "\uE00D", PageUp: "\uE00E", PageDown: "\uE00F", End: "\uE010", Home: "\uE011",
  ArrowLeft: "\uE012", ArrowUp: "\uE013", ArrowRight: "\uE014", ArrowDown: "\uE015",
};

/** Sends a command and returns its value. A command with a body is a POST. */
export async function command(url, body, method = body ? "POST" : "GET") {
  const response = await fetch(url, { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(PATIENCE_MS) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`WebDriver: ${value.error}: ${value.message}`);
  return value;
}

/** Starts a browser through the driver at `origin`. */
export async function connect(origin, capabilities) {
  const { sessionId } = await command(`${origin}/session`, { capabilities: { alwaysMatch: capabilities } });
  const url = `${origin}/session/${sessionId}`;
  const send = (path, body) => command(`${url}/${path}`, body);
  const find = (selector) => send("element", { using: "css selector", value: selector });
  const perform = (type, actions) => send("actions", { actions: [{ type, id: type, actions }] });
  return {
    goto: (address) => send("url", { url: address }),
    reload: () => send("refresh", {}),
    execute: (script) => send("execute/sync", { script, args: [] }),
    clickAt: (x, y) => perform("pointer", [
      { type: "pointerMove", x, y, duration: 0 }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 },
    ]),
    press(keys) {
      const values = keys.map((key) => KEYS[key] ?? key);
      const strokes = (type, all) => all.map((value) => ({ type, value }));
      return perform("key", [...strokes("keyDown", values), ...strokes("keyUp", values.toReversed())]);
    },
    async chooseFile(selector, path) {
      const [id] = Object.values(await find(selector));
      await send(`element/${id}/value`, { text: path });
    },
    windowRect: (rect) => send("window/rect", rect),
    screenshot: async () => Buffer.from(await send("screenshot"), "base64"),
    useFrame: async (selector) => send("frame", { id: selector && await find(selector) }),
    close: () => command(url, undefined, "DELETE"),
  };
}
