import assert from 'node:assert/strict';
import test from 'node:test';
import { overridingReleases, countByState, groupByGrayRelease, recipientsOf, totalCount } from '../../main/resources/admin-ui/js/logic/delivery.js';
import { clusterHealth, memberProblems, otherWarnings } from '../../main/resources/admin-ui/js/logic/health.js';

const client = (/** @type {string} */ state, /** @type {import('../../main/resources/admin-ui/js/logic/delivery.js').GrayValue[]} */ ...grayValues) =>
  ({ state, zxid: '1', application: 'shop', instance: '', address: '', labels: {}, grayValues });

test('counts instances in every state', () => {
  const report = { applied: 1, gray: 1, pending: 0, clients: [client('applied'), client('gray'), client('asleep'), client('asleep')] };
  assert.deepEqual(countByState(report), [['applied', 1], ['gray', 1], ['asleep', 2]]);
  assert.equal(totalCount(report), 4);
  assert.deepEqual(countByState({ applied: 3, pending: 1, refused: 0, offline: 0 }), [['applied', 3], ['pending', 1]]); // an older server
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

test('reports a down server once, and does not report a leaderless server as catching up', () => {
  const servers = [{ serverId: 1, kind: 'VOTER', role: 'LOOKING', state: 'synchronizing' }, { serverId: 2, kind: 'VOTER', role: 'UNKNOWN', state: 'down' }];
  const status = { serverId: 1, serving: false, readOnly: false, role: 'LOOKING', servers, attention: ['server 2 is not connected', 'server 21 is slow'] };
  assert.deepEqual(memberProblems(status).map(problem => problem.word), ['down']);
  assert.deepEqual(otherWarnings(status), ['server 21 is slow']);
});

test('the cluster is healthy only if nothing needs attention', () => {
  const status = { serverId: 1, serving: true, readOnly: false, role: 'LEADING', servers: [{ serverId: 1, kind: 'VOTER', role: 'LEADING', state: 'up' }] };
  assert.equal(clusterHealth(status, null).level, 'ok');
  assert.deepEqual(clusterHealth({ ...status, attention: ['deadlock: a waits for b'] }, null), { level: 'warn', word: 'deadlocks', values: { n: 1 } });
  assert.deepEqual(clusterHealth({ ...status, attention: ['possible deadlock: a waits for b'] }, null), { level: 'warn', word: 'possibleDeadlocks', values: { n: 1 } });
});
