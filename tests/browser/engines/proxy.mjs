// A proxy that forwards nothing. The browsers use it for every host but 127.0.0.1, so no request leaves the machine.

import { once } from "node:events";
import { createServer } from "node:http";

/** Starts the proxy on a free port. `refused` lists what the browser asked for. */
export async function refusingProxy() {
  const refused = [];
  const server = createServer((request, response) => {
    refused.push(request.url);
    response.writeHead(403).end();
  });
  server.on("connect", (request, socket) => {
    refused.push(request.url);
    socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const close = () => {
    server.closeAllConnections();
    return new Promise((resolve) => server.close(resolve));
  };
  return { port: server.address().port, refused, close };
}
