import assert from 'node:assert/strict';
import test from 'node:test';
import { affectedWork, hasUnseen } from '../../main/resources/admin-ui/js/logic/affected-work.js';

/** @import { Draft, Intent, Rollout } from '../../main/resources/admin-ui/js/logic/affected-work.js' */

const draft = { key: 'a', version: 1, author: 'ben', timeMs: 10, approvedBy: null, request: 'r' };
const request = [draft, { ...draft, key: 'b' }];
/** @type {Rollout} */
const schedule = { number: 1, active: true, author: 'ben', keys: [{ key: 'a', kind: 'PUT' }] };

/** @param {Draft[]} drafts @param {Rollout[]} rollouts @param {Partial<Intent>} intent */
const warningsOf = (drafts, rollouts = [], intent = {}) =>
  affectedWork({ drafts, rollouts }, { action: 'publish', keys: ['a'], user: 'ann', ...intent }).warnings;

/**
 * An exclamation mark is a required acknowledgement.
 * @type {[name: string, drafts: Draft[], rollouts: Rollout[], intent: Partial<Intent>, warnings: string][]}
 */
const TABLE = [
  ['other keys', [draft], [schedule], { keys: ['b'] }, ''],
  ["another user's work", [draft], [schedule], {}, 'replaced! cancelled!'],
  ['own work', [draft], [schedule], { user: 'ben' }, 'replaced! cancelled!'],
  ['an own approved draft', [{ ...draft, approvedBy: 'cy' }], [], { user: 'ben' }, 'replaced!'],
  ['the edited draft', [draft], [], { saved: draft }, 'edited'],
  ['the edited draft, saved again', [{ ...draft, timeMs: 11 }], [], { saved: draft }, 'replaced!'],
  ['a correction of a request', request, [], { saved: draft, action: 'propose' }, 'edited joined'],
  ['a part of a request', request, [], { saved: draft }, 'split!'],
  ['a review request', [draft], [schedule], { action: 'propose' }, 'replaced! cancelled'],
  ['a second schedule', [], [schedule], { action: 'schedule' }, 'competing!'],
  ['a second own schedule', [], [schedule], { action: 'schedule', user: 'ben' }, 'competing'],
  ['a running rollout', [], [{ ...schedule, gray: 1 }], {}, 'ended!'],
  ['a failed rollout', [], [{ ...schedule, active: false }], {}, ''],
  ['the promoted rollout', [], [schedule], { stored: { rollout: 1 } }, ''],
  ['a restored namespace', [], [schedule], { keys: ['b'], endsRollouts: true }, 'cancelled!'],
];

for (const [name, drafts, rollouts, intent, expected] of TABLE) {
  test(`warns about ${name}: ${expected}`, () => {
    const warnings = warningsOf(drafts, rollouts, intent);
    assert.equal(warnings.map(({ kind, required }) => kind + (required ? '!' : '')).join(' '), expected);
  });
}

test('an acknowledgement covers only the displayed version of a draft', () => {
  const shown = warningsOf([draft]);
  assert.equal(hasUnseen(warningsOf([draft]), shown), false);
  assert.equal(hasUnseen(warningsOf([]), shown), false);
  assert.equal(hasUnseen(warningsOf([{ ...draft, version: 2 }]), shown), true);
});
