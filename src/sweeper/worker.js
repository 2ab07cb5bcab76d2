// Does one job for each message. The page ends the worker to stop it.

import start, { work } from "./lockscope.js";

addEventListener("message", ({ data: [order, job] }) => {
  try {
    postMessage(work(order, job));
  } catch (error) {
    console.error(error);
    fail();
  }
});

// The page tells the learner. A download also fails when the learner leaves the page, which is no error to log.
const fail = () => postMessage(null);

const download = async (cache) => (await fetch("lockscope_bg.wasm", { cache })).arrayBuffer();

// Streaming compilation would need a MIME type that some servers do not send. The empty reply asks for the first jobs.
download("default")
  // In a private window, Chromium's cache can fail while several workers fetch one large module.
  .catch(() => download("no-store"))
  .then((bytes) => start({ module_or_path: bytes }))
  .then(() => postMessage(""), fail);
