// Recognizes code that waits for a lock which it holds itself.

import { AsyncLocalStorage } from "node:async_hooks";

/**
 * How long a wait inside a hold lasts before it counts as a self-deadlock, as in the Java client. It cannot fail at
 * once, because the holder may have started the waiting code without awaiting it.
 */
export const PATIENCE = 10_000;

/** @typedef {{lock: string, valid: () => boolean}} Hold */

/** @type {AsyncLocalStorage<Hold[]>} */
const holds = new AsyncLocalStorage();
const validHolds = () => (holds.getStore() ?? []).filter((hold) => hold.valid());

/**
 * Returns the holds of a lock that the calling async flow is inside.
 * @param {string} lock
 */
export const ownHolds = (lock) => validHolds().filter((hold) => hold.lock === lock);

/**
 * The holds of leases that are not in a block. Nothing shows which async flow they belong to.
 * @type {Set<Hold>}
 */
export const looseHolds = new Set();

/**
 * @template T
 * @param {Hold} hold
 * @param {() => T} work
 */
export function runInside(hold, work) {
  looseHolds.delete(hold);
  return holds.run([...validHolds(), hold], work);
}

/**
 * Puts the rest of the calling async flow inside a hold.
 * @param {Hold} hold
 */
export function continueInside(hold) {
  looseHolds.delete(hold);
  holds.enterWith([...validHolds(), hold]);
}
