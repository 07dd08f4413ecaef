// The steps of a change, as the server has planned them or the user has edited them.
import { isText, sameContent } from './draft.js';
import { isShortLine } from './excerpt.js';
import { merge } from './merge.js';

/** @typedef {import('./content.js').Content} Content */
/**
 * `after` is null for a deletion. `late` marks a key that has changed since the values were chosen, at version `base`.
 * @typedef {{key: string, kind: 'new'|'changed'|'same'|'gone', before: (Content & {version: number, author?: string, zxid?: string})|null, after: Content|null, late?: boolean, base?: number}} Step
 */

/** @param {string} key @param {Step['before']} before @param {Content|null} after @return {Step} */
export const stepOf = (key, before, after) =>
  ({ key, kind: !after ? before ? 'gone' : 'same' : !before ? 'new' : sameContent(before, after) ? 'same' : 'changed', before, after });

/** Records the version from which the user started, or 0 if the key did not exist. @param {Step} step @param {number} base @return {Step} */
export const basedOn = (step, base) => ({ ...step, base, late: (step.before?.version ?? 0) !== base });

/** Edits a step, which stays late if it was. @param {Step} step @param {Content} after @return {Step} */
export const withValue = (step, after) => ({ ...step, ...stepOf(step.key, step.before, after) });

/** Whether `old → new` cannot show the whole change. @param {Step} step */
export const needsDiff = ({ before, after }) => [before, after].some(side => side && !isShortLine(side));

/** Whether a late step is a file that may merge with the later version. @param {Step} step */
export const isMergeable = ({ base = 0, before, after }) => base > 0 && [before, after].every(side => side && isText(side) && side.value.includes('\n'));

/**
 * Applies the edits of a late step to the current version. Returns null if they conflict.
 * @param {Step} step @param {Content|null} base the value from which the user started, if it is retained
 */
export function mergeStep({ key, before, after }, base) {
  if (!before || !after || !base || !isText(base)) return null;
  const { text, conflicts } = merge(base.value, before.value, after.value, { theirs: '', mine: '' });
  return conflicts ? null : stepOf(key, before, { value: text, encoding: 'utf-8' });
}

/** Sorts changed keys before new ones. @param {Step[]} steps */
export function changedFirst(steps) {
  const ORDER = { gone: 0, changed: 0, new: 1, same: 2 };
  return steps.toSorted((a, b) => ORDER[a.kind] - ORDER[b.kind]);
}
