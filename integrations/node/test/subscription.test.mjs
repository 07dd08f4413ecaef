// Tests the long-poll protocol.
import assert from "node:assert/strict";
import { API, api, jsonResponse, LONG, scenario, status, until } from "./support.mjs";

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

scenario("a reload removes a key only if a server confirms its deletion", async ({ name, connect, proxy, publish }) => {
  const reload = jsonResponse(200, { cursor: "", reset: true, more: false, changes: [] });
  await publish("key", "1");
  let hidden = false;
  const url = await proxy((request) => {
    if (!hidden) return undefined;
    return request.includes('"held":["key"]') ? status(403) : reload;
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
});

scenario("a view does not load from a server that is too old", async ({ name, connect, proxy }) => {
  for (const rejection of [
    jsonResponse(405, { type: "urn:latchkey:problem:method-not-allowed" }),
    jsonResponse(400, { type: "urn:latchkey:problem:bad-request", reason: "unknown-field" }),
  ]) {
    const url = await proxy((request) => (request.includes('"held"') ? rejection : undefined));
    await assert.rejects(connect(url).view(name).ready(LONG), /upgrade the server/);
  }
});
