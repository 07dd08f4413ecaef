import assert from 'node:assert/strict';
import test from 'node:test';
import { fetchRanges } from '../../main/resources/admin-ui/js/logic/preview.js';

test('merges ranges across small values and splits them at large ones', () => {
  const keys = ['a', 'b', 'c', 'd', 'e', 'f'].map(key => ({ key, bytes: key === 'd' ? 20_000 : 1 }));
  assert.deepEqual(fetchRanges(keys, new Set(['a', 'c', 'e'])), [{ after: '', limit: 3 }, { after: 'd', limit: 1 }]);
  assert.deepEqual(fetchRanges(keys, new Set()), []);
});
