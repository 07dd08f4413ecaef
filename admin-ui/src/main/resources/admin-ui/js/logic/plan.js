// What files would change in a namespace.
import { toBytes } from './content.js';
import { sameContent } from './draft.js';

/** @typedef {import('./content.js').Content} Content */
/** `after` is null if the key is to go. @typedef {{key: string, kind: 'new'|'changed'|'same'|'gone', before: (Content & {version: number})|null, after: Content|null}} Step */

/** Whatever becomes of a key. @param {string} key @param {Step['before']} before @param {Content|null} after @return {Step} */
export const stepOf = (key, before, after) =>
  ({ key, kind: !after ? 'gone' : !before ? 'new' : sameContent(before, after) ? 'same' : 'changed', before, after });

/** Files that systems leave in folders and archives. @param {string} path */
const isSystemFile = path => /(^|\/)(\.DS_Store|Thumbs\.db|__MACOSX(\/|$)|\.git(\/|$))/.test(path);

/**
 * The keys that files stand for; a folder that all of them are in is no part of the names if `bare`.
 * @param {string[]} paths @param {boolean} bare
 * @return {[path: string, key: string][]}
 */
export function pathsToKeys(paths, bare) {
  const files = paths.filter(path => !path.endsWith('/') && !isSystemFile(path)).map(path => path.replaceAll('\\', '/'));
  const top = `${(files[0] ?? '').split('/')[0]}/`;
  const common = bare && files.every(path => path.startsWith(top)) ? top.length : 0;
  return files.map(path => /** @type {[string, string]} */ ([path, path.slice(common)]));
}

/**
 * Who has exported these files: their clients would not look for the values where the names of the files lead.
 * @param {string[]} paths
 */
export function detectExporter(paths) {
  if (paths.some(path => /(^|\/)(\.metadata\.yml|\.meta\.yml|DEFAULT_GROUP\/[^/]+)$/.test(path))) return 'Nacos';
  return paths.some(path => /(^|[\\/])([^\\/+]+)[\\/][^\\/+]+[\\/]\2\+[^\\/+]+\+[^\\/]+$/.test(path)) ? 'Apollo' : null;
}

/**
 * What would become of each key, changes first.
 * @param {Map<string, Content & {version: number}>} present
 * @param {Map<string, Content>} wanted
 * @return {Step[]}
 */
export function planOf(present, wanted) {
  const ORDER = { gone: 0, changed: 0, new: 1, same: 2 };
  return [...wanted].map(([key, after]) => stepOf(key, present.get(key) ?? null, after)).sort((a, b) => ORDER[a.kind] - ORDER[b.kind] || (a.key < b.key ? -1 : 1));
}

/** What the server takes in one release, with its history; and what it counts for a key. */
const RELEASE_MAX = 3_000_000;
const BYTES_OF_KEY = 1000;

/**
 * As many steps together as fit into a release.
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
