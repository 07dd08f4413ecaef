// Serves the built site on loopback. 'vitepress preview' would listen on all interfaces.
import { once } from "node:events";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import sirv from "sirv";
import { BASE, OUTPUT } from "./pages.mjs";

/** Starts a server on a free port. */
export async function serve() {
  const files = sirv(OUTPUT, { dev: true });
  const server = createServer((request, response) => {
    if (request.url?.startsWith(BASE)) {
      request.url = request.url.slice(BASE.length - 1);
      files(request, response);
    } else {
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { server, url: `http://127.0.0.1:${port}${BASE}` };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  console.log(`docs: serving ${(await serve()).url} (press Ctrl-C to stop)`);
}
