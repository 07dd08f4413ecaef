// Namespace, key and version endpoints.
import { toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { authorHeaders, call, json, query, send, versionHeaders } from './transport.js';
import { namespacePath } from './urls.js';

const segments = key => key.split('/').map(encodeURIComponent).join('/');
const keyPath = (ns, key) => `${namespacePath(ns)}/keys/${segments(key)}`;
export const draftPath = (ns, key) => `${namespacePath(ns)}/drafts/${segments(key)}`;

/** The Content-Type header for a value. @return {Record<string, string>} */
export const contentTypeHeader = content => ({ 'Content-Type': isText(content) ? 'text/plain; charset=utf-8' : 'application/octet-stream' });

export const namespaces = () => call('GET', '/namespaces');
export const createNamespace = name => call('PUT', namespacePath(name));
export const deleteNamespace = name => call('DELETE', namespacePath(name));
export const settings = ns => call('GET', `${namespacePath(ns)}/settings`);
export const saveSettings = (ns, decided) => call('PUT', `${namespacePath(ns)}/settings`, json(decided));
export const formats = ns => call('GET', `${namespacePath(ns)}/formats`);
export const search = (words, limit, signal) => call('GET', `/search${query({ q: words, limit })}`, { signal });

export const value = (ns, key, signal) => call('GET', keyPath(ns, key), { signal });
/** Loads all values of a namespace. */
export const values = async ns => (await valuesAt(ns)).entries;

/**
 * Loads all values at a point in time. `unknown` lists the keys whose value at that time is no longer retained, and `gray` the gray releases that were active.
 * @param {string} ns
 * @param {string} [at]
 */
export async function valuesAt(ns, at) {
  const entries = [];
  let after = '';
  let page;
  let gray;
  do {
    page = await call('GET', `${namespacePath(ns)}/values${query({ after, at, partly: at && 1 })}`);
    entries.push(...page.entries);
    gray ??= { active: page.activeGray ?? [], complete: page.activeGrayComplete !== false };
    after = page.next ?? '';
  } while (after);
  return { entries, gray, unknown: /** @type {string[]} */ (page.unknown ?? []) };
}
/** Loads up to `limit` values after the given key. */
export const valuesAfter = (ns, { after, limit }) => call('GET', `${namespacePath(ns)}/values${query({ after, limit })}`);
const editorPath = (ns, key, window) => `${namespacePath(ns)}/editors/${segments(key)}?window=${window}`;
/** Registers this window as an editor of the key and returns the other editors. */
export const openKey = (ns, key, window, author) => send('PUT', editorPath(ns, key, window), { headers: authorHeaders(author, '') });
export const closeKey = (ns, key, window) => send('DELETE', editorPath(ns, key, window), { keepalive: true });
export const history = (ns, key) => call('GET', `${namespacePath(ns)}/history/${segments(key)}`);
export const revision = (ns, key, version) => call('GET', `${namespacePath(ns)}/history/${segments(key)}?version=${version}`);
export const deletedKeys = (ns, limit) => call('GET', `${namespacePath(ns)}/deleted?limit=${limit}`);

/** Loads the metadata of all keys of a namespace. */
export async function keys(ns, signal) {
  const all = [];
  let after = '';
  do {
    const page = await call('GET', `${namespacePath(ns)}/keys${query({ limit: 1000, after })}`, { signal });
    all.push(...page.keys);
    after = page.next ?? '';
  } while (after);
  return all;
}

/** @param content text or bytes, sent unmodified */
export const publish = (ns, key, content, version, author, comment) =>
  call('PUT', keyPath(ns, key), { headers: { ...contentTypeHeader(content), ...versionHeaders(version), ...authorHeaders(author, comment) }, body: toBytes(content) });

export const remove = (ns, key, version, author, comment) =>
  call('DELETE', keyPath(ns, key), { headers: { ...versionHeaders(version), ...authorHeaders(author, comment) } });

export const rollback = (ns, key, version, current, author, comment) =>
  call('POST', `${namespacePath(ns)}/rollback/${segments(key)}`, {
    headers: { 'Content-Type': 'application/json', ...versionHeaders(current) },
    body: JSON.stringify({ version, author, comment }),
  });
