import assert from 'node:assert/strict';
import test from 'node:test';
import { sortNaturally, toKey, applyEvents, parentFolders, hasKey, toKeyList, splitMatch, filterKeys, treeRows } from '../../main/resources/admin-ui/js/logic/keys.js';

const names = toKeyList(['b', 'a/y', 'a.txt', 'a/x/1', 'a']);
const drawn = (/** @type {string[]} */ list, /** @type {string[]} */ open) =>
  treeRows(list, path => open.includes(path)).map(row => `${row.depth}${row.folder ? (row.open ? '-' : '+') : ' '}${row.path}`);

test('sorts folders before later siblings, and allows a key to be a folder', () => {
  assert.deepEqual(drawn(names, []), ['1+a', '1 a.txt', '1 b']);
  assert.deepEqual(drawn(names, ['a']), ['1-a', '2+a/x', '2 a/y', '1 a.txt', '1 b']);
  assert.deepEqual(drawn(names, ['a', 'a/x']), ['1-a', '2-a/x', '3 a/x/1', '2 a/y', '1 a.txt', '1 b']);
  assert.deepEqual(treeRows(names, () => false).map(row => [row.isKey, row.place, row.of]), [[true, 1, 3], [true, 2, 3], [true, 3, 3]]);
});

test('groups long dotted names by the segments that they share', () => {
  const group = 'app/resilience4j.circuitbreaker.instances.';
  const key = `${group}payment.failureRateThreshold`;
  const list = toKeyList([key, `${group}payment.slidingWindowSize`, `${group}stock.slidingWindowSize`, 'pool.max', 'pool.min']);
  const rows = treeRows(list, path => parentFolders(key).includes(path));
  assert.deepEqual(rows.map(row => `${row.depth} ${row.name}`), [
    '1 app', '2 resilience4j.circuitbreaker.instances.', '3 payment.', '4 failureRateThreshold', '4 slidingWindowSize', '3 stock.slidingWindowSize', '1 pool.max', '1 pool.min',
  ]);
  assert.deepEqual(splitMatch(rows[3], 'payment.fail'), ['', 'fail', 'ureRateThreshold']);
});

test('every key has one row, wherever its dots are', () => {
  const long = 'x'.repeat(30);
  const keys = ['a', `a.${long}`, `a.${long}/b.c`, `a.${long}.d`, `a..${long}`, 'b.', `b.${long}`, `.${long}`, `.${long}.y`];
  const rows = treeRows(toKeyList(keys), () => true);
  assert.deepEqual(rows.filter(row => row.isKey).map(row => row.path).sort(), keys.sort());
  assert.equal(new Set(rows.map(row => row.path)).size, rows.length);
});

test('sorts numbers in names naturally', () => {
  assert.deepEqual(drawn(toKeyList(['item/10', 'item/9', 'item/100', 'v2.1', 'v10']), ['item']), ['1-item', '2 item/9', '2 item/10', '2 item/100', '1 v2.1', '1 v10']);
});

test('applies events and returns the same list if nothing changed', () => {
  assert.equal(applyEvents(names, [{ key: 'a/y' }, { key: 'c', deleted: true }]), names);
  const next = applyEvents(names, [{ key: 'c' }, { key: 'a/y', deleted: true }, { key: 'c' }]);
  assert.ok(hasKey(next, 'c') && !hasKey(next, 'a/y') && hasKey(names, 'a/y'));
  assert.deepEqual(next, toKeyList(['a', 'a/x/1', 'a.txt', 'b', 'c']));
});

test('filters paths ignoring case and splits out the match', () => {
  assert.deepEqual(drawn(filterKeys(names, 'A/X'), ['a', 'a/x']), ['1-a', '2-a/x', '3 a/x/1']);
  assert.deepEqual(splitMatch({ path: 'a/xyz', name: 'xyz' }, 'Y'), ['x', 'y', 'z']);
  assert.deepEqual(splitMatch({ path: 'a/xyz', name: 'xyz' }, 'a/x'), ['', 'x', 'yz']);
  assert.deepEqual(splitMatch({ path: 'a/xyz', name: 'xyz' }, 'a'), ['xyz', '', '']);
});

test('lists the parent folders of a key', () => {
  assert.deepEqual(parentFolders('a/b/c'), ['a', 'a/b']);
  assert.deepEqual(parentFolders('a'), []);
});

test('the table sorts all keys naturally, before paging', () => {
  assert.deepEqual(sortNaturally(toKeyList(['item-100', 'db/url', 'item-12', 'item-2'])).map(toKey), ['db/url', 'item-2', 'item-12', 'item-100']);
});
