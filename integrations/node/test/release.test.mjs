// Tests that the work for a change does not depend on the number of keys.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Release } from "../lib/release.mjs";

const value = (version) => ({ bytes: Buffer.alloc(0), version });

test("a change leaves most keys untouched", (context) => {
  const before = new Release().updated(Array.from({ length: 10_000 }, (_, i) => [`key${i}`, value(0)]));
  const lookups = context.mock.method(Map.prototype, "keys");
  const differences = before.updated([["key7", value(1)]]).differences(before);
  assert.equal(lookups.mock.callCount(), 2); // one bucket of each release
  assert.deepEqual(differences, ["key7"]);
});

test("an earlier release keeps its values", () => {
  const first = new Release().updated(Object.entries({ a: value(0), b: value(0), c: value(0) }));
  const second = first.updated(Object.entries({ a: undefined, b: { version: -2 }, d: value(-3) }));
  const versions = (release) => ["a", "b", "c", "d"].map((key) => release.version(key));
  assert.deepEqual(versions(first), [0, 0, 0, -1]);
  assert.deepEqual(versions(second), [-1, -2, 0, -3]);
  assert.deepEqual([...second.gray.keys()], ["b", "d"]);
  assert.deepEqual(second.differences(first), ["a", "b", "d"]);
});
