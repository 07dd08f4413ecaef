// Maps a znode to the key or lock that it represents.

const CONFIG = '/config/';
const LOCKS = '/locks/';
const ELECTIONS = '/elections/';
/** Queue entries are children of the lock's znode. */
const ENTRY = /\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;

/** @param {string} path @return {{kind: 'key'|'lock', name: string, place: [string, ...string[]]}|null} */
export function ownerOf(path) {
  if (path.startsWith(CONFIG)) {
    const [namespace, ...key] = path.slice(CONFIG.length).split('/');
    return { kind: 'key', name: [namespace, ...key].join('/'), place: key.length ? ['config', namespace, key.join('/')] : ['config', namespace] };
  }
  for (const root of [LOCKS, ELECTIONS]) {
    if (!path.startsWith(root)) continue;
    const lock = path.replace(ENTRY, '');
    return { kind: 'lock', name: lock.slice(root.length), place: ['locks', lock] };
  }
  return null;
}
