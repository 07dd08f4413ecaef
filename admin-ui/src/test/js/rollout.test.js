import assert from 'node:assert/strict';
import test from 'node:test';
import { formatCountdown, formOf, isLocalTime, isScheduled, NO_PLAN, parseSteps, planOf, withRollouts } from '../../main/resources/admin-ui/js/logic/rollout.js';

test('steps always end with all instances', () => {
  assert.deepEqual(parseSteps('1, 25%, all'), ['1', '25%', 'all']);
  assert.deepEqual(parseSteps(' 2，50％ '), ['2', '50%', 'all']);
  assert.deepEqual(parseSteps('10% 100%'), ['10%', 'all']);
  assert.deepEqual(parseSteps('1 gate'), ['1', 'gate', 'all']);
  assert.deepEqual(parseSteps('ALL'), ['all']);
});

test('invalid steps are rejected', () => {
  for (const text of ['', ',', '0', '0%', '101%', '1.5', '-1', 'half', 'all, 1', '1 2 3 4 5 6 7 8 9 10']) assert.deepEqual([text, parseSteps(text)], [text, null]);
});

test('a form without steps or a time has no plan', () => {
  assert.equal(planOf(NO_PLAN), undefined);
  assert.deepEqual(formOf(undefined), NO_PLAN);
});

test('an invalid form never becomes an immediate release', () => {
  assert.equal(planOf({ ...NO_PLAN, stepped: true, steps: 'half' }), null);
  assert.equal(planOf({ ...NO_PLAN, scheduled: true, at: '' }), null);
});

test('a time that daylight saving time skips is invalid', () => {
  process.env.TZ = 'Europe/Berlin';
  assert.deepEqual(['2027-03-28T01:30', '2027-03-28T02:30', '2027-03-28T03:30:15'].map(isLocalTime), [true, false, true]);
});

test('the plan of a draft survives editing unchanged', () => {
  const at = '2031-01-05T02:00:30.000Z';
  for (const holdMs of [1500, 90_000, 300_000, 7_200_000]) {
    const plan = { steps: ['1', '25%', 'all'], holdMs, onHarm: 'pause', exclude: ['batch'], allowUnverified: true, at };
    assert.deepEqual(planOf(formOf(plan)), plan);
  }
  assert.deepEqual(planOf(formOf({ steps: [], holdMs: 300_000, onHarm: 'rollback', at })), { steps: [], at });
});

test('a paused schedule has not started', () => {
  assert.deepEqual([{ active: true }, { active: true, gray: 3 }, { active: false }].map(isScheduled), [true, false, false]);
});

test('the countdown rounds up', () => {
  assert.deepEqual([0, 1, 59_001, 600_000, 3_661_000].map(formatCountdown), ['0:00', '0:01', '1:00', '10:00', '1:01:01']);
});

test('a rollout appears on one page of the history, instead of its gray release events', () => {
  const rows = [{ timeMs: 50 }, { timeMs: 40, action: 'aborted', rollout: 2 }, { timeMs: 30, action: 'aborted', rollout: 1 }, { timeMs: 20 }];
  const rollouts = [{ number: 4, timeMs: 60 }, { number: 3, timeMs: 10 }, { number: 2, timeMs: 5, outcome: { timeMs: 40 } }];

  const merged = withRollouts(rows, rollouts, { fromMs: 20, toMs: 60 });

  assert.deepEqual(merged, [rows[0], { summary: rollouts[2], timeMs: 40 }, rows[2], rows[3]]);
});
