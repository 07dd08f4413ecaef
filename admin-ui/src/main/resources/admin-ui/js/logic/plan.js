// Plans the changes of an import, a promotion or a restore.
import { toBytes } from './content.js';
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

/**
 * Returns one step per key, changed keys first.
 * @param {Map<string, Content & {version: number}>} present
 * @param {Map<string, Content>} wanted
 * @return {Step[]}
 */
export function planOf(present, wanted) {
  const ORDER = { gone: 0, changed: 0, new: 1, same: 2 };
  return [...wanted].map(([key, after]) => stepOf(key, present.get(key) ?? null, after)).sort((a, b) => ORDER[a.kind] - ORDER[b.kind] || (a.key < b.key ? -1 : 1));
}

/** The server's size limit for a release, including history, and its overhead per key. */
const RELEASE_MAX = 3_000_000;
const BYTES_OF_KEY = 1000;

/**
 * Splits steps into groups that each fit in one release.
 * @param {Step[]} steps
 * @return {Step[][]}
 */
export function splitIntoReleases(steps) {
  /** @type {Step[][]} */
  const all = [];
  let bytes = 0;
  for (const step of steps) {
    const size = BYTES_OF_KEY + 6 * step.key.length + (step.after ? 2 * toBytes(step.after).length : 0);
    bytes += size;
    if (!all.length || bytes > RELEASE_MAX) {
      all.push([]);
      bytes = size;
    }
    all[all.length - 1].push(step);
  }
  return all;
}
