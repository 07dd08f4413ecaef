// Namespace, key and version endpoints.
import { authorHeaders, call, json, orIfAbsent, query, read, readAll, READ_TIMEOUT_MS, send, versionHeaders } from './transport.js';
import { namespacePath } from './urls.js';

const segments = key => key.split('/').map(encodeURIComponent).join('/');
const keyPath = (ns, key) => `${namespacePath(ns)}/keys/${segments(key)}`;
export const draftPath = (ns, key) => `${namespacePath(ns)}/drafts/${segments(key)}`;

export const namespaces = () => read('/namespaces');
export const createNamespace = name => call('PUT', namespacePath(name));
export const deleteNamespace = name => call('DELETE', namespacePath(name));
export const settings = ns => read(`${namespacePath(ns)}/settings`);
export const saveSettings = (ns, decided) => call('PUT', `${namespacePath(ns)}/settings`, json(decided));
export const formats = ns => read(`${namespacePath(ns)}/formats`);
/** Returns at least `wanted` matching keys, if there are as many. A response that took too long has fewer than its limit. */
export const search = (words, wanted, signal) =>
  readAll('/search', { q: words, limit: Math.min(wanted, 1000) }, 'found', { signal, enough: found => found.length >= wanted });

export const value = (ns, key, signal) => read(keyPath(ns, key), { signal });
/** Loads all values of a namespace. @param {string} ns @return {Promise<import('./types.js').Result<'listValues'>['entries']>} */
export const values = async ns => (await valuesAt(ns)).entries;

/**
 * Loads all values at a point in time. `unknown` lists the keys whose value at that time is no longer retained, and `gray` the gray releases that were active.
 * @param {string} ns
 * @param {string} [at]
 */
export async function valuesAt(ns, at) {
  const entries = [];
  /** @type {string[]} */
  const unknown = [];
  let after = '';
  let page;
  let gray;
  let state = at;
  do {
    page = await read(`${namespacePath(ns)}/values${query({ after, at: state, partly: at && 1 })}`);
    state ||= page.zxid; // a release between two pages could otherwise hide a renamed key
    entries.push(...page.entries);
    unknown.push(...page.unknown ?? []);
    gray ??= { active: page.activeGray ?? [], complete: page.activeGrayComplete !== false };
    after = page.next ?? '';
  } while (after);
  return { entries, gray, allReadable: page.allReadable, unknown };
}
const NAMED_KEYS_MAX = 1000;

/** Loads the values of the keys that exist. @param {string} ns @param {string[]} names @return {Promise<Map<string, any>>} */
export async function valuesOf(ns, names) {
  const found = new Map();
  for (let rest = [...names].sort(); rest.length;) {
    const asked = rest.slice(0, NAMED_KEYS_MAX);
    const { entries, next = asked.at(-1) } = await call('POST', `${namespacePath(ns)}/values`, { ...json({ keys: asked }), silentMs: READ_TIMEOUT_MS })
      .catch(orIfAbsent({ entries: [] }));
    for (const entry of entries) found.set(entry.key, entry);
    rest = rest.filter(name => name > next);
  }
  return found;
}

const editorPath = (ns, key, window) => `${namespacePath(ns)}/editors/${segments(key)}?window=${window}`;
/** Registers this window as an editor of the key and returns the other editors. */
export const openKey = (ns, key, window, author) => send('PUT', editorPath(ns, key, window), { headers: authorHeaders(author, '') });
export const closeKey = (ns, key, window) => send('DELETE', editorPath(ns, key, window), { keepalive: true });
export const history = (ns, key) => read(`${namespacePath(ns)}/history/${segments(key)}`);
export const revision = (ns, key, version) => read(`${namespacePath(ns)}/history/${segments(key)}?version=${version}`);
export const deletedKeys = (ns, limit, after) => read(`${namespacePath(ns)}/deleted${query({ limit, after })}`);
export const allDeletedKeys = async ns => (await readAll(`${namespacePath(ns)}/deleted`, { limit: 10_000 }, 'keys')).keys;

/** Loads the metadata of all keys of a namespace. */
export const keys = async (ns, signal) => (await readAll(`${namespacePath(ns)}/keys`, { limit: 10_000 }, 'keys', { signal })).keys;

/** @param current the expected version @param request the version to restore, with the author and comment */
export const rollback = (ns, key, current, request) => {
  const { headers, body } = json(request);
  return call('POST', `${namespacePath(ns)}/rollback/${segments(key)}`, { headers: { ...headers, ...versionHeaders(current) }, body });
};
