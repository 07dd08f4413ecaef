// Tests the order of an asynchronous listener's calls.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { OrderedListener } from "../lib/listener.mjs";
import { LONG, scenario, until } from "./support.mjs";

/** Delivers the values from 0 to `last` to a listener whose first call is slow, and returns what it has stored. */
async function storedBySlowListener(last, active = true) {
  const stored = [];
  const listener = async (before, value) => {
    if (value === 0) await setImmediate();
    stored.push(value);
  };
  const calls = new OrderedListener(listener, () => active || !stored.length);
  await Promise.all(Array.from({ length: last + 1 }, (_, value) => calls.call(value - 1, value)));
  return stored;
}

test("calls run in order", async () => {
  assert.deepEqual(await storedBySlowListener(2), [0, 1, 2]);
});

test("a removed listener does not receive its waiting calls", async () => {
  assert.deepEqual(await storedBySlowListener(2, false), [0]);
});

test("a full queue overtakes the running call", async () => {
  assert.deepEqual((await storedBySlowListener(101)).slice(-3), [101, 0, 101]);
});

scenario("a call that takes too long is overtaken, and the latest values are repeated", async ({ name, client, publish, states }) => {
  const view = await client.view(name).ready(LONG);
  const stored = [];
  let proceed;
  view.onChange(async (before, { key }) => {
    if (key === "bad") await new Promise((resolve) => (proceed = resolve));
    stored.push(key);
  });
  await publish("key", "bad");
  await until(() => proceed);
  await publish("key", "good");
  await until(() => stored.length);
  proceed();
  await states("applied");
  assert.deepEqual(stored, ["good", "bad", "good"]);
});
