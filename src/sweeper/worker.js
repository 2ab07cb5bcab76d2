// Measures points of a sweep, one for each message. The page ends the worker to stop it.

import start, { measure } from "./lockscope.js";

addEventListener("message", ({ data: [plan, point] }) => {
  try {
    postMessage(measure(plan, Number(point)));
  } catch (error) {
    fail(error);
  }
});

function fail(error) {
  console.error(error);
  postMessage(null);
}

// Streaming compilation would need a MIME type that some servers do not send. The empty reply asks for the first points.
fetch("lockscope_bg.wasm")
  .then(async (response) => start({ module_or_path: await response.arrayBuffer() }))
  .then(() => postMessage(""), fail);
