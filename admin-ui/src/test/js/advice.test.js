import assert from 'node:assert/strict';
import test from 'node:test';
import { withoutCliAdvice } from '../../main/resources/admin-ui/js/logic/advice.js';

test('removes clauses and parentheses that refer to the CLI', () => {
  assert.equal(withoutCliAdvice("cannot pause rollout 3: its state is scheduled; to prevent it from starting, run 'latchkey rollout abort a 3'"), 'cannot pause rollout 3: its state is scheduled');
  assert.equal(withoutCliAdvice('a rollout is required; nothing was changed. Publish a rollout (CLI: --rollout). Retry'), 'a rollout is required; nothing was changed. Publish a rollout. Retry');
  assert.equal(withoutCliAdvice('invalid; nothing was changed. Skip validation with --force'), 'invalid; nothing was changed');
});

test('keeps the problem, even if it quotes a command', () => {
  assert.equal(withoutCliAdvice("key 'latchkey rm --all' not found"), "key 'latchkey rm --all' not found");
});
