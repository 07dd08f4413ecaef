// Tests the acquisition, renewal and loss of leases.
import assert from "node:assert/strict";
import { once } from "node:events";
import { API, api, jsonResponse, LONG, scenario, SILENCE, status, until } from "./support.mjs";

scenario("a waiter skips a read-only server, and logs if all are", async ({ name, connect, proxy, logged }) => {
  const readOnly = jsonResponse(503, { type: "urn:latchkey:problem:read-only", detail: "the disk is full" });
  const url = await proxy((request) => (request.includes("/acquire") && !logged.length ? readOnly : undefined));
  await connect([url, API]).withLock(name, () => assert.deepEqual(logged, []), { timeout: LONG });
  await connect(url).withLock(name, () => assert.match(logged[0], /the disk is full/), { timeout: LONG });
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

scenario("a lock survives one unanswered heartbeat", async ({ name, connect, proxy }) => {
  let heartbeats = 0;
  const url = await proxy((request) => (request.includes("/keep-alive") && ++heartbeats === 1 ? SILENCE : undefined));
  const lease = await connect(url, { sessionTimeout: 10_000 }).lock(name).acquire();
  await until(() => heartbeats > 1 || !lease.valid());
  assert.ok(heartbeats > 1);
});

scenario("a lock survives a slow server while no new connection is served", async ({ name, connect, proxy }) => {
  const heartbeats = [];
  const overloaded = (request, socket) => {
    const path = request.match(/leases\/\S+\/keep-alive/)?.[0];
    if (!path) return undefined;
    heartbeats.push({ path, socket });
    return SILENCE;
  };
  const urls = [await proxy(overloaded), await proxy(overloaded), await proxy(overloaded)];
  const lease = await connect(urls, { sessionTimeout: 10_000 }).lock(name).acquire();
  await until(() => heartbeats.length > 1);
  const [first] = heartbeats;
  first.socket.write(jsonResponse(200, await api("PUT", first.path)));
  await until(() => heartbeats.slice(1).some(({ socket }) => socket === first.socket) || !lease.valid());
  assert.ok(lease.valid());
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

scenario("await using releases a lock and a leadership, also after an error", async ({ name, client }) => {
  const acquirers = [() => client.lock(name).tryAcquire(), () => client.election(name).campaign({ timeout: 0 })];
  for (const acquire of acquirers) {
    await assert.rejects(async () => {
      await using lease = await acquire();
      throw new RangeError(`the work with token ${lease.token} failed`);
    }, RangeError);
    assert.ok((await acquire()).valid());
  }
});

scenario("using invalidates a lease immediately, and releases its lock", async ({ name, client, queued }) => {
  let signal;
  {
    using lease = await client.lock(name).acquire();
    signal = lease.signal;
  }
  assert.equal(signal.reason.kind, "released");
  await queued(0);
});

scenario("a server that is too old grants nothing", async ({ name, connect, proxy }) => {
  const unknown = jsonResponse(400, { type: "urn:latchkey:problem:bad-request", reason: "unknown-field" });
  const client = connect(await proxy((request) => (request.includes('"minHoldMs"') ? unknown : undefined)));
  await assert.rejects(client.lock(name).acquire(), /upgrade the server/);
  await assert.rejects(client.election(name).campaign(), /upgrade the server/);
});

scenario("a grant that never arrives leaves no minimum hold", async ({ name, client, connect, proxy }) => {
  const cancel = new AbortController();
  const url = await proxy((request, socket) => {
    if (request.includes("/acquire")) socket.write = () => cancel.abort();
  });
  const lock = connect(url).lock(name, { minHold: 3_600_000 });
  await assert.rejects(lock.acquire({ signal: cancel.signal }), { name: "AbortError" });
  await until(() => client.lock(name).tryAcquire());
});

scenario("a waiter manages its lease", async ({ name, connect, proxy }) => {
  const requests = [];
  await connect(await proxy((request) => void requests.push(request))).lock(name).acquire();
  assert.match(requests.find((request) => request.includes("/acquire")), /Latchkey-Managed-Lease: true/);
});
