import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { interpolate } from '../../main/resources/admin-ui/js/logic/interpolate.js';
import { describeProblem } from '../../main/resources/admin-ui/js/logic/problem.js';

/** @type {Record<string, string>} */
const CHINESE = JSON.parse(
  readFileSync(new URL('../../main/resources/admin-ui/i18n/zh.json', import.meta.url), 'utf8'),
);

/** @param {string} type @param {string} [permission] */
const inChinese = (type, permission) =>
  describeProblem(
    { type: `urn:latchkey:problem:${type}`, title: 'Title', detail: 'the detail', permission },
    (key, values = {}) => interpolate(CHINESE[key] ?? key, values),
  );

test('translates a problem completely if its type explains it', () => {
  for (const type of ['not-serving', 'read-only', 'outcome-unknown', 'no-answer', 'internal']) {
    assert.ok(!/[a-z]/.test(inChinese(type)), type);
  }
  assert.deepEqual(inChinese('not-allowed', 'read server').match(/[a-z]+/g), ['read', 'server']);
});

test('keeps a detail that only the server knows', () => {
  assert.ok(inChinese('rollout-required').includes('the detail'));
  assert.equal(inChinese('future'), 'Title：the detail');
});
