// Stores the keys of a namespace as one sorted list and derives tree rows from it. With 20,000 keys, copying and searching a list is much
// cheaper than rebuilding an object tree on each change.
import { groupAtDots } from './key-groups.js';

/** Replaces the slash. It sorts before every valid character, so a folder's contents directly follow the folder. */
const SLASH = '\u0001';
const BEHIND = '\u0002';

/** @param {string} key */
const packed = key => key.replaceAll('/', SLASH);

/**
 * Binary search for the first index whose name is not less than `name`.
 * @param {string[]} names
 * @param {string} name
 */
function search(names, name, from = 0, to = names.length) {
  let [low, high] = [from, to];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (names[middle] < name) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Converts a name in a key list back to its key. @param {string} name */
export const toKey = name => name.replaceAll(SLASH, '/');

/** @param {string[]} keys */
export const toKeyList = keys => keys.map(packed).sort();

/** @param {string[]} names @param {string} key */
export function hasKey(names, key) {
  const name = packed(key);
  return names[search(names, name)] === name;
}

/**
 * Applies events in order. Returns the same list if no key was added or removed.
 * @param {string[]} names
 * @param {{key: string, deleted?: boolean}[]} events
 */
export function applyEvents(names, events) {
  let next = names;
  for (const event of events) {
    const name = packed(event.key);
    const at = search(next, name);
    const there = next[at] === name;
    if (there === !event.deleted) continue;
    if (next === names) next = [...names];
    if (there) next.splice(at, 1);
    else next.splice(at, 0, name);
  }
  return next;
}

/** Case-insensitive substring filter. @param {string[]} names @param {string} text */
export function filterKeys(names, text) {
  const wanted = packed(text.toLowerCase());
  return wanted ? names.filter(name => name.toLowerCase().includes(wanted)) : names;
}

/**
 * @typedef {object} Row a tree row
 * @property {string} path path of the key or folder; that of a group ends with a dot
 * @property {string} name the part of the path after the parent's
 * @property {number} depth 1-based
 * @property {Row|null} parent
 * @property {boolean} isKey
 * @property {boolean} folder a key can also be a folder
 * @property {boolean} open
 * @property {number} place 1-based position among its siblings
 * @property {number} of number of siblings
 */

/**
 * Splits a row's name into [before, match, after]. The match may start in a parent folder.
 * @param {{path: string, name: string}} row
 * @param {string} text
 */
export function splitMatch(row, text) {
  const start = row.path.length - row.name.length;
  const at = text ? row.path.toLowerCase().indexOf(text.toLowerCase(), Math.max(0, start - text.length + 1)) : -1;
  if (at < 0) return [row.name, '', ''];
  const from = Math.max(0, at - start);
  const to = at + text.length - start;
  return [row.name.slice(0, from), row.name.slice(from, to), row.name.slice(to)];
}

/** Pads numbers so that 9 sorts before 10. @param {string} name */
export const naturalSortKey = name => name.replace(/\d+/g, digits => digits.padStart(12, '0'));

/** Returns a sorted copy in which 9 precedes 10. @param {string[]} names */
export const sortNaturally = names => names.map(name => [naturalSortKey(name), name])
  .sort(([a], [b]) => (a < b ? -1 : Number(a > b))).map(([, name]) => name);

/** A key or folder. `inside` and `next` delimit its descendants in the list. @typedef {{name: string, isKey: boolean, inside: number, next: number}} Entry */

/** @param {Entry[]} siblings */
function naturally(siblings) {
  if (siblings.length < 2 || !siblings.some(one => /\d/.test(one.name))) return siblings;
  return siblings.map(one => ({ one, order: naturalSortKey(one.name) })).sort((a, b) => (a.order < b.order ? -1 : Number(a.order > b.order))).map(({ one }) => one);
}

/** Lists the contents of a folder. @param {string[]} names @param {number} from @param {number} to @param {number} start where their names begin */
function entriesOf(names, from, to, start) {
  /** @type {Entry[]} */
  const entries = [];
  for (let i = from; i < to;) {
    const slash = names[i].indexOf(SLASH, start);
    const isKey = slash < 0;
    const length = isKey ? names[i].length : slash;
    const inside = isKey ? i + 1 : i;
    const folder = !isKey || (inside < to && names[inside][length] === SLASH && names[inside].startsWith(names[i]));
    const next = folder ? search(names, names[i].slice(0, length) + BEHIND, inside, to) : inside;
    entries.push({ name: names[i].slice(start, length), isKey, inside, next });
    i = next;
  }
  return naturally(entries);
}

/**
 * Returns the visible tree rows in order, skipping the contents of closed folders. A group of dotted names acts as a folder.
 * @param {string[]} names
 * @param {(path: string) => boolean} isOpen
 */
export function treeRows(names, isOpen) {
  /** @type {Row[]} */
  const all = [];
  /** @param {Entry[]} entries @param {string} base their folder's path and a slash @param {number} start the length of their group's prefix @param {Row|null} parent */
  const level = (entries, base, start, parent) => groupAtDots(entries, start).forEach((one, i, siblings) => {
    const group = 'members' in one;
    const name = group ? one.prefix : one.name;
    const path = base + name;
    const folder = group || one.next > one.inside;
    const row = {
      path, name: name.slice(start), depth: (parent?.depth ?? 0) + 1, parent,
      isKey: !group && one.isKey, folder, open: folder && isOpen(path), place: i + 1, of: siblings.length,
    };
    all.push(row);
    if (!row.open) return;
    if (group) level(one.members, base, name.length, row);
    else level(entriesOf(names, one.inside, one.next, path.length + 1), `${path}/`, 0, row);
  });
  level(entriesOf(names, 0, names.length, 0), '', 0, null);
  return all;
}

/** Returns the paths of the folders that contain a key, and of the groups that may. @param {string} key */
export const parentFolders = key => [...key.matchAll(/(?=\/)|(?<=\.)/g)].map(({ index }) => key.slice(0, index));
