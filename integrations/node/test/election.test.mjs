// Tests leader elections.
import assert from "node:assert/strict";
import { scenario } from "./support.mjs";

scenario("a failing leader resigns, and rejoins after a pause", async ({ name, client, logged }) => {
  const terms = [];
  const result = await client.election(name).lead((term) => {
    if (terms.push({ epoch: term.epoch, time: performance.now() }) === 1) throw new RangeError("no database");
    return "done";
  });
  assert.equal(result, "done");
  assert.ok(terms[1].epoch > terms[0].epoch && terms[1].time - terms[0].time > 900);
  assert.match(String(logged), /rejoining.*no database/);
  assert.equal(await client.election(name).leader(), null);
});

scenario("a signal ends the attempts", async ({ name, client }) => {
  const stop = new AbortController();
  const work = () => {
    stop.abort();
    throw new RangeError();
  };
  await assert.rejects(client.election(name).lead(work, { signal: stop.signal }), { name: "AbortError" });
});
