import assert from 'node:assert/strict';
import test from 'node:test';
import { selectRange, rangeToQuery, latestTimeOfDay, lastHours, parseRange, sampleTimes } from '../../main/resources/admin-ui/js/logic/time-range.js';

const END = new Date('2026-12-22T10:30:20').getTime();
const figures = { toMs: END, stepMs: 10_000 };

test('shows the available hours, and at least ten minutes', () => {
  const minutes = (/** @type {number} */ count, /** @type {number} */ hours) => (END - lastHours(figures, count, hours).from) / 60_000;
  assert.deepEqual([minutes(2160, 1), minutes(2161, 6), minutes(541, 6), minutes(1, 6)], [60, 360, 90, 10]);
  assert.deepEqual(sampleTimes(figures, 3), [END / 1000 - 20, END / 1000 - 10, END / 1000]);
});

test('a selected range is ordered, at least a minute long, and stored in the URL', () => {
  assert.deepEqual(selectRange(END, END - 120_000), { from: END - 120_000, to: END });
  assert.deepEqual(selectRange(END, END), { from: END - 30_000, to: END + 30_000 });
  const span = selectRange(END - 600_000, END);
  assert.deepEqual(parseRange(new URLSearchParams({ span: rangeToQuery(span) })), span);
  assert.deepEqual(['', 'x', '5-3', '7'].map(text => parseRange(new URLSearchParams({ span: text }))), [null, null, null, null]);
});

test('resolves a time of day to its latest occurrence', () => {
  assert.equal(latestTimeOfDay('10:30', END), new Date('2026-12-22T10:30').getTime());
  assert.equal(latestTimeOfDay('10:31', END), new Date('2026-12-21T10:31').getTime());
});
