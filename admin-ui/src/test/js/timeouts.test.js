import assert from 'node:assert/strict';
import test, { mock } from 'node:test';

/** The signals of the requests, none of which receives a response. @type {(AbortSignal|undefined)[]} */
const signals = [];

/** @param {string} _ @param {{signal?: AbortSignal}} request */
function server(_, { signal }) {
  signals.push(signal);
  return new Promise(() => {});
}

Object.assign(globalThis, { fetch: server, localStorage: { getItem: () => 'en' }, addEventListener: () => {} });
/** @type {Record<string, (...args: unknown[]) => void>} */
const api = await import(`${'../../main/resources/admin-ui/js'}/api.js`);

await test('a read times out after the longest long poll, but a write does not', () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  api.attention();
  api.valuesOf('shop', ['pool']);
  api.delivery('shop', {}, new AbortController().signal);
  api.publishRelease('shop', {});
  const aborted = () => signals.map(signal => Boolean(signal?.aborted));
  mock.timers.tick(20_000);
  assert.deepEqual(aborted(), [false, false, false, false]);
  mock.timers.tick(10_000);
  assert.deepEqual(aborted(), [true, true, true, false]);
});
