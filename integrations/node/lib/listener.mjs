// Orders the calls of an asynchronous listener.

const TURN_MAX = 5_000; // how long one call can delay the next
const WAITING_MAX = 100; // calls per listener

/**
 * Calls a listener for one change at a time. A call that takes too long is overtaken, because it may never return. If it
 * does return, it may have stored outdated values, so the listener is called again with the latest ones, unless it
 * has rejected them.
 */
export class OrderedListener {
  #listener;
  #isActive;
  #waiting = []; // functions that start a call
  #latest; // the call that started last
  #timer; // set while that call delays the next
  #stalled = false; // whether calls have stopped returning, so that waiting for them is pointless

  /** @param {() => boolean} isActive false once the listener is removed or its view is closed */
  constructor(listener, isActive) {
    this.#listener = listener;
    this.#isActive = isActive;
  }

  /** Settles like the listener's promise. */
  call(before, values) {
    return new Promise((resolve) => {
      this.#waiting.push(() => resolve(this.#isActive() ? this.#run(before, values) : undefined));
      if (!this.#timer || this.#waiting.length > WAITING_MAX) this.#advance(this.#stalled);
    });
  }

  #advance(stalled) {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#stalled = stalled;
    while (this.#waiting.length && !this.#timer) this.#waiting.shift()();
  }

  async #run(before, values) {
    if (!this.#stalled) this.#timer = setTimeout(() => this.#advance(true), TURN_MAX).unref();
    const call = { values, result: Promise.try(this.#listener, before, values) };
    this.#latest = call;
    await Promise.allSettled([call.result]);
    const latest = this.#latest;
    if (latest === call) {
      this.#advance(false);
    } else {
      const [{ status }] = await Promise.allSettled([latest.result]);
      if (latest === this.#latest && status === "fulfilled") await this.call(values, latest.values);
    }
    return call.result;
  }
}
