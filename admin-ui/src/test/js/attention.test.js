/** @import { Work } from '../../main/resources/admin-ui/js/logic/attention.js' */
/** @import { Server, Status } from '../../main/resources/admin-ui/js/logic/health.js' */
import assert from 'node:assert/strict';
import test from 'node:test';
import { attentionItems, summarize } from '../../main/resources/admin-ui/js/logic/attention.js';
import { clusterHealth, memberProblems } from '../../main/resources/admin-ui/js/logic/health.js';

/** @param {Partial<Server>} changes @return {Server} */
const server = changes => ({ serverId: 1, kind: 'VOTER', role: 'FOLLOWING', state: 'up', ...changes });
/** @param {string} kind */
const warned = kind => ({ warnings: [{ kind, message: 'any text' }] });

const HEALTHY = { serving: true, readOnly: false, attention: [], warnings: [], servers: [server({})] };
const IDLE = { rollouts: [], crashes: [], grayReleases: [], rejected: [], reviews: [] };
const rejected = [{ namespace: 'shop', key: 'max', instances: 2 }];
const crashes = [{ namespace: 'shop', release: 2, timeMs: 0, keys: ['max'], instances: 2 }];
const grayReleases = [{ namespace: 'shop', number: 1, timeMs: 0, keys: ['max'] }];
/** @param {Partial<Work['reviews'][number]>} fields */
const review = fields => ({ reviews: [/** @type {Work['reviews'][number]} */ (fields)] });
const down = [server({ state: 'down' })];

/** @type {[name: string, status: Partial<Status>, work: Partial<Work>, header: string][]} */
const CASES = [
  ['nothing', {}, {}, 'ok serving'],
  ['a serving server that lags', { servers: [server({ behindSeconds: 2 })] }, {}, 'warn behind 1'],
  ['a rejected value', {}, { rejected }, 'bad attention 1'],
  ['a crash, a rejected value and a warning', warned('clock'), { crashes, rejected }, 'bad attention 3'],
  ['a gray release', {}, { grayReleases }, 'ok serving'],
  ['items that the server has omitted', {}, { omitted: { shop: 5, till: 1 } }, 'warn attention 2'],
  ['a review that waits for this user', {}, review({ actions: ['approve'] }), 'warn attention 1'],
  ['a review that waits for others', {}, review({ schedule: 'not-scheduled', approvalsMissing: 1 }), 'ok serving'],
  ['an approved but unscheduled request', {}, review({ schedule: 'not-scheduled' }), 'warn attention 1'],
  [
    "this user's declined request",
    {},
    review({ author: 'ann', declined: { by: 'ben', comment: '' } }),
    'warn attention 1',
  ],
  [
    "this user's approved request",
    {},
    review({ requestAuthors: ['ben', 'ann'], approvedBy: 'eve' }),
    'warn attention 1',
  ],
  ["this user's undecided request", {}, review({ author: 'ann', approvalsMissing: 1 }), 'ok serving'],
  ["another user's approved request", {}, review({ author: 'ben', approvedBy: 'eve' }), 'ok serving'],
  ['a missed start time', {}, review({ schedule: 'missed', approvalsMissing: 1 }), 'warn attention 1'],
  ['a corrected rollback', warned('rollout'), {}, 'ok serving'],
  ['a deadlock', warned('deadlock'), {}, 'warn deadlocks 1'],
  ['a possible deadlock', warned('possible-deadlock'), {}, 'warn possibleDeadlocks 1'],
  ["a newer server's warning", warned('future'), {}, 'warn attention 1'],
  ['a down server and its warning', { servers: down, ...warned('server-down') }, {}, 'warn down 1'],
  ['a server that is catching up', { servers: [server({ state: 'synchronizing' })] }, {}, 'warn behind 1'],
  ["another server's full disk", { servers: [server({ readOnly: true })] }, {}, 'warn disks 1'],
  ['a removed server', { servers: [server({ state: 'down', kind: 'NONE' })] }, {}, 'ok serving'],
  ['a full disk and a down server', { readOnly: true, servers: down }, {}, 'bad disk'],
  ['no leader and other problems', { serving: false, readOnly: true }, { crashes }, 'bad looking'],
];

for (const [name, changes, work, header] of CASES) {
  test(`the header for ${name}`, () => {
    const status = { ...HEALTHY, ...changes };
    const items = attentionItems(status, { ...IDLE, ...work }, null, 'ann');
    const { level, word, values } = summarize(clusterHealth(status, null), items);
    assert.equal(`${level} ${word} ${values.n ?? ''}`.trim(), header);
  });
}

test('the header is not healthy without current responses', () => {
  assert.equal(summarize(clusterHealth(null, null), []).word, 'asking');
  assert.equal(summarize(clusterHealth(HEALTHY, null), null).word, 'asking');
  assert.equal(summarize(clusterHealth(HEALTHY, new Error()), []).word, 'unreachable');
  assert.equal(summarize(clusterHealth(HEALTHY, null), attentionItems(HEALTHY, IDLE, new Error())).level, 'warn');
});

test('a user who may not view the cluster sees the problems of their namespaces', () => {
  const hidden = clusterHealth(null, Object.assign(new Error(), { status: 403 }));
  assert.equal(summarize(hidden, attentionItems(null, IDLE, null)).word, 'hidden');
  assert.equal(summarize(hidden, attentionItems(null, { ...IDLE, crashes }, null)).level, 'bad');
});

test('a server without a leader is not catching up', () => {
  assert.deepEqual(memberProblems({ ...HEALTHY, servers: [server({ role: 'LOOKING', state: 'synchronizing' })] }), []);
});
