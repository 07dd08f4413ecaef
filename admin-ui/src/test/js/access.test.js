import assert from 'node:assert/strict';
import test from 'node:test';
import * as access from '../../main/resources/admin-ui/js/logic/access.js';

test('rules are lines, without what is empty', () => {
  assert.deepEqual(access.parseRules(' read config:orders \n\n\tlock lock:a\r\n'), ['read config:orders', 'lock lock:a']);
});

test('a record leads to its key, and a key to its records', () => {
  assert.deepEqual(access.parseKeyTarget(access.keyTarget('orders', 'db/url')), ['orders', 'db/url']);
  assert.deepEqual(access.recordTargets({ target: 'config:orders/', keys: ['a', 'b/c'] }), ['config:orders/a', 'config:orders/b/c']);
  assert.deepEqual(access.recordTargets({ target: 'user ann' }), ['user ann']);
  for (const target of ['config:orders', 'config:', 'user ann', 'lock', 'session']) assert.equal(access.parseKeyTarget(target), null);
});

test('nobody is given the role of those who have not signed in', () => {
  const roles = ['admin', 'anonymous', 'anonymous-when-open', 'team'].map(name => ({ name }));
  assert.deepEqual(access.assignableRoles(roles), ['admin', 'team']);
});

test('the client port is open as long as those who have not signed in have rules', () => {
  const first = ['read config:', 'write config:', 'read lock:', 'lock lock:', 'read path:/', 'write path:/'];
  const port = (/** @type {string[]} */ ...rules) => access.clientPortState([{ name: 'anonymous', rules }, { name: 'anonymous-when-open', rules: first }]);
  assert.deepEqual([port(), port('read config:'), port(...first)].map(({ open, wide }) => [open, wide]),
    [[false, false], [true, false], [true, true]]);
  assert.equal(access.areDefaultAnonymousRules(port().kept), true);
  assert.equal(access.areDefaultAnonymousRules(['read config:']), false);
  assert.deepEqual(access.clientPortState([]).kept, []);
});

test('a token lives for days, or for ever', () => {
  assert.deepEqual(access.tokenRequest(' app ', ['service'], 1), { name: 'app', roles: ['service'], expiresInMs: 86_400_000 });
  assert.deepEqual(access.tokenRequest('app', [], 0), { name: 'app', roles: [], neverExpires: true });
});

test('who is not let in hears why, in his language where we have the words', () => {
  const refusal = (/** @type {number} */ status) => access.signInErrorKey(Object.assign(new Error(), { status }));
  assert.deepEqual([401, 429, 503].map(refusal), ['signin.wrong', 'signin.slow', null]);
  assert.equal(access.signInErrorKey(new Error('network')), null);
});

test('a role is seen as areas and verbs, with the names that it is for', () => {
  const grid = access.permissionGrid(['read config:', 'write config:orders/db', 'lock lock:orders/*', 'administer server', 'read path:/app']);
  const names = (/** @type {string} */ area, /** @type {string} */ verb) => grid.find(one => one.area === area && one.verb === verb)?.names;
  assert.deepEqual(names('config', 'read'), ['']);
  assert.deepEqual(names('config', 'write'), ['orders/db']);
  assert.deepEqual(names('locks', 'write'), ['orders/*']);
  assert.deepEqual(names('cluster', 'administer'), ['']);
  assert.deepEqual(names('tree', 'read'), ['/app']);
  assert.deepEqual(names('tree', 'write'), []);
});

test('an address asks for records of a day, or of a span', () => {
  const times = (/** @type {string} */ query) => access.parseTimeFilter(new URLSearchParams(query));
  const begin = new Date('2026-12-24T00:00').getTime();
  assert.deepEqual(times('day=2026-12-24'), { since: begin, until: begin + 86_399_999 });
  assert.deepEqual(times('since=5&until=9'), { since: 5, until: 9 });
  assert.deepEqual(times('day=&since=x'), { since: 0, until: 0 });
});

test('who may change something should see it', () => {
  assert.deepEqual(access.writeOnlyTargets(['read config:orders', 'write config:orders/db', 'write orders', 'write lock:a']), ['lock:a']);
  assert.deepEqual(access.writeOnlyTargets(['read config:orders', 'write config:orders-eu']), ['config:orders-eu']);
  assert.deepEqual(access.writeOnlyTargets(['read config:or*', 'write config:orders-eu', 'read path:/', 'write path:/a']), []);
  assert.deepEqual(access.writeOnlyTargets(['read config:', 'write billing/x']), []);
});

test('what a record says of a change is taken apart, and what people typed stays whole', () => {
  assert.deepEqual(access.parseAuditDetail('roles viewer -> admin and editor, new password'),
    [{ field: 'roles', values: ['viewer', 'admin and editor'] }, { field: 'password', values: [] }]);
  assert.deepEqual(access.parseAuditDetail('description none -> for Ann, Ben, review none -> true'),
    [{ field: 'description', values: ['none', 'for Ann, Ben'] }, { field: 'review', values: ['none', 'true'] }]);
  assert.deepEqual(access.parseAuditDetail('12 times, since 14:00'), [{ field: '', values: ['12 times, since 14:00'] }]);
});
