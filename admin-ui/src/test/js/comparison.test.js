import assert from 'node:assert/strict';
import test from 'node:test';
import { compareEntries } from '../../main/resources/admin-ui/js/logic/comparison.js';

const entry = (/** @type {string} */ key, /** @type {string} */ value, encoding = 'utf-8') => ({ key, value, encoding, version: 1 });

test('pairs the keys of two namespaces in natural order', () => {
  const rows = compareEntries([entry('item/10', '1'), entry('item/9', '1'), entry('only', '1')], [entry('item/9', '2'), entry('item/10', '1'), entry('theirs', '1')]);
  assert.deepEqual(rows.map(row => `${row.key} ${row.differs} ${row.entries.map(side => side?.value ?? '-')}`), ['item/9 true 1,2', 'item/10 false 1,1', 'only true 1,-', 'theirs true -,1']);
});
