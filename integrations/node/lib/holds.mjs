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
 * The holds of leases that are not in a block. They belong to the async flow that requested them.
 * @type {Set<Hold>}
 */
export const looseHolds = new Set();

/** @typedef {{earlier?: Request, waiting: boolean, hold?: Hold}} Request */

/** @type {AsyncLocalStorage<Request>} */
const requests = new AsyncLocalStorage();

/** @param {Request} [request] */
function skipEnded(request) {
  while (request && !request.waiting && !(request.hold && looseHolds.has(request.hold))) request = request.earlier;
  return request;
}

/** Adds a request to the calling async flow, which can be done only before the caller awaits it. */
export function startRequest() {
  const earlier = skipEnded(requests.getStore());
  if (earlier) earlier.earlier = skipEnded(earlier.earlier);
  /** @type {Request} */
  const request = { earlier, waiting: true };
  requests.enterWith(request);
  return request;
}

/**
 * Returns the holds of a lock that the calling async flow is inside.
 * @param {string} lock
 * @returns {Hold[]}
 */
export function ownHolds(lock) {
  const own = validHolds().filter((hold) => hold.lock === lock);
  if (looseHolds.values().some((hold) => hold.lock === lock)) {
    for (let request = requests.getStore(); request; request = request.earlier) {
      const { hold } = request;
      if (hold?.lock === lock) own.push({ lock, valid: () => looseHolds.has(hold) });
    }
  }
  return own;
}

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
