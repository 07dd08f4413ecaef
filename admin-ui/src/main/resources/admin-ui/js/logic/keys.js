// The keys of a namespace as one sorted list, and the rows of the tree that it shows. A tree of objects for 20,000 keys
// would be made anew with each change; a list is copied and searched in no time.

/** Stands for the slash: it sorts before all that a name may have, so that what is in a folder follows it at once. */
const SLASH = '\u0001';
const BEHIND = '\u0002';

/** @param {string} key */
const packed = key => key.replaceAll('/', SLASH);

/**
 * The first place from which on names are not below `name`.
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

/** @param {string[]} keys */
export const toKeyList = keys => keys.map(packed).sort();

/** @param {string[]} names @param {string} key */
export function hasKey(names, key) {
  const name = packed(key);
  return names[search(names, name)] === name;
}

/**
 * The list after these events, in order; the same list if they change nothing in it.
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

/** The names that contain a text, whatever its case. @param {string[]} names @param {string} text */
export function filterKeys(names, text) {
  const wanted = packed(text.toLowerCase());
  return wanted ? names.filter(name => name.toLowerCase().includes(wanted)) : names;
}

/**
 * @typedef {object} Row of the tree
 * @property {string} path of the key or folder
 * @property {string} name the last part of it
 * @property {number} depth from 1
 * @property {Row|null} parent
 * @property {boolean} isKey
 * @property {boolean} folder a key may be a folder too
 * @property {boolean} open
 * @property {number} place among its siblings, from 1
 * @property {number} of so many siblings
 */

/**
 * A row's name in three parts, of which the middle one is the match; the match may have begun in a folder above.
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

/** Numbers in names are compared as people do: 9 before 10. @param {string} name */
export const naturalSortKey = name => name.replace(/\d+/g, digits => digits.padStart(12, '0'));

/**
 * @template {{row: Row}} T
 * @param {T[]} siblings
 */
function naturally(siblings) {
  if (siblings.length < 2 || !siblings.some(one => /\d/.test(one.row.name))) return siblings;
  const order = new Map(siblings.map(one => [one, naturalSortKey(one.row.name)]));
  /** @param {T} one */
  const place = one => order.get(one) ?? '';
  return siblings.sort((a, b) => (place(a) < place(b) ? -1 : place(a) > place(b) ? 1 : 0));
}

/**
 * The rows of the tree, top to bottom; what is in a closed folder is skipped.
 * @param {string[]} names
 * @param {(path: string) => boolean} isOpen
 */
export function treeRows(names, isOpen) {
  /** @type {Row[]} */
  const all = [];
  /** @param {number} from @param {number} to @param {number} start @param {number} depth @param {Row|null} parent */
  const level = (from, to, start, depth, parent) => {
    /** Each with the range of names below it. @type {{row: Row, inside: number, next: number, length: number}[]} */
    const siblings = [];
    for (let i = from; i < to;) {
      const slash = names[i].indexOf(SLASH, start);
      const isKey = slash < 0;
      const length = isKey ? names[i].length : slash;
      const inside = isKey ? i + 1 : i;
      const folder = !isKey || (inside < to && names[inside][length] === SLASH && names[inside].startsWith(names[i]));
      const name = names[i].slice(start, length);
      const path = parent ? `${parent.path}/${name}` : name;
      const next = folder ? search(names, names[i].slice(0, length) + BEHIND, inside, to) : inside;
      siblings.push({ row: { path, name, depth, parent, isKey, folder, open: folder && isOpen(path), place: 0, of: 0 }, inside, next, length });
      i = next;
    }
    naturally(siblings).forEach(({ row, inside, next, length }, i) => {
      all.push(Object.assign(row, { place: i + 1, of: siblings.length }));
      if (row.open) level(inside, next, length + 1, depth + 1, row);
    });
  };
  level(0, names.length, 0, 1, null);
  return all;
}

/** The folders that a key is in. @param {string} key */
export const parentFolders = key => key.split('/').slice(0, -1).map((_, i, all) => all.slice(0, i + 1).join('/'));
