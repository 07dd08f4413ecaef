// Tests the delivery status of views.
import assert from "node:assert/strict";
import * as latchkey from "../latchkey.mjs";
import { API, api, grayReports, LONG, scenario, startGray, until } from "./support.mjs";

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
  await until(async () => (await grayReports(name)) === "refused optional,required,text");
  assert.equal(view.getInt("required"), 1);
  await api("DELETE", `namespaces/${name}/gray/1`);
  await startGray(name, ...keys.slice(1).map((key) => ({ key, delete: true })));
  const listed = async (field) =>
    String((await api("GET", `namespaces/${name}/gray/2`)).clients[0][field].map((each) => each.key));
  await until(async () => (await listed("unconfirmed")) === "text");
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
