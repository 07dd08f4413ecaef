import assert from 'node:assert/strict';
import test from 'node:test';
import { overridingReleases, countByState, groupByGrayRelease, recipientsOf, totalCount } from '../../main/resources/admin-ui/js/logic/delivery.js';

const client = (/** @type {string} */ state, /** @type {import('../../main/resources/admin-ui/js/logic/delivery.js').GrayValue[]} */ ...grayValues) =>
  ({ state, zxid: '1', application: 'shop', instance: '', address: '', labels: {}, grayValues });

test('counts instances in every state', () => {
  const report = { applied: 1, gray: 1, pending: 0, clients: [client('applied'), client('gray'), client('asleep'), client('asleep')] };
  assert.deepEqual(countByState(report), [['applied', 1], ['gray', 1], ['asleep', 2]]);
  assert.equal(totalCount(report), 4);
});

test('groups instances by their effective gray release', () => {
  const six = { key: 'pool', release: 6, value: '222' };
  const clients = [client('gray', { key: 'pool', release: 7 }), client('gray', six), client('gray', six), client('applied')];
  assert.deepEqual(groupByGrayRelease(clients), [{ release: 6, n: 2 }, { release: 7, n: 1 }]);
  assert.deepEqual(groupByGrayRelease([client('gray', six, { key: 'size', release: 6, value: '1' })]), [{ release: 6, n: 1 }]);
});

test('finds the gray release that takes precedence for a shared key', () => {
  const release = (/** @type {number} */ number, /** @type {number} */ priority, /** @type {string} */ key) => ({ number, priority, keys: [{ key }] });
  const all = [release(1, 5, 'a'), release(2, 0, 'a'), release(3, 0, 'a'), release(4, 9, 'b')];
  assert.deepEqual(all.map(one => overridingReleases(one, all).map(({ number }) => number)), [[], [1, 3], [1], []]);
});

test('an instance is not a recipient if gray releases override all of its changed keys', () => {
  const [canary, stable] = ['canary', 'stable'].map(instance => ({ instance, address: '::1', prefix: '' }));
  const gray = [{ keys: [{ key: 'a' }], clients: [canary] }];
  assert.deepEqual(recipientsOf([canary, stable], ['a'], gray), [stable]);
  assert.deepEqual(recipientsOf([canary, stable], ['a', 'b'], gray), [canary, stable]);
});
