import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';

/** Who the cookie stands for; nobody without one. @type {string|null} */
let cookie = null;
/** What was asked, without what is asked about the reader. @type {string[]} */
let asked = [];

const answer = (/** @type {number} */ status, /** @type {object} */ body) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': 'application/json' } });

/** A server with users, as far as this test needs one. */
const server = async (/** @type {string} */ path, /** @type {{method: string, body?: string}} */ { method, body }) => {
  if (path.endsWith('/access/me')) return answer(200, { signInRequired: true, signedIn: cookie !== null, name: cookie, roles: [] });
  if (path.endsWith('/access/sign-in')) {
    cookie = JSON.parse(body ?? '').user;
    return answer(200, { name: cookie });
  }
  asked.push(`${method} ${cookie}`);
  return cookie ? answer(200, {}) : answer(401, { type: 'urn:latchkey:problem:sign-in-required' });
};

Object.assign(globalThis, { fetch: server, localStorage: { getItem: () => 'en' }, addEventListener: () => {} });
const js = '../../main/resources/admin-ui/js';
// by a name that the compiler does not follow: it would want types of all that these know
const { signIn, signInNeeded } = await import(`${js}/identity.js`);
const api = await import(`${js}/api.js`);

/** Lets everything happen that can happen by itself. */
const settled = () => new Promise(resolve => { setTimeout(resolve, 5); });

beforeEach(async () => {
  await signIn('ann', 'secret');
  cookie = null;
  asked = [];
});

test('what was refused is repeated when the reader has signed in again', async () => {
  const all = Promise.all([api.namespaces(), api.createNamespace('orders')]);
  await settled();
  assert.deepEqual([signInNeeded.value, asked], [true, ['GET null', 'PUT null']]);
  await signIn('ann', 'secret');
  await all;
  assert.deepEqual([signInNeeded.value, asked.slice(2)], [false, ['GET ann', 'PUT ann']]);
});

test('a change that one reader wanted is not made in the name of another', async () => {
  const reading = api.namespaces();
  const refused = assert.rejects(api.createNamespace('orders'));
  await settled();
  await signIn('bob', 'secret');
  await Promise.all([reading, refused]);
  assert.deepEqual(asked.slice(2), ['GET bob']);
});

test('who has signed in elsewhere meanwhile is not asked', async () => {
  const reading = api.namespaces();
  cookie = 'ann';
  await reading;
  assert.deepEqual([signInNeeded.value, asked], [false, ['GET null', 'GET ann']]);
});
