import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';

/** The signed-in user, or null. @type {string|null} */
let cookie = null;
/** Requests received, excluding identity checks. @type {string[]} */
let asked = [];

const answer = (/** @type {number} */ status, /** @type {object} */ body) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': 'application/json' } });

/** A minimal fake server with authentication. */
const server = async (/** @type {string} */ path, /** @type {{method: string, body?: string}} */ { method, body }) => {
  if (path.endsWith('/access/me')) return answer(200, { signInRequired: true, signedIn: cookie !== null, name: cookie, roles: [] });
  if (path.endsWith('/access/sign-in')) {
    cookie = JSON.parse(body ?? '').user;
    return answer(200, { name: cookie });
  }
  asked.push(`${method} ${cookie}`);
  return cookie ? answer(200, {}) : answer(401, { type: 'urn:latchkey:problem:sign-in-required' });
};

let reloads = 0;

/** Unlike Node's own class, it does not keep the process alive. */
class SingleTabChannel extends EventTarget {
  postMessage() {}
}

Object.assign(globalThis, {
  fetch: server,
  localStorage: { getItem: () => 'en' },
  location: { reload: () => reloads++ },
  addEventListener: () => {},
  BroadcastChannel: SingleTabChannel,
});
const js = '../../main/resources/admin-ui/js';
// a computed path keeps the type checker from requiring types in these modules
const { discarded, signIn, signInNeeded } = await import(`${js}/identity.js`);
const api = await import(`${js}/api.js`);

/** Waits for pending callbacks to run. */
const settled = () => new Promise(resolve => { setTimeout(resolve, 5); });

beforeEach(async () => {
  await signIn('ann', 'secret');
  cookie = null;
  asked = [];
});

test('retries a rejected request after sign-in', async () => {
  const all = Promise.all([api.namespaces(), api.createNamespace('orders')]);
  await settled();
  assert.deepEqual([signInNeeded.value, asked], [true, ['GET null', 'PUT null']]);
  await signIn('ann', 'secret');
  await all;
  assert.deepEqual([signInNeeded.value, asked.slice(2)], [false, ['GET ann', 'PUT ann']]);
});

test('does not prompt if another tab has signed in', async () => {
  const reading = api.namespaces();
  cookie = 'ann';
  await reading;
  assert.deepEqual([signInNeeded.value, asked], [false, ['GET null', 'GET ann']]);
});

// Last, because a discarded page never continues.
test('discards the page and its requests when a different user signs in', async () => {
  void Promise.all([api.namespaces(), api.createNamespace('orders')]);
  await settled();
  void signIn('bob', 'secret');
  await settled();
  assert.deepEqual([discarded.value, reloads, asked], [true, 1, ['GET null', 'PUT null']]);
});
