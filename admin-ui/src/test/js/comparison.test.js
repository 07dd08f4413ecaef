import assert from 'node:assert/strict';
import test from 'node:test';
import { excerpts, firstDifference, compareEntries } from '../../main/resources/admin-ui/js/logic/comparison.js';

const entry = (/** @type {string} */ key, /** @type {string} */ value, encoding = 'utf-8') => ({ key, value, encoding, version: 1 });

test('pairs the keys of two namespaces in natural order', () => {
  const rows = compareEntries([entry('item/10', '1'), entry('item/9', '1'), entry('only', '1')], [entry('item/9', '2'), entry('item/10', '1'), entry('theirs', '1')]);
  assert.deepEqual(rows.map(row => `${row.key} ${row.differs} ${row.entries.map(side => side?.value ?? '-')}`), ['item/9 true 1,2', 'item/10 false 1,1', 'only true 1,-', 'theirs true -,1']);
});

test('excerpts the first differing line', () => {
  assert.deepEqual(firstDifference('a\nmax: 10\nb', 'a\nmax: 2500\nb'), [['max: ', '1', '0'], ['max: ', '250', '0']]);
  assert.deepEqual(firstDifference('10', '20'), [['', '1', '0'], ['', '2', '0']]);
  assert.deepEqual(firstDifference('10', '10 '), [['10', '', ''], ['10', ' ', '']]);
  assert.deepEqual(firstDifference('\na', 'a'), [['', '⏎a', ''], ['', '', '']].map((part, i) => (i ? ['', 'a', ''] : ['', '', ''])));
});

test('excerpts the first line in which any of several texts differs', () => {
  assert.deepEqual(firstDifference('a\nmax: 1', 'a\nmax: 1', 'a\nmax: 2'), [['max: ', '1', ''], ['max: ', '1', ''], ['max: ', '2', '']]);
});

test('shows differing line endings', () => {
  assert.deepEqual(firstDifference('a\n', 'a'), [['a', '⏎', ''], ['a', '', '']]);
  assert.deepEqual(firstDifference('a\nb', 'a'), [['a', '⏎b', ''], ['a', '', '']]);
  assert.deepEqual(firstDifference('a\r\nb', 'a\nb'), [['a', '␍', ''], ['a', '', '']]);
});

test('trims long lines around the difference', () => {
  const [[head, part]] = firstDifference(`${'x'.repeat(5000)}1`, `${'x'.repeat(5000)}2`);
  assert.deepEqual([head.length, part], [17, '1']);
});

test('does not excerpt binary values', () => {
  assert.deepEqual(excerpts({ key: 'a', differs: true, entries: [entry('a', 'AAA=', 'base64'), entry('a', 'b')] }), [null, null]);
});
