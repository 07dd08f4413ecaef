// Key description endpoints.
import { call, json, query, read } from './transport.js';
import { namespacePath } from './urls.js';

/** @import { Body, Result } from './types.js' */

const CHANGES_MAX = 200;

/**
 * Loads the descriptions of a namespace, or of one key.
 * @param {string} ns @param {string} [key]
 */
export async function descriptions(ns, key) {
  /** @type {Map<string, string>} */
  const byKey = new Map();
  let after = '';
  do {
    /** @type {Result<'listDescriptions'>} */
    const page = await read(`${namespacePath(ns)}/descriptions${query({ key, after })}`);
    for (const one of page.descriptions) byKey.set(one.key, one.description);
    after = page.next ?? '';
  } while (after);
  return byKey;
}

/** @param {string} ns @param {Required<Body<'describeKeys'>['changes'][number]>[]} changes */
export async function describeKeys(ns, changes) {
  for (let from = 0; from < changes.length; from += CHANGES_MAX) {
    await call('POST', `${namespacePath(ns)}/descriptions`, json({ changes: changes.slice(from, from + CHANGES_MAX) }));
  }
}
