import assert from 'node:assert/strict';
import test from 'node:test';
import { planDescriptions } from '../../main/resources/admin-ui/js/logic/descriptions.js';

test('an existing description is replaced only on request, and conditionally', () => {
  const current = new Map(Object.entries({ same: 'one two', other: 'ours' }));
  const wanted = Object.entries({ same: 'one\r\n two', other: 'theirs' });
  assert.deepEqual(planDescriptions(wanted, current, false), { changes: [], truncated: [], kept: ['other'] });
  assert.deepEqual(planDescriptions(wanted, current, true).changes, [
    { key: 'other', description: 'theirs', ifDescription: 'ours' },
  ]);
});

test('a long text is truncated between characters and reported', () => {
  const { changes, truncated } = planDescriptions([['a', '😀'.repeat(1025)]], new Map(), false);
  assert.deepEqual([changes[0].description, truncated], [`${'😀'.repeat(1021)}...`, ['a']]);
});
