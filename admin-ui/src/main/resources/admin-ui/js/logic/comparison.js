// Compares the values of several namespaces.
import { isText, sameContent } from './draft.js';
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

/** Excerpt limits: the context before a difference, shared by all columns, and the length of each part. */
const HEADS_MAX = 32;
const PART_MAX = 160;

/** @param {number} sides number of columns @param {string} line @param {number} from @param {number} to @return {[string, string, string]} */
function parts(sides, line, from, to) {
  const letters = Math.floor(HEADS_MAX / sides);
  const head = from > letters ? `…${line.slice(from - letters, from)}` : line.slice(0, from);
  return [head, line.slice(from, to).slice(0, PART_MAX).replaceAll('\r', '␍'), line.slice(to).slice(0, PART_MAX)];
}

/**
 * Returns the first differing line of each text as [prefix, difference, suffix].
 * @param {string[]} texts
 * @return {[string, string, string][]}
 */
export function firstDifference(...texts) {
  const [a] = texts;
  let from = 0;
  while (from < a.length && texts.every(text => text[from] === a[from])) from++;
  const start = from === 0 ? 0 : a.lastIndexOf('\n', from - 1) + 1;
  const lines = texts.map(text => {
    const end = text.indexOf('\n', from);
    return text.slice(start, end < 0 ? undefined : end);
  });
  const at = from - start;
  if (lines.every(line => line === lines[0])) { // one text ends here, and the others continue on the next line
    return texts.map(text => parts(texts.length, lines[0] + text.slice(from).replace('\n', '⏎').split('\n')[0], at, Infinity));
  }
  let tail = 0;
  while (lines.every(line => line.length - at > tail && line.at(-1 - tail) === lines[0].at(-1 - tail))) tail++;
  return lines.map(line => parts(texts.length, line, at, line.length - tail));
}

/** Returns the first non-blank line. @param {string} text */
export const firstLine = text => text.trimStart().split('\n', 1)[0].slice(0, PART_MAX);

/** Returns the excerpt for each column, or null for binary values. @param {Row} row @return {([string, string, string]|null)[]} */
export function excerpts({ entries }) {
  const there = /** @type {Entry[]} */ (entries.filter(Boolean));
  if (!there.every(isText)) return entries.map(() => null);
  const differ = there.some(entry => !sameContent(entry, there[0]));
  const shown = differ ? firstDifference(...there.map(entry => entry.value)) : there.map(entry => /** @type {[string, string, string]} */ ([firstLine(entry.value), '', '']));
  return entries.map(entry => (entry ? shown[there.indexOf(entry)] : ['', '', '']));
}
