// Tests the typed getters.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as latchkey from "../latchkey.mjs";
import { api, LONG, scenario } from "./support.mjs";

const VECTORS = JSON.parse(readFileSync(new URL("../../../testing/conversion-vectors.json", import.meta.url), "utf8"));
const GETTERS = {
  text: "get",
  integer: "getInt",
  number: "getNumber",
  boolean: "getBoolean",
  milliseconds: "getDuration",
  json: "getJson",
};

scenario("the getters pass the shared table", async ({ name, client }) => {
  const cases = Object.keys(GETTERS).flatMap((type) => VECTORS[type].map((each) => ({ type, ...each })));
  const encoded = cases.map(({ value, base64 }) => base64 ?? Buffer.from(value).toString("base64"));
  const changes = encoded.map((valueBase64, index) => ({ key: String(index), valueBase64 }));
  await api("POST", `namespaces/${name}/releases`, { changes });
  const view = await client.view(name).ready(LONG);
  for (const [index, each] of cases.entries()) {
    const get = () => view[GETTERS[each.type]](String(index));
    const message = JSON.stringify(each);
    assert.equal(view.getBytes(String(index)).toString("base64"), encoded[index], message);
    if (each.result === undefined || each.bits > 54) assert.throws(get, latchkey.InvalidValueError, message);
    else assert.deepEqual(get(), each.type === "integer" ? Number(each.result) : each.result, message);
  }
});

scenario("only a raw read keeps the final line break", async ({ name, client, publish }) => {
  await publish("mode", "live\n");
  assert.deepEqual((await client.view(name).ready(LONG)).snapshot(), { mode: "live" });
  assert.equal((await client.read(name + "/mode")).value, "live");
  assert.equal((await client.read(name + "/mode", { decrypt: false })).value, "live\n");
});

scenario("an invalid first value is refused", async ({ name, client, publish, states }) => {
  await publish("i", "7");
  const view = await client.view(name).ready(LONG);
  assert.equal(view.getInt("absent", 3), 3);
  assert.throws(() => view.getBoolean("i"), latchkey.InvalidValueError);
  await states("refused");
  view.accept("i");
  await states("applied");
});
