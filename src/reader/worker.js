// Reads a lesson file, or homework. It runs in a worker, so that a long check or a crash leaves the page usable.

import start, { read, unpack } from "./lockscope.js";

// Streaming compilation would need a MIME type that some servers do not send.
const download = fetch("lockscope_bg.wasm").then((response) => response.arrayBuffer()).catch(() => null);
let started;

addEventListener("message", async ({ data: [name, content] }) => {
  const bytes = await download;
  if (!bytes) {
    // The page tells the learner. A download also fails when the learner leaves the page, which is no error to log.
    postMessage(null);
    return;
  }
  try {
    started ??= start({ module_or_path: bytes });
    await started;
    postMessage(content.homework ? unpack(name, content.homework) : read(name, content));
  } catch (error) {
    console.error(error);
    postMessage(null);
  }
});
