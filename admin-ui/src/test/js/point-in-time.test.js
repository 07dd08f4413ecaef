import assert from 'node:assert/strict';
import test from 'node:test';
import { toInputValue, parsePointInTime } from '../../main/resources/admin-ui/js/logic/point-in-time.js';

test('inputs use local time and URLs use UTC', () => {
  const ms = new Date(2026, 2, 9, 3, 5).getTime();
  assert.equal(toInputValue(ms), '2026-03-09T03:05');
  assert.equal(toInputValue(ms + 7000), '2026-03-09T03:05:07');
  assert.deepEqual(parsePointInTime(new Date(toInputValue(ms)).toISOString()), { ms });
});

test('parses release numbers and rejects invalid input', () => {
  assert.deepEqual(parsePointInTime('12'), { release: 12 });
  assert.equal(parsePointInTime('last night'), null);
  assert.equal(parsePointInTime(null), null);
});
