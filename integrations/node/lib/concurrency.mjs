// Timeouts, cancellation, timers and callback lists.

export const REQUEST_TIMEOUT = 10_000; // longest wait for one server
export const RESPONSE_GRACE = 2_000; // time for the server's verdict after a lock timeout has elapsed
export const CLEANUP_TIMEOUT = 1_000; // for best-effort requests that only save other clients a wait
export const TIMER_MAX = 2 ** 31 - 1; // setTimeout fires immediately for longer delays

export const now = () => performance.now();
export const random = (from, to) => from + Math.random() * (to - from);

/** Returns a controller, and a signal that follows both it and the parent, if there is one. */
export function linked(parent) {
  const controller = new AbortController();
  return { controller, signal: parent ? AbortSignal.any([parent, controller.signal]) : controller.signal };
}

/** Resolves after the delay, or as soon as the signal is aborted. */
export function sleep(ms, signal, keepsProcessAlive = true) {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve(undefined);
    const timer = setTimeout(wake, Math.min(Math.max(0, ms), TIMER_MAX));
    if (!keepsProcessAlive) timer.unref();
    signal?.addEventListener("abort", wake);
    function wake() {
      clearTimeout(timer);
      signal?.removeEventListener("abort", wake);
      resolve(undefined);
    }
  });
}

/** Waits for a promise that never rejects, but at most for the given time. */
export async function within(ms, promise, signal) {
  const wait = linked(signal);
  await Promise.race([promise, sleep(ms, wait.signal)]);
  wait.controller.abort();
}

/** Adds a listener and returns the function that removes it. The same function can be added repeatedly. */
export function register(listeners, listener) {
  if (typeof listener !== "function") throw new TypeError(`the listener must be a function, but is ${typeof listener}`);
  const entry = { listener };
  listeners.add(entry);
  return () => void listeners.delete(entry);
}
