import assert from 'node:assert/strict';
import test from 'node:test';
import { diffLines } from '../../main/resources/admin-ui/js/logic/diff.js';
import { hasConflictMarkers, merge } from '../../main/resources/admin-ui/js/logic/merge.js';

/** @param {[base: string, theirs: string, mine: string]} texts */
const merged = ([base, theirs, mine]) => {
  const { text, conflicts } = merge(base, theirs, mine);
  return `${conflicts}:${text}`;
};

test('merges changes from both sides', () => {
  assert.equal(merged(['a\nb\nc\n', 'A\nb\nc\n', 'a\nb\nC\n']), '0:A\nb\nC\n');
  assert.equal(merged(['a\nb\n', 'a\nb\nc\n', 'x\na\nb\n']), '0:x\na\nb\nc\n');
  assert.equal(merged(['a\nb\n', 'a\n', 'a\nb\n']), '0:a\n');
  assert.equal(merged(['a\n', 'b\n', 'b\n']), '0:b\n');
});

test('marks conflicting lines', () => {
  const text = '<<<<<<< theirs\nb\n=======\nc\n>>>>>>> mine\n';
  assert.equal(merged(['a\n', 'b\n', 'c\n']), `1:${text}`);
  assert.ok(hasConflictMarkers(text));
  for (const left of ['a\n=======\r\nb', '>>>>>>> main', '<<<<<<<\na']) assert.ok(hasConflictMarkers(left));
  for (const none of ['a <<<<<<< b', 'A title\n========\n', '<<<<<<<<<']) assert.ok(!hasConflictMarkers(none));
});

test('does not join an unterminated line with the lines that the other side appends', () => {
  assert.equal(merged(['a=1\nb=2\n', 'a=1\nb=3', 'a=1\nb=2\nc=4\n']), '0:a=1\nb=3\nc=4\n');
  assert.equal(merged(['a\r\nb\r\n', 'a\r\nb\r\nc', 'a\r\nB']), '0:a\r\nB\r\nc');
});

test('conflict markers follow the line ends and the byte order mark, and add no final line break', () => {
  assert.equal(merged(['10', '20', '30']), '1:<<<<<<< theirs\n20\n=======\n30\n>>>>>>> mine');
  assert.equal(
    merged(['\uFEFFa\r\nz', '\uFEFFb\r\nz', '\uFEFFc\r\nz']),
    '1:\uFEFF<<<<<<< theirs\r\nb\r\n=======\r\nc\r\n>>>>>>> mine\r\nz',
  );
});

test('merges around a block that exceeds the edit distance', () => {
  const block = 'x\n'.repeat(200_000);
  assert.ok(merged(['a\nb\nc\n', `a\n${block}b\nc\n`, 'a\nb\nC\n']) === `0:a\n${block}b\nC\n`);
});

test('treats two insertions at the same position as a conflict', () => {
  assert.equal(merge('a\n', 'a\nb\n', 'a\nc\n').conflicts, 1);
});

test('applying a diff produces the target text', () => {
  const [a, b] = [[...'abcabba'], [...'cbabac']];
  const result = [];
  let at = 0;
  for (const change of diffLines(a, b)) {
    result.push(...a.slice(at, change.from), ...change.lines);
    at = change.to;
  }
  assert.deepEqual([...result, ...a.slice(at)], b);
});
