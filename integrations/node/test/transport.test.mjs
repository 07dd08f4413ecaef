// Tests connections.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import net from "node:net";
import { api, jsonResponse, runInstance, scenario, status, until } from "./support.mjs";

scenario("reads share a connection, and a write opens its own", async ({ name, connect, proxy }) => {
  const sockets = new Set();
  const client = connect(await proxy((_request, socket) => void sockets.add(socket)));
  await client.read(name + "/key");
  await client.read(name + "/key");
  assert.equal(sockets.size, 1);
  await client.publish(name + "/key", "1");
  assert.equal(sockets.size, 2);
  await client.close();
  await until(() => [...sockets].every((socket) => socket.destroyed));
});

scenario("a heartbeat needs no new connection", async ({ name, connect, proxy }) => {
  const opened = new Set();
  let heartbeat;
  const url = await proxy((request, socket) => {
    if (request.includes("/keep-alive")) heartbeat = socket;
    else opened.add(socket);
  });
  await connect(url, { sessionTimeout: 10_000 }).lock(name).acquire();
  await until(() => heartbeat);
  assert.ok(opened.has(heartbeat));
});

scenario("a view loads a page that takes longer than its timeout", async ({ name, connect }) => {
  const page = { reset: true, cursor: "1", changes: [{ key: "key", value: "1", encoding: "utf-8", version: 1 }] };
  const server = http.createServer().once("request", (_request, response) => {
    const rest = [...JSON.stringify(page)];
    const link = setInterval(() => (rest.length ? response.write(rest.shift()) : response.end()), 3_500 / rest.length);
    response.on("close", () => clearInterval(link));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const view = connect(`http://127.0.0.1:${server.address().port}`).view(name);
    await until(() => view.state !== "LOADING" || view.failure);
    assert.equal(view.get("key", ""), "1");
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

scenario("an idle connection expires", async ({ name, connect }) => {
  // This server has no idle timeout, so only the client can close the connection.
  const notFound = jsonResponse(404, { type: "urn:latchkey:problem:not-found" });
  const server = net.createServer((socket) => socket.on("data", () => socket.write(notFound)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const start = performance.now();
    const client = connect(`http://127.0.0.1:${server.address().port}`, { sessionTimeout: 2_000 });
    const [[socket]] = await Promise.all([once(server, "connection"), client.read(name + "/key")]);
    await until(() => socket.destroyed);
    assert.ok(performance.now() - start > 900, "the client did not keep the connection for a second");
  } finally {
    server.close();
  }
});

scenario("a retry uses a new connection", async ({ name, connect, proxy }) => {
  const sockets = [];
  const url = await proxy((_request, socket) => (sockets.push(socket) === 1 ? status(503) : undefined));
  await connect(url).read(name + "/key");
  assert.notEqual(sockets[1], sockets[0]);
});

scenario("every address of a host name is tried, whatever the default of the process", async ({ name, proxy, publish }) => {
  await publish("key", "1");
  const { port } = new URL(await proxy(() => undefined));
  const setup = `
    import dns from "node:dns";
    import net from "node:net";
    net.setDefaultAutoSelectFamily(false);
    const clientPort = net.createServer((socket) => socket.end("http:${port}"));
    await new Promise((listening) => clientPort.listen(0, "127.0.0.1", listening));
    const both = [{ address: "::1", family: 6 }, { address: "127.0.0.1", family: 4 }];
    dns.lookup = (host, options, done) => process.nextTick(done, null, both);
    delete process.env.LATCHKEY_API;
    process.env.LATCHKEY_SERVER = "localhost:" + clientPort.address().port`;
  for (const url of [`http://localhost:${port}`, ""]) {
    assert.equal(await runInstance(name, "stopped", "process.exit(0)", undefined, { setup, url }), 0);
    assert.deepEqual((await api("GET", `namespaces/${name}/delivery`)).clients, []);
  }
});
