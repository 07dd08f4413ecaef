// Tests the client's options, writes and closing.
import assert from "node:assert/strict";
import * as latchkey from "../latchkey.mjs";
import { API, LONG, scenario } from "./support.mjs";

scenario("an unknown option is rejected", ({ connect }) => {
  assert.throws(() => connect(API, { scpoe: "prod" }), { name: "TypeError", message: /scope.*but got 'scpoe'/ });
  assert.throws(() => new latchkey.Client(API, "secret"), { name: "TypeError", message: /but got a string$/ });
});

scenario("await using closes a view and a client", async ({ name, connect, publish, queued, states }) => {
  await publish("key", "1");
  let lease;
  {
    await using client = connect();
    lease = await client.lock(name).acquire();
    {
      await using view = await client.view(name).ready(LONG);
      assert.equal(view.get("key"), "1");
      await states("applied");
    }
    await states();
    assert.ok(lease.valid());
  }
  assert.equal(lease.valid(), false);
  await queued(0);
});

scenario("using closes a view and a client", async ({ name, connect, publish, queued, states }) => {
  await publish("key", "1");
  {
    using client = connect();
    await client.lock(name).acquire();
    {
      using view = await client.view(name).ready(LONG);
      assert.equal(view.get("key"), "1");
      await states("applied");
    }
    await states();
    await queued(1);
  }
  await queued(0);
});

scenario("close cancels waits and releases locks", async ({ name, client, queued }) => {
  const lease = await client.lock(name).acquire();
  const waiter = assert.rejects(client.lock(name).acquire(), latchkey.CancelledError);
  await queued(2);
  await Promise.all([client.close(), waiter]);
  assert.equal(lease.valid(), false);
  await queued(0);
});

scenario("publishing checks the version", async ({ name, client }) => {
  const key = name + "/pool.max";
  assert.equal(await client.read(key), null);
  assert.equal(await client.publish(key, "20", { ifVersion: 0 }), 1);
  await assert.rejects(client.publish(key, "30", { ifVersion: 0 }), latchkey.VersionConflictError);
  assert.equal(await client.publish(key, "30", { ifVersion: 1 }), 2);
  assert.deepEqual(await client.read("/config/" + key), { value: "30", version: 2 });
});
