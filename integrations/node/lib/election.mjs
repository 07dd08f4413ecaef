// Leader elections.

import { inspect } from "node:util";
import { checkOptions, checkSegments } from "./arguments.mjs";
import { now, sleep } from "./concurrency.mjs";
import { LockTimeoutError, UnavailableError, withScopeAdvice } from "./errors.mjs";
import { acquire, Lease, runWith } from "./lease.mjs";

const REJOIN_PAUSE = 1_000; // doubles with each failure in a row
const REJOIN_PAUSE_MAX = 30_000;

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

  async lead(work, options) {
    const { signal } = checkOptions("lead()", options, "signal");
    if (typeof work !== "function") throw new TypeError(`lead requires a function, but got ${typeof work}`);
    for (let pause = 0; ; ) {
      const since = now();
      let term;
      try {
        term = await this.campaign({ signal });
        return await runWith(term, work);
      } catch (e) {
        if (!term && !(e instanceof UnavailableError)) throw e;
        pause = pause && now() - since < REJOIN_PAUSE_MAX ? Math.min(2 * pause, REJOIN_PAUSE_MAX) : REJOIN_PAUSE;
        this.#context.log("error", `${this.name}: rejoining the election in ${pause / 1000} s: ${inspect(e)}`);
      }
      await this.#context.cancellable(signal, (stop) => sleep(pause, stop));
    }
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
