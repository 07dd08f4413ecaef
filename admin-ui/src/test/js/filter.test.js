import assert from 'node:assert/strict';
import test from 'node:test';
import { matches, filterLocks } from '../../main/resources/admin-ui/js/logic/filter.js';

const entry = (/** @type {string} */ owner) => ({ owner, session: '0x1' });
const locks = [
  { path: '/locks/orders/42', name: 'orders/42', holders: [entry('Mary')], queue: ['a', 'b', 'c', 'Billing-7'].map(entry) },
  { path: '/locks/report', name: 'report', holders: [entry('Tom')], queue: [] },
];
const names = (/** @type {string} */ wanted) => filterLocks(locks, wanted, 3).map(lock => lock.name);

test('matches substrings, ignoring case', () => {
  assert.ok(matches(' ORD', 'orders') && matches('') && matches('', undefined) && !matches('x', undefined, 'orders'));
  assert.deepEqual(names('ORDERS'), ['orders/42']);
  assert.deepEqual(names('tom'), ['report']);
  assert.deepEqual(names(''), ['orders/42', 'report']);
  assert.deepEqual(names('nobody'), []);
});

test('keeps a matching waiter deep in the queue, with its position', () => {
  assert.deepEqual(names('billing'), ['orders/42']);
  assert.deepEqual(filterLocks(locks, 'billing', 3)[0].queue.map(e => e.place), [1, 2, 3, 4]);
  assert.deepEqual(filterLocks(locks, '', 3)[0].queue.map(e => e.place), [1, 2, 3]);
});

test('finds a lock by its fencing token, in decimal or as the Java client prints it', () => {
  const held = ['4294967323', '4294967324'].map(token => ({ path: '/locks/a', name: 'a', holders: [{ session: '0x1', token }], queue: [] }));
  for (const text of ['4294967323', '0x10000001b', '0x10000001b;a']) assert.deepEqual(filterLocks(held, text, 1).map(lock => lock.holders[0].token), ['4294967323']);
  const restored = [{ ...held[0], holders: [{ session: '0x1', token: String(0x7000000000000001n) }] }];
  assert.equal(filterLocks(restored, '0x7000000000000001;a', 1).length, 1);
});
