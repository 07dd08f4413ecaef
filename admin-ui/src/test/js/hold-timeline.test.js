import assert from 'node:assert/strict';
import test from 'node:test';
import { bar, lanes, spanOf } from '../../main/resources/admin-ui/js/logic/hold-timeline.js';

test('the span covers unobserved starts and open holds', () => {
  assert.deepEqual(spanOf([{ requestedMs: 1000, startMs: null, endMs: null }], 9000, null), { from: 1000, to: 9000 });
});

test('bars are clipped to the span and stay visible', () => {
  const span = { from: 100, to: 200 };
  assert.deepEqual(bar(span, 0, 150), { x: '0%', width: '50%' });
  assert.deepEqual(bar(span, 200, 200), { x: '99.6%', width: '0.4%' });
  assert.equal(bar(span, 0, 99), null);
});

test('labels beyond the limit share the last lane', () => {
  assert.deepEqual(lanes(['c', 'b', 'c', 'a'], x => x, 2), [{ label: 'c', holds: ['c', 'c'] }, { label: null, holds: ['b', 'a'] }]);
});
