// Reads a lesson file, or homework. It runs in a worker, so that a long check or a crash leaves the page usable.

import start, { read, unpack } from "./lockscope.js";

let started;

addEventListener("message", async ({ data: [name, content] }) => {
  try {
    // Streaming compilation would need a MIME type that some servers do not send.
    started ??= start({ module_or_path: fetch("lockscope_bg.wasm").then((response) => response.arrayBuffer()) });
    await started;
    postMessage(content.homework ? unpack(name, content.homework) : read(name, content));
  } catch (error) {
    console.error(error);
    postMessage(null);
  }
});
