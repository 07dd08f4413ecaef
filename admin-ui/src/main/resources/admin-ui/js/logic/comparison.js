// Compares the values of several namespaces.
import { sameContent } from './draft.js';
import { naturalSortKey } from './keys.js';

/** @typedef {import('./draft.js').Version & {key: string, bytes?: number}} Entry */
/**
 * `entries` has one element per namespace, undefined where the key is missing.
 * @typedef {{key: string, differs: boolean, entries: (Entry|undefined)[]}} Row
 */

/** Whether both entries are missing or have the same content. @param {Entry|undefined} a @param {Entry|undefined} b */
export const sameEntry = (a, b) => (a && b ? sameContent(a, b) : a === b);

/** @param {Entry[][]} sides @return {Row[]} in natural key order */
export function compareEntries(...sides) {
  /** @type {Map<string, (Entry|undefined)[]>} */
  const found = new Map();
  sides.forEach((side, i) => {
    for (const entry of side) {
      const entries = found.get(entry.key) ?? sides.map(() => undefined);
      found.set(entry.key, entries.with(i, entry));
    }
  });
  return [...found].map(([key, entries]) => ({ order: naturalSortKey(key), row: { key, entries, differs: entries.some(entry => !sameEntry(entry, entries[0])) } }))
    .sort((a, b) => (a.order < b.order ? -1 : 1)).map(({ row }) => row);
}
