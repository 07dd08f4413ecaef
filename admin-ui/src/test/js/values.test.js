import assert from 'node:assert/strict';
import test from 'node:test';
import { link, parseRoute } from '../../main/resources/admin-ui/js/logic/routes.js';
import { fromBytes, hexDump, toBytes } from '../../main/resources/admin-ui/js/logic/content.js';
import * as drafts from '../../main/resources/admin-ui/js/logic/draft.js';

test('parses routes and detects truncated URLs', () => {
  assert.deepEqual(parseRoute(link('config', 'a b', 'x/y?#ä')).rest, ['a b', 'x/y?#ä']);
  assert.equal(parseRoute('').page, 'home');
  assert.equal(parseRoute('#/tree?path=%2Fa').query.get('path'), '/a');
  assert.equal(parseRoute('#/config/%E0%A4%A').page, 'broken');
});

test('round-trips text and binary values', () => {
  for (const bytes of [[], [0xef, 0xbb, 0xbf, 97, 13, 10], [0xff, 0, 13, 10], Array(100_000).fill(0xfe)]) {
    assert.deepEqual([...toBytes(fromBytes(new Uint8Array(bytes)))], bytes);
  }
  assert.equal(fromBytes(new Uint8Array([0xc3, 0xa4])).value, 'ä');
});

test('treats UTF-8 with NUL as binary', () => {
  const isText = (/** @type {number[]} */ ...bytes) => drafts.isText(fromBytes(new Uint8Array(bytes)));
  assert.deepEqual([isText(), isText(97, 9, 13, 10), isText(97, 0), isText(0xd6, 0xd0)], [true, true, false, false]);
});

test('previews binary values', () => {
  const dump = hexDump(new TextEncoder().encode('0123456789abcde\0ä'));
  assert.deepEqual(dump.replace(/ {3,}/, ' | ').split('\n'), [
    '0000  30 31 32 33 34 35 36 37 38 39 61 62 63 64 65 00  0123456789abcde.',
    '0010  c3 a4 | ..',
  ]);
});

test('a text field edits only a single line without hidden characters', () => {
  const plain = ['', 'a b', 'a\r', 'a\nb', '\uFEFFa'].map(value => drafts.isPlainLine({ value, encoding: 'utf-8' }));
  assert.deepEqual(plain, [true, true, false, false, false]);
});

test('a draft keeps its base version until a conflict is resolved', () => {
  const one = { version: 1, value: 'a\nb\n', encoding: 'utf-8' };
  const two = { version: 2, value: 'A\nb\n', encoding: 'utf-8' };
  const draft = drafts.withContent(drafts.draftOf(one), { value: 'a\nB\n', encoding: 'utf-8' });
  assert.ok(drafts.isEdited(draft) && !drafts.isEdited(drafts.draftOf(one)));
  assert.equal(draft.base.version, 1);
  assert.deepEqual([drafts.keepMine(draft, two).base.version, drafts.keepMine(draft, two).value], [2, 'a\nB\n']);
  const { draft: both, conflicts } = drafts.mergeBoth(draft, two, { theirs: 'theirs', mine: 'mine' });
  assert.deepEqual([both.base.version, both.value, conflicts], [2, 'A\nB\n', 0]);
  assert.ok(drafts.canMerge(draft, two) && !drafts.canMerge(draft, drafts.ABSENT));
  assert.ok(!drafts.canMerge({ ...draft, value: '30' }, { ...two, value: '20' }));
  assert.ok(!drafts.canMerge(draft, { ...two, encoding: 'base64' }));
});
