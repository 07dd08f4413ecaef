import assert from 'node:assert/strict';
import test from 'node:test';
import { instanceLabel, shortNames, withOwnerLabels } from '../../main/resources/admin-ui/js/logic/instance-names.js';

const session = { id: '0x1', application: 'billing', address: '/10.0.0.7:40112' };

test('labels an instance with its name, application and address', () => {
  assert.equal(instanceLabel('4711@vm', session), 'billing · 10.0.0.7');
  assert.equal(instanceLabel('nightly', session), 'nightly · billing · 10.0.0.7');
  assert.equal(instanceLabel('billing@vm:4711', session), 'billing@vm:4711 · 10.0.0.7');
  assert.equal(instanceLabel('billing', session), 'billing · 10.0.0.7');
});

test('uses the process and host only if there is no name', () => {
  assert.equal(instanceLabel('4711@vm', undefined), '4711@vm');
  assert.equal(instanceLabel('4711@vm', { ...session, application: '4711@vm' }), '4711@vm · 10.0.0.7');
  assert.equal(instanceLabel(undefined, { id: '0x1' }), '0x1');
  assert.deepEqual(withOwnerLabels([{ session: '0x1' }, { session: '0x2' }], new Map([['0x1', session]])).map(entry => entry.owner), ['billing · 10.0.0.7', '0x2']);
});

test('shortens client names if they stay unique', () => {
  const of = (/** @type {string[]} */ ...owners) => shortNames(owners.map(owner => ({ owner, session: '0x1' })));
  assert.deepEqual(of('shop · orders · 10.0.0.1', 'billing · 10.0.0.2'), ['shop', 'billing']);
  assert.deepEqual(of('shop · 10.0.0.1', 'shop · 10.0.0.2', ''), ['shop · 10.0.0.1', 'shop · 10.0.0.2', '0x1']);
});
