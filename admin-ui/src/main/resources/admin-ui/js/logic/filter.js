// Case-insensitive substring filters for tables.
import { parseFencingToken } from './zxid.js';

/** @param {string} wanted @param {(string|undefined)[]} texts */
export function matches(wanted, ...texts) {
  const part = wanted.trim().toLowerCase();
  return !part || texts.some(text => text?.toLowerCase().includes(part));
}

/** Whether every word occurs in at least one of the texts. @param {string} words @param {(string|undefined|null)[]} texts */
export const matchesAllWords = (words, ...texts) => words.split(/\s+/).every(word => matches(word, ...texts.map(text => text ?? '')));

/** @typedef {{owner?: string, session: string, token?: string, place?: number}} Entry a holder or waiter */
/** @typedef {{path: string, name: string, kind?: string, holders: Entry[], queue: Entry[]}} Lock */

/**
 * Returns the locks whose name, holder, waiter or fencing token matches. Each queue is trimmed to its first entries and its matches.
 * @param {Lock[]} locks
 * @param {string} wanted
 * @param {number} places
 */
export function filterLocks(locks, wanted, places) {
  /** @param {Entry} entry */
  const isFound = entry => matches(wanted, entry.owner, entry.session, entry.token) || entry.token === parseFencingToken(wanted);
  return locks
    .filter(lock => matches(wanted, lock.path, lock.name) || [...lock.holders, ...lock.queue].some(isFound))
    .map(lock => {
      /** @param {Entry[]} all */
      const few = all => all.map((entry, i) => ({ ...entry, place: i + 1 }))
        .filter(entry => entry.place <= places || (wanted && isFound(entry)));
      return { ...lock, holders: few(lock.holders), queue: few(lock.queue) };
    });
}
