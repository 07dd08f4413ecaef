// Tests retries and failover.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import net from "node:net";
import * as latchkey from "../latchkey.mjs";
import { api, jsonResponse, scenario, SILENCE, status, until } from "./support.mjs";

scenario("calls time out without a server", async ({ name, connect, proxy }) => {
  const checks = ["http://127.0.0.1:1", await proxy(() => SILENCE)].flatMap((url) => {
    const client = new latchkey.Client(url, { retryTimeout: Infinity }); // never closed, so a leak would block the exit
    return [client.lock(name).tryAcquire(100), client.view(name).ready(100), connect(url).election(name).campaign({ timeout: 100 })];
  });
  await Promise.all(checks.map((call) => assert.rejects(call, latchkey.UnavailableError)));
});

scenario("a write with an unknown outcome is not repeated", async ({ name, connect, proxy }) => {
  let requests = 0;
  const url = await proxy(() => ++requests && status(503));
  await assert.rejects(connect(url).publish(name + "/key", "1"), { kind: "outcome-unknown" });
  assert.equal(requests, 1);
});

scenario("a slow session request continues during its retries", async ({ name, connect, proxy }) => {
  const session = await api("POST", "leases", { ttlMs: 30_000 });
  const sockets = [];
  const url = await proxy((request, socket) => {
    if (!request.includes("/leases ")) return undefined;
    if (sockets.push(socket) === 2) sockets[0].write(jsonResponse(201, session));
    return SILENCE;
  });
  assert.ok(await connect(url).lock(name).tryAcquire(6_000));
});

scenario("an error page is attributed to the proxy", async ({ name, connect, proxy }) => {
  const html = (code) => `HTTP/1.1 ${code} Status\r\nContent-Length: 6\r\n\r\n<html>`;
  const pages = [200, 403, 404, 413, 502, 503, 504].map(html);
  for (const page of [...pages, jsonResponse(409, { type: "changed-since" }), status(200)]) {
    await assert.rejects(connect(await proxy(() => page)).publish(name + "/key", "1"), /from a proxy/);
  }
});

scenario("a lease fails over after an error page", async ({ name, connect, proxy }) => {
  let renewed = false;
  const broken = await proxy((request) => (request.includes("/keep-alive") ? status(410) : undefined));
  const working = await proxy((request) => void (renewed ||= request.includes("/keep-alive")));
  const lease = await connect([broken, working], { sessionTimeout: 10_000 }).lock(name).acquire();
  await until(() => renewed || !lease.valid());
  assert.ok(lease.valid());
});

scenario("the failed address of a host is tried last", async ({ name, connect, proxy }) => {
  const { port } = new URL(await proxy(() => jsonResponse(404, { type: "urn:latchkey:problem:not-found" })));
  const silent = net.createServer((socket) => socket.on("error", () => socket.destroy()).resume());
  await once(silent.listen(port, "127.0.0.2"), "listening");
  const { lookup } = dns;
  const both = ["127.0.0.2", "127.0.0.1"].map((address) => ({ address, family: 4 }));
  dns.lookup = (host, ...rest) => (host === "cluster.test" ? setImmediate(rest[1], null, both) : lookup(host, ...rest));
  try {
    assert.equal(await connect(`http://cluster.test:${port}`, { retryTimeout: 6_000 }).read(name + "/key"), null);
  } finally {
    dns.lookup = lookup;
    silent.close();
  }
});

scenario("errors name the scope and the HTTP port", async ({ name, connect, proxy }) => {
  const denied = jsonResponse(403, { type: "urn:latchkey:problem:not-allowed" });
  const url = await proxy((request) => (/\/acquire|\/locks\?/.test(request) ? denied : undefined));
  await assert.rejects(connect(url).election(name).leader(), /LATCHKEY_SCOPE/);
  await assert.rejects(connect(url).lock(name).acquire(), /LATCHKEY_SCOPE/);
  const clientPort = await proxy((_request, socket) => socket.destroy() && SILENCE);
  await assert.rejects(connect(clientPort).publish(name + "/key", "1"), /not the client port/);
});
