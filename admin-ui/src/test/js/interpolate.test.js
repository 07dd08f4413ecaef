import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { interpolate } from '../../main/resources/admin-ui/js/logic/interpolate.js';

test('selects singular and plural forms', () => {
  const text = '{n} of {all} {all|key|keys} {n|is|are} new in {ns}';
  assert.equal(interpolate(text, { n: 1, all: '1', ns: 'a' }), '1 of 1 key is new in a');
  assert.equal(interpolate(text, { n: 1, all: '1,000', ns: 'a' }), '1 of 1,000 keys is new in a');
  assert.equal(interpolate(text, { n: 0, all: 21 }), '0 of 21 keys are new in {ns}');
});

test('no English message produces "1 keys"', () => {
  const words = JSON.parse(readFileSync(new URL('../../main/resources/admin-ui/i18n/en.json', import.meta.url), 'utf8'));
  const one = Object.fromEntries(['n', 'all', 'total', 'shown', 'up'].map(name => [name, '1']));
  const wrong = Object.entries(words).map(([key, text]) => `${key}: ${interpolate(text, one)}`)
    .filter(text => /\b1 (?:(?:more|connected|unchanged) )?(?!is|was|has|gets|waits|ms)[a-z]+s\b|\b1 (?:are|were|have|get|wait)\b/.test(text));
  assert.deepEqual(wrong, []);
});
