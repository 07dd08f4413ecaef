// Tests encrypted values.
import assert from "node:assert/strict";
import { createCipheriv, randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as latchkey from "../latchkey.mjs";
import { API, api, grayReports, LONG, scenario, startGray, until } from "./support.mjs";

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

scenario("decrypts the shared vectors", async ({ name, connect, publish }) => {
  const { values, invalidValues } = VECTORS;
  const changes = values.map(({ value }, index) => ({ key: String(index), value }));
  await api("POST", `namespaces/${name}/releases`, { changes });
  const client = connect(API, WITH_KEY);
  const view = await client.view(name).ready(LONG);
  assert.deepEqual(view.snapshot(), { ...values.map((each) => each.plaintext) });
  for (const each of values) assert.equal(client.decrypt(each.value), each.plaintext, each.name);
  for (const each of invalidValues) {
    await publish("bad", each.value);
    const error = { name: "InvalidValueError", message: new RegExp(each.error) };
    await assert.rejects(client.view(name).ready(LONG), error, each.name);
    await assert.rejects(client.read(name + "/bad"), error, each.name);
  }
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

scenario("without a key, ciphertext is unusable unless it is passed through", async ({ name, client, connect, publish }) => {
  await publish("key", "old");
  const view = await client.view(name).ready(LONG);
  await publish("key", UNDECRYPTABLE);
  await reported(name, "no encryption key");
  assert.equal(view.get("key"), "old");
  const starting = client.view(name);
  await assert.rejects(starting.ready(LONG), /no encryption key/);
  assert.throws(() => starting.get("other", "fallback"), /no encryption key/);
  await assert.rejects(client.read(name + "/key"), /no encryption key/);
  assert.throws(() => client.decrypt(UNDECRYPTABLE), /no encryption key/);
  assert.equal((await connect(API, { cipherPassthrough: true }).view(name).ready(LONG)).get("key"), UNDECRYPTABLE);
  assert.throws(() => connect(API, { ...WITH_KEY, cipherPassthrough: true }), /exclusive/);
  await publish("key", "new");
  await until(() => starting.state === "LIVE");
  assert.equal((await starting.ready(LONG)).get("key"), "new");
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
  await reported(name, "held back because 'key' is unusable");
  assert.deepEqual(changes, []);
  await publish("key", encrypt("[1]"));
  await until(async () => !(await delivery(name)).includes("too short"));
  assert.deepEqual(changes, [{ key: "[1]", other: "1" }]);
});

scenario("gray values are decrypted or rejected", async ({ name, connect, publish, states }) => {
  await publish("key", encrypt("1"));
  const view = await connect(API, WITH_KEY).view(name).ready(LONG);
  await startGray(name, { key: "key", value: UNDECRYPTABLE }, { key: "other", value: encrypt("2") });
  await until(async () => (await grayReports(name)) === "refused key,other");
  assert.deepEqual(view.snapshot(), { key: "1" });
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
