import assert from 'node:assert/strict';
import test from 'node:test';
import { basedOn, mergeStep, stepOf, withValue } from '../../main/resources/admin-ui/js/logic/plan.js';

/** @param {string} value */
const text = value => ({ value, encoding: 'utf-8' });
const late = basedOn(stepOf('file', { ...text('A\nb\nc\n'), version: 2 }, text('a\nb\nC\n')), 1);

test('editing a late step does not resolve its conflict', () => {
  assert.equal(withValue(late, text('x')).late, true);
});

test('a late step merges only with a retained base and without conflicting lines', () => {
  assert.deepEqual(mergeStep(late, text('a\nb\nc\n')), stepOf('file', late.before, text('A\nb\nC\n')));
  assert.equal(mergeStep(late, text('x\nb\nc\n')), null);
  assert.equal(mergeStep(late, null), null);
});
