// Tests against the server in LATCHKEY_API. Run with: node test/latchkey.test.mjs
// The process exits only if no test leaves a handle open.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createCipheriv, randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import net from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import * as latchkey from "../latchkey.mjs";

const API = process.env.LATCHKEY_API;
const LONG = 120_000; // no wait that is expected to succeed should time out on a loaded machine
const SILENCE = "";
const status = (code) => `HTTP/1.1 ${code} Error\r\nContent-Length: 0\r\n\r\n`;

function jsonResponse(code, body) {
  const text = JSON.stringify(body);
  return `HTTP/1.1 ${code} Status\r\nContent-Length: ${text.length}\r\n\r\n${text}`;
}

async function api(method, path, body) {
  const request = { method, headers: { "Content-Type": "application/json" }, body: body && JSON.stringify(body) };
  const response = await fetch(`${API}/api/v1/${path}`, request);
  const text = await response.text();
  assert.ok(response.ok, text);
  return JSON.parse(text || "null");
}

async function until(condition) {
  for (const end = performance.now() + LONG; !(await condition()); await pause(20)) {
    assert.ok(performance.now() < end, `still false: ${condition}`);
  }
}

/** Runs a test with a unique lock and namespace name, and closes its clients and proxies. */
function scenario(title, body) {
  test(title, async () => {
    const name = "node-" + randomUUID();
    const cleanups = [];
    const logged = [];
    const logger = { warn: (line) => logged.push(line), error: (line) => logged.push(line) };
    const connect = (url = API, options = {}) => {
      const client = new latchkey.Client(url, { sessionTimeout: 30_000, retryTimeout: LONG, logger, ...options });
      cleanups.unshift(() => client.close());
      return client;
    };
    /** Forwards to the server, unless `rule(request, socket)` returns a response or SILENCE. */
    const proxy = async (rule) => {
      const server = net.createServer((socket) => {
        socket.on("error", () => socket.destroy());
        const upstream = net.connect(new URL(API).port, new URL(API).hostname);
        upstream.on("error", () => socket.destroy()).pipe(socket);
        socket.on("close", () => upstream.destroy());
        socket.on("data", (request) => {
          const response = rule(String(request), socket);
          if (response === undefined) upstream.write(request);
          else socket.write(response);
        });
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      cleanups.push(() => server.close());
      return `http://127.0.0.1:${server.address().port}`;
    };
    const queued = (length) =>
      until(async () => {
        const { locks } = await api("GET", `locks?path=/locks/${name}&consistency=linearizable`);
        return (locks[0] ? locks[0].holders.length + locks[0].waiting : 0) === length;
      });
    const states = (...expected) =>
      until(async () => {
        const { clients } = await api("GET", `namespaces/${name}/delivery`);
        return String(clients.map((each) => each.state)) === String(expected);
      });
    const client = connect();
    const publish = (key, value) => client.publish(`${name}/${key}`, value);
    try {
      await body({ name, client, connect, proxy, queued, states, publish, logged });
    } finally {
      for (const cleanup of cleanups) await cleanup();
    }
  });
}

scenario("the scope precedes the names of locks and elections", async ({ name, connect }) => {
  const [scoped, plain] = [connect(API, { scope: name }), connect()];
  await scoped.lock("job").acquire();
  await scoped.election("job").campaign();
  await assert.rejects(plain.lock(`${name}/job`).acquire({ timeout: 0 }), latchkey.LockTimeoutError);
  assert.ok(await scoped.election("job").leader());
  assert.ok(await plain.election(`${name}/job`).leader());
  assert.throws(() => connect(API, { scope: "a/b" }), TypeError);
});

scenario("withLock returns the result, and releases the lock after a failure", async ({ name, client }) => {
  const first = await client.withLock(name, async (lease) => lease);
  assert.ok(first.signal.aborted);
  await assert.rejects(client.withLock(name, () => Promise.reject(new RangeError())), RangeError);
  assert.ok((await client.lock(name).acquire()).token > first.token);
});

scenario("a waiter skips a read-only server, and logs if all are", async ({ name, connect, proxy, logged }) => {
  const readOnly = jsonResponse(503, { type: "urn:latchkey:problem:read-only", detail: "the disk is full" });
  const url = await proxy((request) => (request.includes("/acquire") && !logged.length ? readOnly : undefined));
  await connect([url, API]).withLock(name, () => assert.deepEqual(logged, []), { timeout: LONG });
  await connect(url).withLock(name, () => assert.match(logged[0], /the disk is full/), { timeout: LONG });
});

scenario("unknown and misplaced options are rejected", async ({ name, client }) => {
  assert.throws(() => client.lock(name, { timeout: 300 }), { name: "TypeError", message: /belongs to acquire/ });
  const lock = client.lock(name);
  await assert.rejects(lock.acquire(300), TypeError);
  await assert.rejects(lock.acquire({ shared: true }), { name: "TypeError", message: /belongs to client.lock/ });
  await assert.rejects(lock.withLock(() => {}, { shared: true }), TypeError);
  await assert.rejects(client.election(name).campaign(300), TypeError);
  await assert.rejects(client.publish(name + "/key", "1", { version: 1 }), TypeError);
  await client.withLock(name, () => {}, { shared: true, timeout: LONG });
  assert.ok((await [name].map(client.lock, client)[0].acquire({ shared: false })).valid());
});

scenario("a minimum hold outlasts the release", async ({ name, client }) => {
  await client.withLock(name, () => {}, { minHold: 3_600_000 });
  assert.equal(await client.lock(name).tryAcquire(), null);
  assert.throws(() => client.lock(name, { minHold: "30s" }), TypeError);
});

scenario("shared holders exclude only an exclusive one", async ({ name, client, queued }) => {
  const readers = await Promise.all([1, 2].map(() => client.lock(name, { shared: true }).acquire()));
  const writer = client.lock(name).acquire();
  await queued(3);
  await Promise.all([...readers.map((lease) => lease.release()), writer]);
});

scenario("an aborted wait leaves the queue", async ({ name, client, queued }) => {
  await client.lock(name).acquire();
  const controller = new AbortController();
  const waiter = client.lock(name).acquire({ signal: controller.signal });
  await queued(2);
  controller.abort();
  await assert.rejects(waiter, { name: "AbortError" });
  await queued(1);
});

scenario("close cancels waits and releases locks", async ({ name, client, queued }) => {
  const lease = await client.lock(name).acquire();
  const waiter = assert.rejects(client.lock(name).acquire(), latchkey.CancelledError);
  await queued(2);
  await Promise.all([client.close(), waiter]);
  assert.equal(lease.valid(), false);
  await queued(0);
});

scenario("calls time out without a server", async ({ name, connect, proxy }) => {
  const checks = ["http://127.0.0.1:1", await proxy(() => SILENCE)].flatMap((url) => {
    const client = new latchkey.Client(url, { retryTimeout: Infinity }); // never closed, so a leak would block the exit
    return [client.lock(name).tryAcquire(100), client.view(name).ready(100), connect(url).election(name).campaign({ timeout: 100 })];
  });
  await Promise.all(checks.map((call) => assert.rejects(call, latchkey.UnavailableError)));
});

scenario("the deprecated option patience sets the retry timeout", async ({ name, proxy }) => {
  const url = await proxy(() => SILENCE);
  assert.throws(() => new latchkey.Client(url, { patience: NaN }), /retryTimeout/);
  await assert.rejects(new latchkey.Client(url, { patience: 1 }).lock(name).acquire(), latchkey.UnavailableError);
});

scenario("a lock survives one unanswered heartbeat", async ({ name, connect, proxy }) => {
  let heartbeats = 0;
  const url = await proxy((request) => (request.includes("/keep-alive") && ++heartbeats === 1 ? SILENCE : undefined));
  const lease = await connect(url, { sessionTimeout: 10_000 }).lock(name).acquire();
  await until(() => heartbeats > 1 || !lease.valid());
  assert.ok(heartbeats > 1);
});

scenario("a lease ends a sixth of the session timeout before the server expires it", async ({ name, connect }) => {
  const lease = await connect(API, { sessionTimeout: 12_000 }).lock(name).acquire();
  const firstDeadline = performance.now() + lease.remaining();
  assert.ok(lease.remaining() <= 10_000);
  await until(() => performance.now() + lease.remaining() > firstDeadline + 1_000);
  assert.ok(lease.valid() && lease.remaining() <= 10_000, "the margin also applies to a renewal");
});

scenario("a release is recorded as a release", async ({ name, client }) => {
  await client.withLock(name, () => {});
  const { holds } = await api("GET", `locks/history?path=/locks/${name}&consistency=linearizable`);
  assert.equal(String(holds.map((hold) => hold.outcome)), "RELEASED");
});

scenario("a lost lock reports its reason, aborts the signal and fails withLock", async ({ name, connect, proxy, logged }) => {
  const url = await proxy((request) => (request.includes("/keep-alive") ? status(401) : undefined));
  const work = (lease) => {
    lease.onLost(() => Promise.reject(new Error("broken callback")));
    return once(lease.signal, "abort");
  };
  const lost = { name: "LeaseLostError", message: /heartbeat was rejected.*401/ };
  await assert.rejects(connect(url, { sessionTimeout: 4000 }).withLock(name, work), lost);
  await until(() => logged.some((line) => line.includes("broken callback")));
  assert.ok(logged.some((line) => line.includes(`${name} was lost (the heartbeat was rejected`)));
});

scenario("a grant after a failed request is confirmed", async ({ name, connect, proxy }) => {
  let requests = 0;
  const url = await proxy((request) => (request.includes("/acquire") && ++requests === 1 ? status(503) : undefined));
  await connect(url).lock(name).acquire();
  assert.ok(requests >= 3);
});

scenario("publishing checks the version", async ({ name, client }) => {
  const key = name + "/pool.max";
  assert.equal(await client.read(key), null);
  assert.equal(await client.publish(key, "20", { ifVersion: 0 }), 1);
  await assert.rejects(client.publish(key, "30", { ifVersion: 0 }), latchkey.VersionConflictError);
  assert.equal(await client.publish(key, "30", { ifVersion: 1 }), 2);
  assert.deepEqual(await client.read("/config/" + key), { value: "30", version: 2 });
});

scenario("reads share a connection, and a write opens its own", async ({ name, connect, proxy }) => {
  const sockets = new Set();
  const client = connect(await proxy((_request, socket) => void sockets.add(socket)));
  await client.read(name + "/key");
  await client.read(name + "/key");
  assert.equal(sockets.size, 1);
  await client.publish(name + "/key", "1");
  assert.equal(sockets.size, 2);
  await until(() => [...sockets].every((socket) => socket.destroyed));
});

scenario("an idle connection expires", async ({ name, connect }) => {
  // This server has no idle timeout, so only the client can close the connection.
  const notFound = jsonResponse(404, { type: "urn:latchkey:problem:not-found" });
  const server = net.createServer((socket) => socket.on("data", () => socket.write(notFound)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const start = performance.now();
    const client = connect(`http://127.0.0.1:${server.address().port}`);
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

scenario("a write with an unknown outcome is not repeated", async ({ name, connect, proxy }) => {
  let requests = 0;
  const url = await proxy(() => ++requests && status(503));
  await assert.rejects(connect(url).publish(name + "/key", "1"), { kind: "outcome-unknown" });
  assert.equal(requests, 1);
});

scenario("prefixes use the same syntax as the CLI", async ({ name, client, publish }) => {
  await publish("db/url", "x");
  await publish("db2", "y");
  for (const prefix of [`${name}/db`, `${name}/db/`, `/config/${name}/db`]) {
    assert.deepEqual((await client.view(prefix).ready(Infinity)).snapshot(), { url: "x" });
  }
  for (const prefix of ["", "/orders", "orders//db", "orders/../db"]) assert.throws(() => client.view(prefix), TypeError);
  await assert.rejects(client.view(name + "/db2").ready(LONG), /is a key/);
});

scenario("typed getters convert or reject the value", async ({ name, client, publish, states }) => {
  const values = { f: "1.5", b: "TRUE", d: "250ms", iso: "PT1M30S", j: "[1]", i: " 7\n" };
  for (const [key, value] of Object.entries(values)) await publish(key, value);
  const view = await client.view(name).ready(LONG);
  assert.deepEqual([view.getInt("i"), view.getNumber("f"), view.getBoolean("b"), view.getJson("j")], [7, 1.5, true, [1]]);
  assert.deepEqual([view.getDuration("d"), view.getDuration("iso"), view.getInt("no", 3)], [250, 90_000, 3]);
  assert.throws(() => view.getBoolean("i"), latchkey.InvalidValueError);
  await states("refused");
  view.accept("i");
  await states("applied");
});

scenario("an async listener delays the acknowledgment, and can reject the change", async ({ name, client, publish, states }) => {
  const view = await client.view(name).ready(LONG);
  const calls = [];
  const remove = view.onChange(() => new Promise((resolve, reject) => calls.push({ resolve, reject })));
  await publish("key", "1");
  await until(() => calls.length === 1);
  await publish("key", "2");
  await until(() => calls.length === 2);
  await states("pending");
  calls[0].resolve();
  calls[1].reject(new Error("too small"));
  await states("refused");
  remove();
  await publish("key", "3");
  await states("applied");
  await view.close();
  await states();
});

scenario("a recovered listener clears its failures, but not explicit rejections", async ({ name, client, publish }) => {
  const refused = (...keys) =>
    until(async () => {
      const { clients } = await api("GET", `namespaces/${name}/delivery`);
      return String(clients.flatMap((each) => [...each.refused, ...each.others]).map(({ key }) => key).sort()) === String(keys);
    });
  await publish("mode", "x");
  const view = await client.view(name).ready(LONG);
  view.refuse("mode", "unsupported");
  view.onChange((before, now) => BigInt(now.pool));
  view.onChange(() => {});
  await publish("pool", "boom");
  await publish("url", "u3");
  await refused("mode", "pool", "url");
  await publish("pool", "13");
  await refused("mode");
});

scenario("a gray release reaches the instance with the label", async ({ name, connect, publish, states }) => {
  await publish("key", "1");
  const open = (zone) => connect(API, { owner: zone, labels: { zone } }).view(name).ready(LONG);
  const views = [await open("a"), await open("b")];
  await api("POST", `namespaces/${name}/gray`, { labels: { zone: "b" }, changes: [{ key: "key", value: "2" }] });
  await states("applied", "gray");
  assert.deepEqual(views.map((view) => view.get("key")), ["1", "2"]);
  await api("DELETE", `namespaces/${name}/gray/1`);
  await states("applied", "applied");
  assert.equal(views[1].get("key"), "1");
});

const startGray = (name, ...changes) => api("POST", `namespaces/${name}/gray`, { labels: { zone: "a" }, changes });

async function grayReports(name) {
  const { clients } = await api("GET", `namespaces/${name}/gray/1`);
  return clients.map((each) => `${each.state} ${each.refused.map(({ key }) => key).sort()}`).join();
}

scenario("a repeated delivery keeps the reports and calls no listener", async ({ name, connect, publish, states }) => {
  await publish("key", "1");
  await publish("old", "1");
  await startGray(name, { key: "key", value: "2" }, { key: "old", delete: true });
  const view = await connect(API, { labels: { zone: "a" } }).view(name).ready(LONG);
  const changes = [];
  view.onChange((before, now) => changes.push(now));
  assert.deepEqual(view.snapshot(), { key: "2" });
  view.reportUnhealthy("errors");
  await until(async () => (await grayReports(name)) === "refused key,old");
  await api("PUT", `namespaces/${name}/gray/1`, { labels: { zone: "a" }, addresses: ["127.0.0.0/8", "::1"] });
  await until(async () => (await grayReports(name)) === "refused key,old");
  await api("DELETE", `namespaces/${name}/gray/1`);
  await states("applied");
  assert.deepEqual(changes, [{ key: "1", old: "1" }]);
});

/** Runs a program as an instance, sends it the signal once it is ready, and resolves to its exit code or signal. */
async function runInstance(name, owner, code, signal, { setup = "", url = API } = {}) {
  const program = `
    import { Client } from "${new URL("../latchkey.mjs", import.meta.url)}";
    ${setup};
    const client = new Client("${url}", { owner: "${owner}", labels: { zone: "a" } });
    await client.view("${name}").ready(${LONG});
    ${code};
    console.log("ready");`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program], { stdio: ["ignore", "pipe", "ignore"] });
  child.stdout.on("data", () => signal && child.kill(signal));
  const [exitCode, fatalSignal] = await once(child, "exit");
  return exitCode ?? fatalSignal;
}

scenario("a termination signal is a clean exit, also if a framework handles it", async ({ name, publish }) => {
  await publish("key", "1");
  const resend = "process.kill(process.pid, signal)";
  for (const [code, signal, outcome = signal] of [
    ["", "SIGTERM"],
    ["", "SIGINT"],
    [`process.once("SIGTERM", (signal) => ${resend})`, "SIGTERM"],
    [`process.once("SIGINT", (signal) => setTimeout(() => ${resend}, 20))`, "SIGINT"],
    [`process.once("SIGTERM", () => setTimeout(console.log, 20, "send a second signal"))`, "SIGTERM"],
    [`process.on("SIGINT", () => setTimeout(process.exit, 20, 0))`, "SIGINT", 0],
  ]) {
    assert.equal(await runInstance(name, "stopped", code, signal), outcome, code);
    assert.deepEqual((await api("GET", `namespaces/${name}/delivery`)).clients, [], code);
  }
});

scenario("only a cluster worker that its pool ends is recycled", async ({ name, publish, proxy }) => {
  await publish("key", "1");
  const directory = mkdtempSync(join(tmpdir(), "latchkey-"));
  const file = join(directory, "pool.mjs");
  try {
    for (const [stop, recycled] of [["kill()", true], ["disconnect()", true], ["send('exit')", false]]) {
      const requests = [];
      const url = await proxy((request) => void requests.push(request));
      const program = `
        import cluster from "node:cluster";
        import { Client } from "${new URL("../latchkey.mjs", import.meta.url)}";
        if (cluster.isPrimary) {
          const worker = cluster.fork().on("message", () => worker.${stop});
        } else {
          await new Client("${url}").view("${name}").ready(${LONG});
          process.on("message", () => process.exit(0)).on("disconnect", () => process.exit(0)).send("ready");
        }`;
      writeFileSync(file, program);
      await once(spawn(process.execPath, [file], { stdio: "ignore" }), "exit");
      assert.equal(requests.find((each) => each.includes('"closed":true')).includes("recycled: "), recycled, stop);
    }
  } finally {
    rmSync(directory, { recursive: true });
  }
});

scenario("an uncaught error or a failure status is a crash", async ({ name, publish, states }) => {
  await publish("key", "1");
  const programs = [
    "Promise.reject(new Error())",
    "process.exit(1)",
    "process.exitCode = 1; await client.close()",
    `process.on("uncaughtException", () => client.close()); setImmediate(() => { throw new Error(); })`,
  ];
  for (const [index, code] of programs.entries()) await runInstance(name, `crashed-${index}`, code);
  await states(...programs.map(() => "offline"));
});

scenario("a crash rejects the gray values", async ({ name, publish }) => {
  await publish("key", "1");
  await startGray(name, { key: "key", delete: true });
  assert.equal(await runInstance(name, "canary", "throw new Error()"), 1);
  assert.match(await grayReports(name), / key$/);
});

scenario("a view is stale during an outage and recovers", async ({ name, connect, proxy, publish }) => {
  let response;
  const view = await connect(await proxy(() => response), { retryTimeout: Infinity }).view(name).ready(LONG);
  response = status(503);
  await publish("key", "1"); // ends the long poll in flight
  await until(() => view.state === "STALE");
  response = undefined;
  await until(() => view.state === "LIVE" && view.get("key") === "1");
});

scenario("a rejected view backs off, and recovers", async ({ name, connect, proxy }) => {
  const times = [];
  const url = await proxy(() => (times.push(performance.now()) < 4 ? status(403) : undefined));
  const view = connect(url).view(name);
  await until(() => view.state === "LIVE");
  assert.ok(times[3] - times[2] > 1_900);
});

scenario("a reload removes a key only if a server confirms its deletion", async ({ name, connect, proxy, publish }) => {
  const reload = jsonResponse(200, { cursor: "", reset: true, more: false, changes: [] });
  // An earlier release rejects the field "held" with 400.
  for (const code of [403, 400]) {
    await publish("key", "1");
    let hidden = false;
    const url = await proxy((request) => {
      if (!hidden) return undefined;
      return request.includes('"held"') ? status(code) : request.startsWith("GET") ? status(403) : reload;
    });
    const view = await connect(url).view(name).ready(LONG);
    hidden = true;
    view.refuse("key", "ends the long poll in flight");
    await until(() => view.failure || !view.get("key"));
    assert.deepEqual([view.get("key"), view.state, view.failure?.status], ["1", "STALE", 403]);
    await api("POST", `namespaces/${name}/releases`, { changes: [{ key: "key", delete: true }] });
    hidden = false;
    await until(() => view.state === "LIVE");
    assert.deepEqual([view.snapshot(), view.failure], [{}, undefined]);
  }
});

scenario("a view works with a server that predates subscriptions", async ({ name, connect, proxy, publish }) => {
  await publish("db/a", "1");
  const url = await proxy((request) => (request.includes("/subscriptions") ? status(405) : undefined));
  const view = await connect(url).view(name + "/db").ready(LONG);
  await publish("db2", "other");
  await publish("db/b", "2");
  await until(() => JSON.stringify(view.snapshot()) === '{"a":"1","b":"2"}');
});

scenario("every address of a host name is tried, also on Node.js 18", async ({ name, proxy, publish }) => {
  await publish("key", "1");
  const { port } = new URL(await proxy(() => undefined));
  const setup = `
    import dns from "node:dns";
    import net from "node:net";
    net.setDefaultAutoSelectFamily?.(false);
    const clientPort = net.createServer((socket) => socket.end("http:${port}"));
    await new Promise((listening) => clientPort.listen(0, "127.0.0.1", listening));
    const both = [{ address: "::1", family: 6 }, { address: "127.0.0.1", family: 4 }];
    dns.lookup = (host, { all }, done) => process.nextTick(done, null, all ? both : "::1", 6);
    delete process.env.LATCHKEY_API;
    process.env.LATCHKEY_SERVER = "localhost:" + clientPort.address().port`;
  for (const url of [`http://localhost:${port}`, ""]) {
    assert.equal(await runInstance(name, "stopped", "process.exit(0)", undefined, { setup, url }), 0);
    assert.deepEqual((await api("GET", `namespaces/${name}/delivery`)).clients, []);
  }
});

// Encrypted values

const VECTORS = JSON.parse(readFileSync(new URL("../../../testing/cipher-vectors.json", import.meta.url), "utf8"));
const WITH_KEY = { cipherKey: VECTORS.keys, labels: { zone: "a" } };
const [FIRST] = VECTORS.values;
const UNDECRYPTABLE = VECTORS.invalidValues[0].value;

/** @param {string} text */
function encrypt(text) {
  const nonce = randomBytes(12);
  const cipher = createCipheriv("aes-256-gcm", Buffer.from(VECTORS.keys.split("\n")[0], "base64"), nonce);
  return "{cipher}" + Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString("base64");
}

/** @param {Record<string, string>} variables */
function clientWithEnvironment(variables) {
  Object.assign(process.env, variables);
  try {
    return new latchkey.Client(API, { sessionTimeout: 30_000, retryTimeout: LONG });
  } finally {
    for (const variable of Object.keys(variables)) delete process.env[variable];
  }
}

const delivery = async (name) => JSON.stringify(await api("GET", `namespaces/${name}/delivery`));
const reported = (name, reason) => until(async () => (await delivery(name)).includes(reason));

scenario("decrypts the shared vectors", async ({ name, connect, states }) => {
  const { values, invalidValues } = VECTORS;
  const changes = [...values, ...invalidValues].map(({ value }, index) => ({ key: String(index), value }));
  await api("POST", `namespaces/${name}/releases`, { changes });
  const client = connect(API, WITH_KEY);
  const view = await client.view(name).ready(LONG);
  assert.deepEqual(view.snapshot(), { ...values.map((each) => each.plaintext) });
  for (const each of values) assert.equal(client.decrypt(each.value), each.plaintext, each.name);
  for (const [index, each] of invalidValues.entries()) {
    const key = String(values.length + index);
    const error = { name: "InvalidValueError", message: new RegExp(each.error) };
    assert.throws(() => view.get(key, "fallback"), error, each.name);
    await assert.rejects(client.read(`${name}/${key}`), error, each.name);
  }
  await states("refused");
});

scenario("reads the shared key files", async ({ connect }) => {
  const directory = mkdtempSync(join(tmpdir(), "latchkey-"));
  const cipherKeyFile = join(directory, "key");
  try {
    assert.throws(() => connect(API, { cipherKeyFile }), /no such file/);
    for (const { name, text, encoding } of VECTORS.keyFiles) {
      writeFileSync(cipherKeyFile, text, encoding);
      const client = clientWithEnvironment({ LATCHKEY_CIPHER_KEY_FILE: cipherKeyFile });
      assert.equal(client.decrypt(FIRST.value), FIRST.plaintext, name);
    }
    for (const { name, text, error } of VECTORS.invalidKeyFiles) {
      writeFileSync(cipherKeyFile, text);
      assert.throws(() => connect(API, { cipherKeyFile }), new RegExp(error), name);
    }
  } finally {
    rmSync(directory, { recursive: true });
  }
});

scenario("an unusable key in the environment affects only reads", async ({ name }) => {
  const client = clientWithEnvironment({ LATCHKEY_CIPHER_KEY: VECTORS.keys, LATCHKEY_CIPHER_KEY_FILE: "key" });
  await client.withLock(name, () => {});
  assert.throws(() => client.view(name), /mutually exclusive/);
  await assert.rejects(client.read(name + "/key"), /mutually exclusive/);
});

scenario("without a key, encrypted values are unchanged", async ({ name, client, publish, states }) => {
  await publish("key", UNDECRYPTABLE);
  assert.equal((await client.view(name).ready(LONG)).get("key"), UNDECRYPTABLE);
  assert.equal((await client.read(name + "/key")).value, UNDECRYPTABLE);
  assert.throws(() => client.decrypt(UNDECRYPTABLE), /no key/);
  await states("applied");
});

scenario("getters and reads decrypt", async ({ name, connect, publish }) => {
  const port = encrypt("5432");
  await publish("port", port);
  await publish("db", JSON.stringify({ passwords: [encrypt('ti"ger')], size: 1 }));
  const client = connect(API, WITH_KEY);
  const view = await client.view(name).ready(LONG);
  assert.equal(view.getInt("port"), 5432);
  assert.equal(String(view.getBytes("port")), port);
  assert.deepEqual(view.getJson("db"), { passwords: ['ti"ger'], size: 1 });
  assert.equal((await client.read(name + "/port")).value, "5432");
  assert.equal((await client.read(name + "/port", { decrypt: false })).value, port);
});

scenario("an undecryptable value is rejected and the previous one is kept", async ({ name, connect, publish, states }) => {
  await publish("key", encrypt("[1]"));
  const view = await connect(API, WITH_KEY).view(name).ready(LONG);
  const changes = [];
  view.onChange((before, now) => changes.push(now));
  for (const [value, reason] of [[UNDECRYPTABLE, "a different key"], ['["{cipher}AAAA"]', "too short"]]) {
    await publish("key", value);
    await reported(name, reason);
    await states("refused");
    view.accept("key");
    assert.deepEqual(view.getJson("key"), [1]);
  }
  await publish("other", "1");
  await until(() => changes.length);
  await states("applied");
  assert.match(await delivery(name), /too short/);
  await publish("key", encrypt("[1]"));
  await until(async () => !(await delivery(name)).includes("too short"));
  assert.deepEqual(changes, [{ key: "[1]", other: "1" }]);
});

scenario("gray values are decrypted or rejected", async ({ name, connect, publish, states }) => {
  await publish("key", encrypt("1"));
  const view = await connect(API, WITH_KEY).view(name).ready(LONG);
  await startGray(name, { key: "key", value: UNDECRYPTABLE }, { key: "other", value: encrypt("2") });
  await until(async () => (await grayReports(name)) === "refused key");
  assert.deepEqual(view.snapshot(), { key: "1", other: "2" });
  await api("DELETE", `namespaces/${name}/gray/1`);
  await states("applied");
});

scenario("plaintext is not logged or reported", async ({ name, connect, publish, logged }) => {
  const view = await connect(API, WITH_KEY).view(name).ready(LONG);
  view.onChange((before, now) => BigInt(now.key.slice(0, -1)));
  await publish("key", encrypt("tiger\n"));
  await reported(name, "a listener failed: SyntaxError");
  assert.match(String(logged), /SyntaxError\n +at /);
  assert.doesNotMatch(logged + (await delivery(name)), /tiger/);
  view.accept("key");
  assert.throws(() => view.getJson("key"), { message: `${name}/key: the value must be valid JSON` });
  view.refuse("key", `cannot use ${view.get("key")}.`);
  await reported(name, "cannot use ***.");
});

scenario("a change is checked against earlier reads", async ({ name, client, publish, states }) => {
  await publish("threads", "4");
  await publish("probed", "5s");
  const view = await client.view(name).ready(LONG);
  view.getInt("threads");
  view.get("threads");
  view.getBoolean("absent", false);
  assert.throws(() => view.getInt("probed"), latchkey.InvalidValueError);
  view.getDuration("probed");
  for (const [key, bad, good] of [
    ["threads", "8x", "8"],
    ["threads", "", "9"],
    ["absent", "yes", "true"],
    ["probed", "x", "6s"],
    ["probed", "y", "7"],
  ]) {
    await publish(key, bad);
    await states("refused");
    await publish(key, good);
    await states("applied");
  }
});

scenario("a gray deletion needs a fallback", async ({ name, connect, publish }) => {
  const keys = ["required", "optional", "text"];
  for (const key of keys) await publish(key, "1");
  const labels = { zone: "a" };
  const view = await connect(API, { labels }).view(name).ready(LONG);
  view.getInt("required");
  view.getInt("optional", undefined);
  view.get("text");
  await api("POST", `namespaces/${name}/gray`, { labels, changes: keys.map((key) => ({ key, delete: true })) });
  const listed = async (field) =>
    String((await api("GET", `namespaces/${name}/gray/1`)).clients[0][field].map((each) => each.key));
  await until(async () => (await listed("refused")) === "required");
  assert.equal(await listed("unconfirmed"), "text");
  assert.equal(view.get("text"), undefined);
  await until(async () => !(await listed("unconfirmed")));
});

scenario("an unread key is a warning until it is read", async ({ name, client, publish, states }) => {
  const view = await client.view(name).ready(LONG);
  const unread = async () =>
    String((await api("GET", `namespaces/${name}/delivery`)).clients[0].unread.map((each) => each.key));
  for (let i = 0; i <= 10_000; i++) view.get(`tenant${i}`); // the last read exceeds the bound
  for (const [key, read] of [["tenant10000", () => view.get("tenant10000")], ["b", () => view.snapshot()]]) {
    await publish(key, "1");
    await until(async () => (await unread()) === key);
    await states("applied");
    read();
    await until(async () => !(await unread()));
  }
});
