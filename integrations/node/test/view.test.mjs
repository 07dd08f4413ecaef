// Tests the update loop and listeners of views.
import assert from "node:assert/strict";
import { api, LONG, scenario, status, until } from "./support.mjs";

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

scenario("a missing namespace is logged", async ({ name, client, logged }) => {
  await client.view(name).ready(LONG);
  assert.deepEqual(logged, [`latchkey: namespace ${name} does not exist, so its getters return their fallbacks`]);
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

scenario("an unusable value holds back the whole release", async ({ name, client, publish, states }) => {
  const release = (...changes) => api("POST", `namespaces/${name}/releases`, { changes });
  const listed = async (field) => (await api("GET", `namespaces/${name}/delivery`)).clients[0][field].map(({ key }) => key);
  await release({ key: "user", value: "ann" }, { key: "pool", value: "30" }, { key: "old", value: "1" });
  const view = await client.view(name).ready(LONG);
  const seen = [];
  view.onChange((before, now) => seen.push(now));
  view.getInt("pool", 20);
  await release({ key: "user", value: "ben" }, { key: "pool", value: "3O" }, { key: "old", delete: true });
  await states("refused");
  await publish("later", "1");
  await until(async () => String(await listed("refused")) === "later");
  assert.deepEqual([view.getInt("pool", 20), view.get("user"), view.get("old"), seen], [30, "ann", "1", []]);
  await publish("pool", "40");
  await states("applied");
  assert.deepEqual(seen, [{ later: "1", pool: "40", user: "ben" }]);
  assert.deepEqual(await listed("others"), []);
});

scenario("a text does not vanish from the snapshot", async ({ name, client, publish }) => {
  await publish("password", "old");
  const view = await client.view(name).ready(LONG);
  view.snapshot();
  const changes = [
    { key: "user", value: "ben" },
    { key: "password", valueBase64: "5A==" },
  ];
  await api("POST", `namespaces/${name}/releases`, { changes });
  await until(async () => (await api("GET", `namespaces/${name}/delivery`)).refused || view.get("user"));
  assert.deepEqual(view.snapshot(), { password: "old" });
});
