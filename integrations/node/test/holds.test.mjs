// Tests acquisitions inside one's own hold.
import assert from "node:assert/strict";
import { LONG, scenario } from "./support.mjs";

const fails = (nested) => assert.rejects(nested, { kind: "self-deadlock" });

scenario("a wait fails only inside the caller's own hold", async ({ name, client, connect, queued }) => {
  const [inside, using, plainHeld] = Array.from({ length: 3 }, () => Promise.withResolvers());
  const timeout = LONG;
  const nested = [
    client.withLock(name, async (lease) => {
      await inside.promise;
      await Promise.all([client, connect()].map((each) => fails(each.withLock(name, () => {}, { timeout }))));
      assert.ok(lease.valid());
    }),
    (async () => {
      await using lease = await client.lock(name + "-using").acquire();
      using.resolve();
      await inside.promise;
      await fails(client.lock(lease.name).acquire({ timeout }));
    })(),
    (async () => {
      await Promise.resolve(); // starts a flow of its own, like a request handler
      const plain = await client.lock(name + "-plain").acquire();
      plainHeld.resolve();
      await inside.promise;
      await fails(client.lock(plain.name).acquire({ timeout }));
      await plain.release();
    })(),
    client.election(name).lead(() => fails(client.election(name).campaign({ timeout }))),
  ];
  await Promise.all([queued(1), using.promise, plainHeld.promise]);
  const others = [name, name + "-using", name + "-plain"].map((lock) => client.withLock(lock, () => "granted"));
  await queued(2); // so these wait for longer than the nested ones
  inside.resolve();
  await Promise.all(nested);
  assert.deepEqual(await Promise.all(others), ["granted", "granted", "granted"]);
});
