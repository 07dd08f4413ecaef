// Key description endpoints.
import { call, json, readAll } from './transport.js';
import { namespacePath } from './urls.js';

/** @import { Body, Result } from './types.js' */

const CHANGES_MAX = 200;

/**
 * Loads the descriptions of a namespace, or of one key.
 * @param {string} ns @param {string} [key]
 */
export async function descriptions(ns, key) {
  /** @type {Result<'listDescriptions'>} */
  const all = await readAll(`${namespacePath(ns)}/descriptions`, { key }, 'descriptions');
  return new Map(all.descriptions.map(one => [one.key, one.description]));
}

/** @param {string} ns @param {Required<Body<'describeKeys'>['changes'][number]>[]} changes */
export async function describeKeys(ns, changes) {
  for (let from = 0; from < changes.length; from += CHANGES_MAX) {
    await call('POST', `${namespacePath(ns)}/descriptions`, json({ changes: changes.slice(from, from + CHANGES_MAX) }));
  }
}
