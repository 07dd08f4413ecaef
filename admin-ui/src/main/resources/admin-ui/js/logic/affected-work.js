// Finds the drafts, rollouts and schedules that a change replaces, ends or competes with.
import { isScheduled } from './rollout.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Action } from './confirmation.js' */

/** @typedef {Pick<Schema<'Draft'>, 'key'|'version'|'author'|'timeMs'|'approvedBy'|'request'>} Draft */
/** @typedef {Pick<Schema<'Rollout'>, 'number'|'active'|'gray'|'keys'|'author'|'steps'>} Rollout */
/**
 * @typedef {object} Intent
 * @property {Action} action
 * @property {string[]} keys
 * @property {string} user
 * @property {{rollout?: number}} [stored] set if the server already has the values
 * @property {Draft} [saved] the draft that the edit is based on
 * @property {boolean} [endsRollouts] whether it ends all rollouts and schedules of the namespace
 */
/**
 * @typedef {object} Warning
 * @property {string} id changes when the warning must be acknowledged again
 * @property {'edited'|'joined'|'split'|'replaced'|'cancelled'|'ended'|'competing'} kind
 * @property {boolean} required whether the user must acknowledge it
 * @property {string[]} keys
 * @property {string[]} authors
 * @property {Rollout} [rollout]
 */

/** @param {Draft[]} replaced @param {boolean} fromDraft @return {Warning} */
const draftWarning = (replaced, fromDraft) => ({
  id: JSON.stringify(replaced.map(draft => [draft.key, draft.version, draft.approvedBy])),
  kind: fromDraft ? 'edited' : 'replaced',
  required: !fromDraft,
  keys: replaced.map(draft => draft.key),
  authors: [...new Set(replaced.map(draft => draft.author))],
});

/** @param {Rollout} rollout @param {Intent} intent @return {Warning[]} */
function rolloutWarnings(rollout, { action, keys, user, stored, endsRollouts }) {
  const shared = rollout.keys.map(({ key }) => key).filter(key => endsRollouts || keys.includes(key));
  if (!rollout.active || rollout.number === stored?.rollout || !shared.length) return [];
  const scheduled = isScheduled(rollout);
  const kind = !scheduled ? 'ended' : action === 'schedule' ? 'competing' : 'cancelled';
  // These publish nothing yet, and the later confirmation asks again.
  const deferred = action === 'propose' || action === 'approve' || action === 'gray';
  const required = !deferred && (kind !== 'competing' || rollout.author !== user);
  return [{ id: `${kind} ${rollout.number}`, kind, required, keys: shared, authors: [rollout.author], rollout }];
}

/**
 * Returns the drafts of the keys, whether the user is editing that draft, whether publishing splits its request,
 * and the warnings.
 * @template {Draft} D
 * @param {{drafts: D[], rollouts: Rollout[]}} pending @param {Intent} intent
 */
export function affectedWork({ drafts, rollouts }, intent) {
  const { keys, stored, saved } = intent;
  const replaced = stored ? [] : drafts.filter(draft => keys.includes(draft.key));
  // A draft that was saved after the user loaded it is another user's work.
  const fromDraft = saved !== undefined && replaced.length > 0 && replaced[0].timeMs <= saved.timeMs;
  const rest = fromDraft
    ? drafts.filter(draft => draft.request && draft.request === saved.request && !keys.includes(draft.key))
    : [];
  const splits = rest.length > 0 && intent.action !== 'propose';
  /** @type {Warning} */
  const split = { id: 'split', kind: 'split', required: true, keys: rest.map(draft => draft.key), authors: [] };
  const others = drafts.filter(
    draft => !keys.includes(draft.key) && draft.request && replaced.some(one => one.request === draft.request),
  );
  /** @type {Warning} */
  const joined = { id: 'joined', kind: 'joined', required: false, keys: others.map(draft => draft.key), authors: [] };
  const warnings = [
    ...(splits ? [split] : replaced.length ? [draftWarning(replaced, fromDraft)] : []),
    ...(intent.action === 'propose' && others.length ? [joined] : []),
    ...rollouts.flatMap(rollout => rolloutWarnings(rollout, intent)),
  ];
  return { replaced, fromDraft, splits, warnings };
}

/** Whether a warning requires an acknowledgement that the user was not asked for. @param {Warning[]} current @param {Warning[]} shown */
export const hasUnseen = (current, shown) =>
  current.some(({ id, required }) => required && !shown.some(one => one.id === id));
