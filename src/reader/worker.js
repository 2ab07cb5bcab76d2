// Reads one lesson file. It runs in a worker, so that a long check or a crash leaves the page usable.

import start, { read } from "./lockscope.js";

addEventListener("message", async ({ data: [name, bytes] }) => {
  try {
    // Streaming compilation would need a MIME type that some servers do not send.
    const response = await fetch("lockscope_bg.wasm");
    await start({ module_or_path: await response.arrayBuffer() });
    postMessage(read(name, bytes));
  } catch (error) {
    console.error(error);
    postMessage(null);
  }
});
