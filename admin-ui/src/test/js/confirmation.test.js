import assert from 'node:assert/strict';
import test from 'node:test';
import { NOTHING_CHOSEN } from '../../main/resources/admin-ui/js/logic/audience.js';
import { decide, policyOf, routeOf } from '../../main/resources/admin-ui/js/logic/confirmation.js';
import { stepOf } from '../../main/resources/admin-ui/js/logic/plan.js';
import { NO_PLAN } from '../../main/resources/admin-ui/js/logic/rollout.js';

/** @import { Checks, Situation } from '../../main/resources/admin-ui/js/logic/confirmation.js' */

const before = { value: '5', encoding: 'utf-8', version: 1 };
const edit = stepOf('a', before, { value: '9', encoding: 'utf-8' });
const deletion = stepOf('b', before, null);
const review = policyOf({ review: true });
const required = policyOf({ rolloutRequired: true });
const both = policyOf({ reviewedBecauseOf: 'shop', rolloutRequiredBecauseOf: 'shop' });
const planned = policyOf({ rolloutPlan: { steps: ['1', 'all'], holdMs: 1000 } });
const gray = { choice: { ...NOTHING_CHOSEN, instances: ['pod-1'] } };
const later = { plan: { ...NO_PLAN, scheduled: true, at: '2030-01-01T12:00' } };
const typo = { plan: { ...NO_PLAN, stepped: true, steps: 'half' } };
const unapproved = { needsOverride: () => true };

const USUAL = {
  steps: [edit],
  restores: false,
  policy: policyOf({}),
  form: {},
  override: false,
  loaded: true,
  rejected: false,
  startable: true,
};

/**
 * The controls of each situation. Parentheses mark a disabled button.
 * @type {[name: string, given: Partial<Situation & Checks>, controls: string][]}
 */
const TABLE = [
  ['an edit', {}, 'publish draft'],
  ['a deletion', { steps: [deletion] }, 'delete draft'],
  ['an edit and a deletion', { steps: [edit, deletion] }, 'publish draft'],
  ['no selected key', { steps: [] }, '(publish) (draft)'],
  ['an unknown policy', { policy: null }, '(publish) (draft)'],
  ['pending checks', { loaded: false }, '(publish) (draft)'],
  ['an invalid value', { rejected: true }, '(publish) draft'],
  ['a gray release', { form: gray }, 'gray draft'],
  ['a schedule', { form: later }, 'schedule draft'],
  ['invalid steps', { form: typo }, '(rollout) (draft)'],
  ['a default plan', { policy: planned }, 'rollout draft'],
  ['a declined default plan', { policy: planned, form: { plan: NO_PLAN } }, 'publish draft'],
  ['a gray release despite a default plan', { policy: planned, form: gray }, 'gray draft'],
  ['a required rollout', { policy: required, form: { plan: NO_PLAN } }, 'rollout draft bypass'],
  ['a gray release despite a required rollout', { policy: required, form: gray }, 'rollout draft bypass'],
  ['a bypassed rollout', { policy: required, override: true, form: { plan: NO_PLAN } }, 'publish draft bypass'],
  ['another running rollout', { policy: required, startable: false }, '(rollout) draft bypass'],
  ['review', { policy: review }, 'propose bypass'],
  ['review and another running rollout', { policy: both, startable: false }, 'propose bypass'],
  ['review of an invalid value', { policy: review, rejected: true }, '(propose) bypass'],
  ['review of invalid steps', { policy: review, form: typo }, '(propose) bypass'],
  ['bypassed review', { policy: review, override: true }, 'publish draft bypass'],
  ['a rollback despite a required rollout', { restores: true, policy: required }, 'publish draft'],
  ['a rollback that deletes', { restores: true, steps: [deletion] }, 'publish draft'],
  ['a rollback to an invalid value', { restores: true, rejected: true }, 'publish draft'],
  ['a rollback under review', { restores: true, policy: review }, 'propose bypass'],
  ['an approval', { policy: review, stored: { approves: true, needsOverride: () => false } }, 'approve'],
  ['an approved draft', { policy: review, stored: { needsOverride: () => false } }, 'publish'],
  ['an unapproved draft', { policy: review, stored: unapproved }, '(publish) bypass'],
  ['a bypassed approval', { policy: review, stored: unapproved, override: true }, 'publish bypass'],
  ['a draft with an audience', { stored: { audience: { percent: 5 } } }, 'gray'],
  ['a draft with a plan', { stored: { plan: () => ({ steps: ['all'] }) }, startable: false }, 'rollout'],
];

/** @param {string} name @param {boolean} enabled */
const button = (name, enabled) => (enabled ? name : `(${name})`);

for (const [name, given, expected] of TABLE) {
  test(`${name}: ${expected}`, () => {
    const input = { ...USUAL, ...given };
    const { action, canSubmit, offersDraft, canDraft, offersOverride } = decide(input, input);
    const controls = [button(action, canSubmit), offersDraft && button('draft', canDraft), offersOverride && 'bypass'];
    assert.equal(controls.filter(Boolean).join(' '), expected);
  });
}

test('a required rollout drops the gray audience and uses the inherited plan', () => {
  const policy = policyOf({ rolloutRequiredBecauseOf: 'shop', inheritedRolloutPlan: { steps: ['2', 'all'] } });
  const { first, plan } = routeOf({ ...USUAL, policy, form: gray });
  assert.deepEqual([first, plan?.steps], [undefined, ['2', 'all']]);
});
