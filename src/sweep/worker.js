// Measures points of a sweep, one for each message. The page ends the worker to stop it.

import start, { measure } from "./lockscope.js";

// Streaming compilation would need a MIME type that some servers do not send.
const started = fetch("lockscope_bg.wasm").then(async (response) => start({ module_or_path: await response.arrayBuffer() }));

addEventListener("message", async ({ data: [plan, point] }) => {
  try {
    await started;
    postMessage(measure(plan, Number(point)));
  } catch (error) {
    console.error(error);
    postMessage(null);
  }
});
