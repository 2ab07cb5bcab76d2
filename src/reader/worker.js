// Reads a lesson file, or homework. It runs in a worker, so that a long check or a crash leaves the page usable.

import start, { read, unpack } from "./lockscope.js";

let started;

addEventListener("message", async ({ data: [name, content] }) => {
  // Streaming compilation would need a MIME type that some servers do not send.
  started ??= start({ module_or_path: fetch("lockscope_bg.wasm").then((response) => response.arrayBuffer()) });
  try {
    await started;
  } catch {
    // The page tells the learner. A download also fails when the learner leaves the page, which is no error to log.
    postMessage(null);
    return;
  }
  try {
    postMessage(content.homework ? unpack(name, content.homework) : read(name, content));
  } catch (error) {
    console.error(error);
    postMessage(null);
  }
});
