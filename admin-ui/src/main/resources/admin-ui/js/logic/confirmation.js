// Decides what the confirmation of a change offers. The dialog only loads the inputs and renders the result.
import { audienceOf } from './audience.js';
import { formOf, planOf } from './rollout.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Audience, Choice } from './audience.js' */
/** @import { Step } from './plan.js' */
/** @import { Plan, PlanForm } from './rollout.js' */

/**
 * What a namespace requires. `required` refers to rollouts.
 * @typedef {{review: boolean, required: boolean, plan?: Plan}} Policy
 */
/**
 * What the user has entered in the dialog. `saved` is the draft that the edit is based on.
 * @typedef {{comment?: string, choice?: Choice|null, plan?: PlanForm, saved?: Schema<'Draft'>}} Form
 */
/**
 * @typedef {object} StoredRules
 * @property {boolean} [approves]
 * @property {Audience} [audience]
 * @property {(policy: Policy) => boolean} [needsOverride]
 * @property {(policy: Policy, override: boolean) => Plan|undefined} [plan]
 */
/**
 * @typedef {object} Situation
 * @property {Step[]} steps the selected steps
 * @property {boolean} restores whether the values are earlier ones, which need no validation or rollout
 * @property {StoredRules} [stored] set if the server already has the values
 * @property {Policy|null} policy null while loading
 * @property {Form} form
 * @property {boolean} override
 */
/**
 * The results of the server's dry runs.
 * @typedef {object} Checks
 * @property {boolean} loaded whether the validation results and the recipients are known
 * @property {boolean} rejected whether the namespace rejects a value
 * @property {boolean} startable whether the plan, if any, can start now
 */

/** @param {Schema<'NamespaceSettings'>} settings @return {Policy} */
export function policyOf(settings) {
  const inherited = Boolean(settings.rolloutRequiredBecauseOf);
  return {
    review: Boolean(settings.review || settings.reviewedBecauseOf),
    required: inherited || Boolean(settings.rolloutRequired),
    plan: (inherited ? settings.inheritedRolloutPlan : settings.rolloutPlan) ?? undefined,
  };
}

/**
 * Returns how the values reach the instances: by a `plan` (null if its form is invalid), to a gray audience `first`,
 * or immediately. The dry runs depend on it.
 * @param {Situation} situation
 */
export function routeOf({ restores, stored, policy, form, override }) {
  const fresh = !restores && !stored;
  const stepsOnly = fresh && Boolean(policy?.required) && !override;
  const suggested = { ...formOf(policy?.plan), stepped: !form.choice && Boolean(policy?.plan || policy?.required) };
  const entered = form.plan ?? suggested;
  const planForm = stepsOnly ? { ...entered, stepped: true } : entered;
  const choice = stepsOnly ? null : form.choice;
  const audience = choice ? { ...audienceOf(choice), priority: form.saved?.first?.priority } : undefined;
  const storedPlan = policy ? stored?.plan?.(policy, override) : undefined;
  return {
    fresh,
    stepsOnly,
    planForm,
    choice,
    first: stored ? stored.audience : audience,
    plan: fresh ? planOf(planForm) : storedPlan,
  };
}

/** What the main button does. @typedef {'approve'|'propose'|'schedule'|'rollout'|'gray'|'delete'|'publish'} Action */

/** @param {Situation} situation @param {ReturnType<typeof routeOf>} route @return {Action} */
function actionOf({ steps, stored, policy, override }, { fresh, planForm, first, plan }) {
  if (stored?.approves) return 'approve';
  if (!stored && policy?.review && !override) return 'propose';
  if (plan?.at) return 'schedule';
  if (plan || (fresh && planForm.stepped)) return 'rollout';
  if (first) return 'gray';
  return fresh && steps.length > 0 && steps.every(step => !step.after) ? 'delete' : 'publish';
}

/** @param {Situation} situation @param {Checks} checks */
export function decide(situation, { loaded, rejected, startable }) {
  const { steps, restores, stored, policy, override } = situation;
  const route = routeOf(situation);
  const action = actionOf(situation, route);
  const proposes = action === 'propose';
  const needsOverride = policy ? stored?.needsOverride?.(policy) : undefined;
  const blocked = Boolean(needsOverride) && !override;
  const invalid = rejected && (route.fresh || proposes);
  const complete = policy !== null && loaded && steps.length > 0 && route.plan !== null;
  const rolloutRequired = !restores && Boolean(policy?.required);
  return {
    action,
    invalid,
    blocked,
    rolloutRequired,
    offersOverride: rolloutRequired || (Boolean(policy?.review) && needsOverride !== false),
    offersDraft: !stored && !proposes,
    // A draft starts nothing, so a rollout in progress must not prevent it.
    canDraft: complete,
    canSubmit: complete && !invalid && !blocked && (startable || proposes || !route.fresh),
  };
}
