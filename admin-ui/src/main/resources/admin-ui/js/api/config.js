// Namespaces, keys, their versions.
import { toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { namespacePath } from './urls.js';
import { call, versionHeaders, json, send, query, authorHeaders } from './transport.js';

const segments = key => key.split('/').map(encodeURIComponent).join('/');
const keyPath = (ns, key) => `${namespacePath(ns)}/keys/${segments(key)}`;
export const draftPath = (ns, key) => `${namespacePath(ns)}/drafts/${segments(key)}`;

/** How the body of a request has a value. @return {Record<string, string>} */
export const contentTypeHeader = content => ({ 'Content-Type': isText(content) ? 'text/plain; charset=utf-8' : 'application/octet-stream' });

export const namespaces = () => call('GET', '/namespaces');
export const createNamespace = name => call('PUT', namespacePath(name));
export const deleteNamespace = name => call('DELETE', namespacePath(name));
export const settings = ns => call('GET', `${namespacePath(ns)}/settings`);
export const saveSettings = (ns, decided) => call('PUT', `${namespacePath(ns)}/settings`, json(decided));
export const formats = ns => call('GET', `${namespacePath(ns)}/formats`);
export const search = (words, limit, signal) => call('GET', `/search${query({ q: words, limit })}`, { signal });

export const value = (ns, key, signal) => call('GET', keyPath(ns, key), { signal });
/** All values of a namespace, page by page. */
export const values = async ns => (await valuesAt(ns)).entries;

/**
 * The same for a moment of the past, and the keys of which nobody can say any more what they were.
 * @param {string} ns @param {string} [at]
 */
export async function valuesAt(ns, at) {
  const entries = [];
  let after = '';
  let page;
  do {
    page = await call('GET', `${namespacePath(ns)}/values${query({ after, at, partly: at && 1 })}`);
    entries.push(...page.entries);
    after = page.next ?? '';
  } while (after);
  return { entries, unknown: /** @type {string[]} */ (page.unknown ?? []) };
}
/** Some of them, with no others of the page. */
export const valuesAfter = (ns, { after, limit }) => call('GET', `${namespacePath(ns)}/values${query({ after, limit })}`);
const editorPath = (ns, key, window) => `${namespacePath(ns)}/editors/${segments(key)}?window=${window}`;
/** Says that a window has the key open to change it, and hears which people have it open in others. */
export const openKey = (ns, key, window, author) => send('PUT', editorPath(ns, key, window), { headers: authorHeaders(author, '') });
export const closeKey = (ns, key, window) => send('DELETE', editorPath(ns, key, window), { keepalive: true });
export const history = (ns, key) => call('GET', `${namespacePath(ns)}/history/${segments(key)}`);
export const revision = (ns, key, version) => call('GET', `${namespacePath(ns)}/history/${segments(key)}?version=${version}`);
export const deletedKeys = (ns, limit) => call('GET', `${namespacePath(ns)}/deleted?limit=${limit}`);

/** One page of keys, with what is known of each. */
export const keyPage = (ns, limit, after) => call('GET', `${namespacePath(ns)}/keys${query({ limit, after })}`);

/** The names of all keys of a namespace, page by page. */
export async function keys(ns, signal) {
  const all = [];
  let after = '';
  do {
    const page = await call('GET', `${namespacePath(ns)}/keys${query({ limit: 1000, after })}`, { signal });
    for (const { key } of page.keys) all.push(key);
    after = page.next ?? '';
  } while (after);
  return all;
}

/** @param content text or bytes, as they are */
export const publish = (ns, key, content, version, author, comment) =>
  call('PUT', keyPath(ns, key), { headers: { ...contentTypeHeader(content), ...versionHeaders(version), ...authorHeaders(author, comment) }, body: toBytes(content) });

export const remove = (ns, key, version, author, comment) =>
  call('DELETE', keyPath(ns, key), { headers: { ...versionHeaders(version), ...authorHeaders(author, comment) } });

export const rollback = (ns, key, version, current, author, comment) =>
  call('POST', `${namespacePath(ns)}/rollback/${segments(key)}`, {
    headers: { 'Content-Type': 'application/json', ...versionHeaders(current) },
    body: JSON.stringify({ version, author, comment }),
  });
