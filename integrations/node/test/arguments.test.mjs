// Tests the syntax of names and options.
import assert from "node:assert/strict";
import * as latchkey from "../latchkey.mjs";
import { API, LONG, scenario } from "./support.mjs";

scenario("the scope precedes the names of locks and elections", async ({ name, connect }) => {
  const [scoped, plain] = [connect(API, { scope: name }), connect()];
  await scoped.lock("job").acquire();
  await scoped.election("job").campaign();
  await assert.rejects(plain.lock(`${name}/job`).acquire({ timeout: 0 }), latchkey.LockTimeoutError);
  assert.ok(await scoped.election("job").leader());
  assert.ok(await plain.election(`${name}/job`).leader());
  assert.throws(() => connect(API, { scope: "a/b" }), TypeError);
});

scenario("unknown and misplaced options are rejected", async ({ name, client }) => {
  assert.throws(() => new latchkey.Client({ scope: name }), { name: "TypeError", message: /options as the second/ });
  assert.throws(() => client.lock(name, { timeout: 300 }), { name: "TypeError", message: /belongs to acquire/ });
  const lock = client.lock(name);
  await assert.rejects(lock.acquire(300), TypeError);
  await assert.rejects(lock.acquire({ shared: true }), { name: "TypeError", message: /belongs to client.lock/ });
  await assert.rejects(lock.withLock(() => {}, { shared: true }), TypeError);
  await assert.rejects(client.election(name).campaign(300), TypeError);
  await assert.rejects(client.publish(name + "/key", "1", { version: 1 }), TypeError);
  await client.withLock(name, () => {}, { shared: true, timeout: LONG });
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

scenario("only a misspelled variable is rejected", async ({ connect }) => {
  const connectWith = (name) => {
    process.env["LATCHKEY_" + name] = "x";
    try {
      return connect();
    } finally {
      delete process.env["LATCHKEY_" + name];
    }
  };
  const typos = { SCOP: "SCOPE", TOEKN: "TOKEN", TOKENFILE: "TOKEN_FILE", CA_FILE: "CA", scope: "SCOPE" };
  for (const [wrong, right] of Object.entries(typos)) {
    assert.throws(() => connectWith(wrong), new RegExp(`did you mean LATCHKEY_${right}\\?`));
  }
  for (const name of "SERVERS SERVER_ID SERVICE_HOST PORT API_PORT PORT_8080_TCP TLS_CA PASSWORD_FILE HOME APP CI".split(" ")) {
    assert.doesNotThrow(() => connectWith(name), name);
  }
});
