// Tests locks.
import assert from "node:assert/strict";
import { API, scenario } from "./support.mjs";

scenario("withLock returns the result, and releases the lock after a failure", async ({ name, client }) => {
  const first = await client.withLock(name, async (lease) => lease);
  assert.ok(first.signal.aborted);
  await assert.rejects(client.withLock(name, () => Promise.reject(new RangeError())), RangeError);
  assert.ok((await client.lock(name).acquire()).token > first.token);
});

scenario("a holder is named after its application", async ({ name, connect }) => {
  const election = connect(API, { application: "billing" }).election(name);
  await election.campaign();
  assert.match((await election.leader()).owner, /^billing@.+:\d+$/);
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

scenario("the end of a using block reports a loss that the application has not noticed", async ({ name, connect }) => {
  const lose = async (then) => {
    const client = connect();
    await using lease = await client.lock(name).acquire();
    await client.close();
    then(lease);
  };
  await assert.rejects(lose(() => {}), { name: "LeaseLostError" });
  await assert.rejects(lose((lease) => lease.ensureValid()), { name: "LeaseLostError" }); // not a SuppressedError
  await lose((lease) => assert.ok(!lease.valid()));
});
