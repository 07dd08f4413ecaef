import assert from 'node:assert/strict';
import test from 'node:test';
import * as access from '../../main/resources/admin-ui/js/logic/access.js';

test('parses one rule per line and skips blank lines', () => {
  assert.deepEqual(access.parseRules(' read config:orders \n\n\tlock lock:a\r\n'), ['read config:orders', 'lock lock:a']);
});

test('finds an audit record by its keys, its token and its lock', () => {
  const names = (/** @type {Parameters<typeof access.recordTargets>[0]} */ record) => access.recordTargets(record).filter(Boolean);
  assert.deepEqual(names({ target: 'gray release 1 of config:orders', namespace: 'orders', keys: ['a', 'b/c'] }).slice(1), ['config:orders/a', 'config:orders/b/c']);
  assert.deepEqual(names({ target: 'token 7', targetName: 'ci' }), ['token 7', 'ci']);
  assert.deepEqual(names({ target: 'lock', path: '/locks/job' }), ['lock', '/locks/job']);
});

test('the anonymous role is not assignable', () => {
  const roles = ['admin', 'anonymous', 'team'].map(name => ({ name }));
  assert.deepEqual(access.assignableRoles(roles), ['admin', 'team']);
});

test('the client port is open while the anonymous role has rules', () => {
  assert.deepEqual(access.anonymousRules([{ name: 'viewer', rules: ['read config:'] }]), []);
  assert.deepEqual(access.anonymousRules([{ name: 'anonymous', rules: ['read config:a'] }]), ['read config:a']);
});

test('a token expires after a number of days, or never', () => {
  assert.deepEqual(access.tokenRequest(' app ', ['service'], 1), { name: 'app', roles: ['service'], expiresInMs: 86_400_000 });
  assert.deepEqual(access.tokenRequest('app', [], 0), { name: 'app', roles: [], neverExpires: true });
});

test('maps sign-in errors to message keys', () => {
  const refusal = (/** @type {number} */ status) => access.signInErrorKey(Object.assign(new Error(), { status }));
  assert.deepEqual([401, 429, 503].map(refusal), ['signin.wrong', 'signin.slow', null]);
  assert.equal(access.signInErrorKey(new Error('network')), null);
});

test('groups the rules of a role by area and action', () => {
  const grid = access.permissionGrid(['read config:', 'write config:orders/db', 'lock lock:orders/*', 'administer server', 'read path:/app']);
  const names = (/** @type {string} */ area, /** @type {string} */ verb) => grid.find(one => one.area === area && one.verb === verb)?.names;
  assert.deepEqual(names('config', 'read'), ['']);
  assert.deepEqual(names('config', 'write'), ['orders/db']);
  assert.deepEqual(names('locks', 'write'), ['orders/*']);
  assert.deepEqual(names('cluster', 'administer'), ['']);
  assert.deepEqual(names('tree', 'read'), ['/app']);
  assert.deepEqual(names('tree', 'write'), []);
});

test('a role that can only download backups does not look empty', () => {
  const allowed = access.permissionGrid(['backup server']).filter(one => one.names.length);
  assert.deepEqual(allowed, [{ area: 'cluster', verb: 'backup', names: [''] }]);
});

test('parses a day or a time range from the URL', () => {
  const times = (/** @type {string} */ query) => access.parseTimeFilter(new URLSearchParams(query));
  const begin = new Date('2026-12-24T00:00').getTime();
  assert.deepEqual(times('day=2026-12-24'), { since: begin, until: begin + 86_399_999 });
  assert.deepEqual(times('since=5&until=9'), { since: 5, until: 9 });
  assert.deepEqual(times('day=&since=x'), { since: 0, until: 0 });
});

test('finds resources that are writable but not readable', () => {
  assert.deepEqual(access.writeOnlyTargets(['read config:orders', 'write config:orders/db', 'write orders', 'write lock:a']), ['lock:a']);
  assert.deepEqual(access.writeOnlyTargets(['read config:orders', 'write config:orders-eu']), ['config:orders-eu']);
  assert.deepEqual(access.writeOnlyTargets(['read config:or*', 'write config:orders-eu', 'read path:/', 'write path:/a']), []);
  assert.deepEqual(access.writeOnlyTargets(['read config:', 'write billing/x']), []);
});
