// The values of a view at one moment.

import { isGray } from "./values.mjs";

/** @import { Value } from "./values.mjs" */

const BUCKETS = 256;

/** @param {string} key */
function bucketOf(key) {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = (31 * hash + key.charCodeAt(i)) % 65_521;
  return hash % BUCKETS;
}

/**
 * Values by full key. Immutable. A release shares the buckets without changes with its predecessor, so deriving and
 * comparing skip most keys.
 */
export class Release {
  /** @type {Map<string, Value>[]} */
  #buckets = Array(BUCKETS).fill(new Map());
  gray = new Map(); // includes gray deletions, which have no bytes and which the application can reject

  /** @param {string} key */
  get(key) {
    return this.#buckets[bucketOf(key)].get(key);
  }

  /**
   * Returns a value or a gray deletion.
   * @param {string} key
   */
  entry(key) {
    return this.gray.get(key) ?? this.get(key);
  }

  /** @param {string} key */
  version(key) {
    return this.entry(key)?.version ?? -1;
  }

  entries() {
    return this.#buckets.values().flatMap((bucket) => bucket.entries());
  }

  /**
   * Returns the release after these changes, in which undefined deletes a key.
   * @param {[string, any][]} changes
   */
  updated(changes) {
    if (!changes.length) return this;
    const result = new Release();
    [result.#buckets, result.gray] = [[...this.#buckets], new Map(this.gray)];
    for (const [key, value] of changes) {
      const index = bucketOf(key);
      if (result.#buckets[index] === this.#buckets[index]) result.#buckets[index] = new Map(this.#buckets[index]);
      if (value?.bytes) result.#buckets[index].set(key, value);
      else result.#buckets[index].delete(key);
      if (value && isGray(value)) result.gray.set(key, value);
      else result.gray.delete(key);
    }
    return result;
  }

  /**
   * Returns the keys that were published again since the other release, or exist in only one. Sorted.
   * @param {Release} other
   */
  differences(other) {
    return this.#buckets
      .flatMap((ours, index) => {
        const theirs = other.#buckets[index];
        const keys = ours === theirs ? [] : [...new Set([...ours.keys(), ...theirs.keys()])];
        return keys.filter((key) => ours.get(key) !== theirs.get(key));
      })
      .sort();
  }
}
