// What a reader looks for in tables: a part of any text that he sees there, whatever its case.

/** @param {string} wanted @param {(string|undefined)[]} texts */
export function matches(wanted, ...texts) {
  const part = wanted.trim().toLowerCase();
  return !part || texts.some(text => text?.toLowerCase().includes(part));
}

/** Each word somewhere in the texts. @param {string} words @param {(string|undefined|null)[]} texts */
export const matchesAllWords = (words, ...texts) => words.split(/\s+/).every(word => matches(word, ...texts.map(text => text ?? '')));

/** @typedef {{owner?: string, session: string, place?: number}} Entry of a lock's queue */
/** @typedef {{path: string, name: string, holders: Entry[], queue: Entry[]}} Lock */

/**
 * The locks that a text finds by name, holder or who waits; of their queues the first places and those that it finds.
 * @param {Lock[]} locks
 * @param {string} wanted
 * @param {number} places
 */
export function filterLocks(locks, wanted, places) {
  /** @param {Entry} entry */
  const isFound = entry => matches(wanted, entry.owner, entry.session);
  return locks
    .filter(lock => matches(wanted, lock.path, lock.name) || [...lock.holders, ...lock.queue].some(isFound))
    .map(lock => {
      /** @param {Entry[]} all */
      const few = all => all.map((entry, i) => ({ ...entry, place: i + 1 }))
        .filter(entry => entry.place <= places || (wanted && isFound(entry)));
      return { ...lock, holders: few(lock.holders), queue: few(lock.queue) };
    });
}
