// Distributed locks.

import { inspect } from "node:util";
import { checkOptions, checkSegments } from "./arguments.mjs";
import { LockTimeoutError } from "./errors.mjs";
import { acquire, Lease, runWith } from "./lease.mjs";

export class Lock {
  #context;
  #options;

  constructor(context, name, shared, minHold = 0) {
    checkSegments(name);
    this.#context = context;
    if (!Number.isFinite(minHold) || minHold < 0) {
      throw new TypeError(`minHold must be a finite, non-negative number of milliseconds, but is ${inspect(minHold)}`);
    }
    this.#options = { shared, minHoldMs: Math.ceil(minHold) };
    this.name = name;
  }

  async acquire(options) {
    const { timeout = Infinity, signal } = checkOptions("acquire()", options, "timeout", "signal");
    const lease = await this.tryAcquire(timeout, { signal });
    if (lease) return lease;
    throw new LockTimeoutError(`${this.name} was not acquired within ${timeout} ms; it is still held`, 0, "held");
  }

  async tryAcquire(wait = 0, options = {}) {
    const { signal } = checkOptions("tryAcquire()", options, "signal");
    return acquire(this.#context, Lease, this.name, "locks/acquire?lock=", this.#options, wait, signal);
  }

  async withLock(work, options = {}) {
    if (typeof work !== "function") throw new TypeError(`withLock requires a function, but got ${typeof work}`);
    return runWith(await this.acquire(checkOptions("withLock()", options, "timeout", "signal")), work);
  }
}
