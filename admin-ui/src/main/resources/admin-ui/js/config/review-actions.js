// The changes that approve, publish or reschedule review requests.
import * as api from '../api.js';
import { contentOf } from '../components/value.js';
import { formatNumber, t } from '../i18n.js';
import { policyOf } from '../logic/confirmation.js';
import { stepOf } from '../logic/plan.js';
import { formOf, NO_PLAN, planOf } from '../logic/rollout.js';
import { stepsTo } from './change.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Policy } from '../logic/confirmation.js' */
/** @import { Step } from '../logic/plan.js' */
/** @import { Change } from './change.js' */
/** @typedef {Schema<'Drafts'>['drafts'][number]} Draft */

/** @param {Draft} draft */
export const toStep = ({ key, before, after }) => stepOf(key, contentOf(before), contentOf(after));
/** @param {Draft} draft */
export const toSeen = ({ key, version }) => ({ key, version });
/** @param {Draft[]} drafts @param {NonNullable<Draft['actions']>} actions */
export const allow = (drafts, ...actions) =>
  drafts.every(draft => actions.some(action => draft.actions?.includes(action)));
/** @param {Draft[]} drafts */
export const commentOf = drafts => [...new Set(drafts.map(draft => draft.comment))].filter(Boolean).join('; ');
/** Whether one more approval is sufficient. @param {Draft[]} drafts */
export const awaitsLastApproval = drafts => drafts.every(draft => (draft.approvalsMissing ?? 0) <= 1);
/** @param {Draft} draft */
export const acceptLabel = draft => t(draft.plan?.at ? 'drafts.accept.schedule' : 'drafts.accept');

/** A draft that changes nothing is part of its request too. @param {Draft} draft @return {Step} */
function toListedStep(draft) {
  const step = toStep(draft);
  return step.kind === 'same' ? { ...step, kind: 'changed' } : step;
}

/**
 * Loads the requests again, so that a dialog acts on exactly the versions that it shows.
 * @param {string} ns
 * @param {Draft['request'][]} requests
 */
async function load(ns, requests) {
  const answers = await Promise.all(requests.map(request => api.drafts(ns, request)));
  if (answers.some(answer => !answer.drafts.length)) throw new Error(t('drafts.changed'));
  const drafts = answers.flatMap(answer => answer.drafts);
  if (new Set(drafts.map(draft => JSON.stringify([draft.first, draft.plan]))).size > 1)
    throw new Error(t('drafts.mixed'));
  return drafts;
}

/** @param {string} ns @param {Draft[]} drafts */
async function approve(ns, drafts) {
  const { missing } = await api.approve(ns, drafts.map(toSeen));
  // The server accepts the approval of part of a request, which these drafts are if another has been added.
  if (missing && awaitsLastApproval(drafts)) throw new Error(t('drafts.changed'));
}

/**
 * @param {string} ns
 * @param {Draft['request'][]} requests
 * @param {'approve'|'publish'|'accept'} action `accept` approves and then publishes
 * @return {Promise<Change>}
 */
export async function changeOf(ns, requests, action) {
  const [drafts, settings] = await Promise.all([load(ns, requests), api.settings(ns).catch(api.orIfAbsent({}))]);
  const [{ first, plan }] = drafts;
  return {
    ns,
    title: t(action === 'publish' ? 'drafts.ask.publish' : 'drafts.ask.approve', {
      n: formatNumber(drafts.length),
      ns,
    }),
    selectable: action === 'publish' && !policyOf(settings).review,
    steps: drafts.map(toListedStep),
    form: { comment: commentOf(drafts) },
    stored: {
      approves: action === 'approve',
      audience: first,
      label: action === 'accept' ? acceptLabel(drafts[0]) : undefined,
      needsOverride: () => action === 'publish' && !allow(drafts, 'publish'),
      plan: (/** @type {Policy} */ policy, override) =>
        plan ?? (first || override ? undefined : (policy.plan ?? planOf({ ...NO_PLAN, stepped: policy.required }))),
      send: async (signed, steps, shown) => {
        if (action !== 'publish') await approve(ns, drafts);
        if (action === 'approve') return {};
        const chosen = drafts.filter(draft => steps.some(step => step.key === draft.key));
        return api.publishRelease(ns, { ...signed, drafts: chosen.map(toSeen), rollout: Boolean(shown) });
      },
    },
  };
}

/**
 * Proposes the values of a request again, so that the user can choose another time.
 * @param {string} ns
 * @param {Draft['request']} request
 * @return {Promise<Change>}
 */
export async function rescheduleOf(ns, request) {
  const drafts = await load(ns, [request]);
  return {
    ns,
    title: t('drafts.reschedule'),
    steps: await stepsTo(
      ns,
      drafts.map(draft => [draft.key, contentOf(draft.after), draft.base]),
    ),
    form: { comment: commentOf(drafts), plan: formOf(drafts[0].plan) },
  };
}
