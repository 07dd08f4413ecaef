import assert from 'node:assert/strict';
import test from 'node:test';
import { describeChange, preview, fetchRanges } from '../../main/resources/admin-ui/js/logic/preview.js';
import { escapeInvisible } from '../../main/resources/admin-ui/js/logic/invisible.js';

test('previews text on one line and labels unreadable values', () => {
  const of = (/** @type {string} */ value, encoding = 'utf-8') => preview({ value, encoding });
  assert.deepEqual(of('a:\n  b: 1\r\n'), { text: 'a: b: 1' });
  assert.deepEqual(of('𝒳'.repeat(60)), { text: '𝒳'.repeat(60) });
  assert.deepEqual(of('𝒳'.repeat(61)), { text: `${'𝒳'.repeat(60)}…` });
  assert.deepEqual([of('/w==', 'base64'), of('a\0'), of('{cipher}AbC'), of(' \n')].map(one => one.word), ['bytes', 'bytes', 'encrypted', 'empty']);
});

test('escapes bidirectional controls and preserves letters', () => {
  assert.equal(escapeInvisible('\u202Egnp.exe'), '[U+202E]gnp.exe');
  assert.equal(escapeInvisible('שלום 值'), 'שלום 值');
});

test('groups adjacent keys into range requests', () => {
  const keys = ['a', 'b', 'c', 'd', 'e'].map(key => ({ key }));
  assert.deepEqual(fetchRanges(keys, '', one => one.key !== 'c'), [{ after: '', limit: 2 }, { after: 'c', limit: 2 }]);
  assert.deepEqual(fetchRanges(keys, 'Z', () => false), []);
});

test('describes changes of short text values only', () => {
  const of = (/** @type {string|null} */ value, encoding = 'utf-8') => ({ value, encoding, kept: true });
  assert.deepEqual([describeChange(of('20'), of('2')), describeChange(of(null), of('2')), describeChange(of('a\n'), of('')), describeChange(of('a'), of('a\n'))], ['20 → 2', '= 2', 'a → ""', '']);
  for (const long of [of('x'.repeat(25)), of('a\nb'), of('/w==', 'base64'), of('{cipher}x')]) assert.deepEqual([describeChange(long, of('2')), describeChange(of('2'), long)], ['', '']);
  assert.equal(describeChange({ value: null, kept: false }, of('2')), '');
});
