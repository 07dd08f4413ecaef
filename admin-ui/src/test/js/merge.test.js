import assert from 'node:assert/strict';
import test from 'node:test';
import { diffLines, hasConflictMarkers, merge } from '../../main/resources/admin-ui/js/logic/merge.js';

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
  assert.equal(merged(['a', 'b', 'c']), `1:${text}`);
  assert.ok(hasConflictMarkers(text));
  for (const left of ['a\n=======\r\nb', '>>>>>>> main', '<<<<<<<\na']) assert.ok(hasConflictMarkers(left));
  for (const none of ['a <<<<<<< b', 'A title\n========\n', '<<<<<<<<<']) assert.ok(!hasConflictMarkers(none));
});

test('treats two insertions at the same position as a conflict', () => {
  assert.equal(merge('a\n', 'a\nb\n', 'a\nc\n').conflicts, 1);
});

test('takes a one-sided change unmodified', () => {
  let seed = 1;
  const random = (/** @type {number} */ n) => {
    seed = (seed * 48271) % 2147483647;
    return seed % n;
  };
  const text = () => Array.from({ length: random(12) }, () => `${random(4)}\n`).join('') + (random(2) ? 'end' : '');
  for (let i = 0; i < 2000; i++) {
    const [base, other] = [text(), text()];
    assert.equal(merged([base, other, base]), `0:${other}`);
    assert.equal(merged([base, base, other]), `0:${other}`);
    assert.equal(merged([base, other, other]), `0:${other}`);
  }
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
