// Finds locks that are free now, for the search palette and the filter of the lock list.
import * as api from '../api.js';
import { t } from '../i18n.js';
import { matchesAllWords } from '../logic/filter.js';
import { lockPath } from '../logic/routes.js';
import { parseFencingToken } from '../logic/zxid.js';
import { link } from '../state.js';

/** @import { Result } from '../api/types.js' */
/** @typedef {Result<'listLockHistory'>['holds']} Holds */

const HOLDS = 1000;
/** The server reads its history files for each request, so typing reuses the response. */
const REUSE_MS = 10_000;

/** @type {{atMs: number, holds: Promise<Holds>}|undefined} */
let recent;

function recentHolds() {
  if (!recent || Date.now() - recent.atMs > REUSE_MS) {
    /** @type {Promise<{holds: Holds}>} */
    const page = api.lockHistory({ limit: HOLDS });
    recent = { atMs: Date.now(), holds: page.then(({ holds }) => holds) };
  }
  return recent.holds;
}

/**
 * Returns links to the locks whose recent holds match, newest first.
 * @param {string} words @param {{path: string}[]} active the locks that are already listed
 */
export async function findFreeLocks(words, active) {
  const token = parseFencingToken(words);
  const matching = (await recentHolds()).filter(
    hold => hold.token === token || matchesAllWords(words, hold.name, hold.owner, hold.session),
  );
  return [...new Map(matching.map(hold => [hold.path, hold.name]))]
    .filter(([path]) => !active.some(lock => lock.path === path))
    .map(([path, name]) => ({ text: name, href: link('locks', path) }));
}

/** A link for a lock that is too old to be among the recent holds. @param {string} name */
export const historyLink = name => ({ text: t('holds.of', { name }), href: link('locks', lockPath(name)) });
