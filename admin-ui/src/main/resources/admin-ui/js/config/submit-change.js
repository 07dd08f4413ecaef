// Sends a confirmed change to the endpoint that its form selects.
import * as api from '../api.js';

/** @typedef {import('../logic/plan.js').Step} Step */
/** A release, the number of a rollout or gray release, or drafts. @typedef {{zxid?: string, number?: number, changes?: any[], rollout?: number, gray?: number, drafts?: any[]}} Result */
/**
 * An action on drafts, a gray release or a rollout.
 * @typedef {object} Stored
 * @property {(signed: import('./change.js').Signed, steps: Step[], plan: any) => Promise<Result>} send
 * @property {string} [label] of the button
 * @property {boolean} [approves] whether it only approves the values
 * @property {boolean} [conditional] whether `send` is conditional on the versions of the keys, so that it can be repeated after a conflict
 * @property {(policy: any) => boolean} [needsOverride]
 * @property {(policy: any, override: boolean) => any} [plan]
 * @property {any} [audience]
 * @property {number} [gray] the gray release that it publishes
 * @property {number} [rollout] the rollout that it publishes
 */

/**
 * Sends one part at a time, and returns the last response. A failure has the number of changes that were stored before it in `storedBefore`.
 * @param {Step[][]} parts @param {(part: Step[]) => Promise<any>} send
 */
export async function inTurn(parts, send) {
  let result;
  for (const [i, part] of parts.entries()) {
    result = await send(part).catch(e => { throw Object.assign(e, { storedBefore: parts.slice(0, i).flat().length }); });
  }
  return result;
}

/** Saves drafts, replacing exactly those that the user was shown. @return {Promise<import('../api/types.js').Result<'saveDrafts'>>} */
export const saveDrafts = async (ns, { author, comment }, steps, { first, plan, replaced }) => inTurn(await api.partsOf(ns, steps, { author, comment, drafts: true }), part => api.saveDrafts(ns, {
  author, comment, first, plan, changes: api.toChanges(part), versions: Object.fromEntries(replaced.map(draft => [draft.key, draft.version])),
}));

/** @return {Promise<Result>} */
export async function publish(ns, signed, steps, { first, plan, attempt }) {
  if (plan) return { rollout: (await api.startRollout(ns, { ...plan, ...signed, changes: api.toChanges(steps) })).number };
  if (first) return { gray: (await api.startGray(ns, { ...first, ...signed, attempt, changes: api.toChanges(steps) })).number };
  const parts = await api.partsOf(ns, steps, signed);
  if (parts.length > 1) await api.preflight(ns, parts);
  return inTurn(parts, part => api.publishRelease(ns, { ...signed, changes: api.toChanges(part) }));
}
