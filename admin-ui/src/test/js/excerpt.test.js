import assert from 'node:assert/strict';
import test from 'node:test';
import { countDifferingLines, excerptsOf, firstDifference, isShortLine } from '../../main/resources/admin-ui/js/logic/excerpt.js';
import { escapeInvisible, revealInvisible } from '../../main/resources/admin-ui/js/logic/invisible.js';

const text = (/** @type {string} */ value) => ({ value, encoding: 'utf-8' });
const shown = (/** @type {string[]} */ ...values) => excerptsOf('key', values.map(text), false).excerpts?.map(parts => parts?.join('|'));

test('highlights whole numbers and words in the first differing line', () => {
  assert.deepEqual(shown('30000', '3000'), ['|30000|', '|3000|']);
  assert.deepEqual(shown('a\nmax: 10 ms\nb', 'a\nmax: 2500 ms\nb'), ['max: |10| ms', 'max: |2500| ms']);
  assert.deepEqual(shown('a\nmax: 1', 'a\nmax: 1', 'a\nmax: 2'), ['max: |1|', 'max: |1|', 'max: |2|']);
});

test('shows differences in whitespace and line endings', () => {
  assert.deepEqual(shown('true', 'true '), ['true||', 'true|␣|']);
  assert.deepEqual(shown('a\n', 'a'), ['a|⏎|', 'a||']);
  assert.deepEqual(shown('a\r\nb', 'a\nb'), ['a|␍|', 'a||']);
});

test('shows a line break that follows a changed value', () => {
  assert.deepEqual(shown('20', '30\n'), ['|20|', '|30⏎|']);
});

test('shows inserted and deleted lines next to an unchanged one', () => {
  assert.deepEqual(shown('a=1\nb=2\n', 'a=1\nx=9\nb=2\n'), ['||b=2', '|x=9⏎|b=2']);
  assert.deepEqual(shown('a=1\nb=2\nc=3', 'b=2\nc=4'), ['|a=1⏎|b=2', '||b=2']);
  assert.deepEqual(shown('a=1\n', 'a=1\n', 'a=1\nb=2\n'), ['a=1⏎||', 'a=1⏎||', 'a=1⏎|b=2⏎|']);
  assert.deepEqual(shown('a=1', 'a=1\nb=2'), ['a=1||', 'a=1|⏎b=2|']);
  assert.deepEqual(shown('', 'a'), ['||', '|a|']);
});

test('trims long lines around the difference', () => {
  const [[head, part]] = firstDifference(`${'x'.repeat(5000)} 1`, `${'x'.repeat(5000)} 2`);
  assert.deepEqual([head.length, part], [41, '1']);
});

test('shows a single value on one line, and no excerpt for missing or binary values', () => {
  assert.deepEqual(shown('a:\n  b: 1'), ['a:⏎b: 1||']);
  assert.deepEqual(shown('𝒳'.repeat(61)), [`${'𝒳'.repeat(60)}…||`]);
  assert.deepEqual(excerptsOf('key', [null, { value: 'AAA=', encoding: 'base64' }, text('b')], false).excerpts, [null, null, ['b', '', '']]);
});

test('masks secrets until they are revealed', () => {
  assert.deepEqual(excerptsOf('password', [text('a')], false), { excerpts: [['••••••', '', '']], hasSecret: true });
  assert.deepEqual(excerptsOf('password', [text('a')], true), { excerpts: [['a', '', '']], hasSecret: true });
});

test('counts the differing lines of multi-line values', () => {
  assert.equal(countDifferingLines(text('a\nb\nc\nd\n'), text('A\nb\nC\nd\ne\n')), 3);
  assert.equal(countDifferingLines(text('a'), text('b')), 0);
});

test('recognizes short single-line values', () => {
  assert.deepEqual(['50', '50\n', 'a\nb', 'x'.repeat(41)].map(value => isShortLine(text(value))), [true, true, false, false]);
});

test('escapes invisible characters and preserves letters', () => {
  assert.equal(escapeInvisible('\u202Egnp\u200B.exe'), '[U+202E]gnp[U+200B].exe');
  assert.equal(revealInvisible(' a b\u00A0\u200D\t \n  c'), '␣a b[U+00A0][U+200D]⇥␣\n  c');
  assert.equal(revealInvisible('שלום 值'), 'שלום 值');
});
