// The retry of a failed rollout or a cancelled schedule.
import * as api from '../api.js';
import { contentOf } from '../components/value.js';
import { t } from '../i18n.js';
import { formOf } from '../logic/rollout.js';
import { confirmChange, stepsTo } from './change.js';
import { rolloutName } from './rollout-summary.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Change } from './change.js' */

/**
 * Only an unedited retry keeps the approval. After a key has changed, the server rejects it, so the user has to edit.
 * @param {string} ns @param {Schema<'RolloutStatus'>} rollout @param {boolean} edit
 * @return {Promise<Change>}
 */
export async function retryOf(ns, rollout, edit) {
  const { number, holdMs, onHarm, exclude, allowUnverified, at = '', comment } = rollout;
  const later = rollout.state === 'cancelled' && Date.parse(at) > Date.now();
  const plan = { steps: rollout.steps, holdMs, onHarm, exclude, allowUnverified, ...(later && { at }) };
  const steps = await stepsTo(
    ns,
    rollout.changes.map(({ key, after, base }) => [key, contentOf(after), /** @type {number} */ (base)]),
  );
  const title = t('rollout.retry.title', { name: rolloutName(rollout) });
  const change = { ns, title, steps, form: { comment, plan: formOf(plan) } };
  if (edit || steps.some(step => step.late)) {
    return { ...change, editable: true, selectable: true };
  }
  return {
    ...change,
    whole: true,
    onConflict: () => confirmChange(retryOf(ns, rollout, true)),
    stored: {
      conditional: true,
      plan: () => (plan.steps?.length || later ? plan : undefined),
      send: async signed => ({ rollout: (await api.controlRollout(ns, number, 'retry', signed)).number }),
    },
  };
}
