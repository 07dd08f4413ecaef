// Leader elections.

import { checkOptions, checkSegments } from "./arguments.mjs";
import { LockTimeoutError, withScopeAdvice } from "./errors.mjs";
import { acquire, Lease } from "./lease.mjs";

export class Leadership extends Lease {
  get epoch() {
    return this.token;
  }

  resign() {
    return this.release();
  }
}

export class Election {
  #context;

  constructor(context, name) {
    checkSegments(name);
    this.#context = context;
    this.name = name;
  }

  async campaign(options) {
    const { timeout = Infinity, signal } = checkOptions("campaign()", options, "timeout", "signal");
    const path = "elections/campaign?election=";
    const term = await acquire(this.#context, Leadership, this.name, path, { minHoldMs: 0 }, timeout, signal);
    if (term) return term;
    throw new LockTimeoutError(`not elected in ${this.name} within ${timeout} ms; another client leads`, 0, "held");
  }

  async leader(options) {
    const { signal } = checkOptions("leader()", options, "signal");
    const path = "/elections/" + this.#context.scopePrefix + this.name;
    const query = new URLSearchParams({ path, places: "1", consistency: "linearizable" });
    const { locks } = await this.#context.call({ method: "GET", path: "locks?" + query }, signal).catch((e) => {
      throw withScopeAdvice(e, this.#context.scopePrefix);
    });
    const holder = locks[0]?.holders[0];
    return holder ? { owner: holder.owner, epoch: BigInt(holder.token) } : null;
  }
}
