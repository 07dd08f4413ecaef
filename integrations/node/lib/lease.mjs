// Acquires, renews and releases the leases of locks and elections.

import { randomUUID } from "node:crypto";
import { inspect } from "node:util";
import { milliseconds } from "./arguments.mjs";
import { CLEANUP_TIMEOUT, linked, now, random, register, REQUEST_TIMEOUT, RESPONSE_GRACE, sleep, within } from "./concurrency.mjs";
import { Binding } from "./credentials.mjs";
import { LatchkeyError, LeaseLostError, serverStatus, UnavailableError, withScopeAdvice } from "./errors.mjs";
import { continueInside, looseHolds, ownHolds, PATIENCE, runInside, startRequest } from "./holds.mjs";
import { trackLease, untrackLease } from "./lifecycle.mjs";

const OPEN_TIME_MIN = 2_500; // to discover the HTTP port, connect and open a session, however short the lock timeout is
const RETRY_PAUSE_MAX = 1_000; // of a lock waiter that no server accepts
const LEASE_SHARE = 5 / 6; // of the session timeout; the rest is a margin for clock drift and for stopping after a loss
const QUIET_ROUNDS = 5; // how often a lock waiter tries each server before it logs the failure and slows down
// Only heartbeats renew such a lease, and only its end leaves the queue.
const MANAGED_LEASE = { "Latchkey-Managed-Lease": "true" };
const CANCEL_MIN_HOLD = { "Latchkey-Cancel-Min-Hold": "true" };

/** The methods of Lease that only this module calls. */
const AWAIT_GRANT = Symbol("awaitGrant");
const ABANDON = Symbol("abandon");
const RUN = Symbol("run");

export class Lease {
  #context;
  #session;
  #binding;
  #expiry;
  #outcome; // the reason for the loss, or "" after a release
  #renewalError;
  #releasing;
  #hold;
  #noticed = false; // whether the application has learned of the end, or has a signal or callback for it
  #ended = new AbortController();
  #listeners = new Set();
  #close = () => this.#release("the client was closed");
  #atExit = { release: () => this.release(), leaveRequests: () => this.#leaveRequests() };

  constructor(context, name, session, sent, binding, lock) {
    this.#hold = { lock, valid: () => this.#valid() };
    this.name = name;
    this.token = 0n;
    this.#context = context;
    this.#session = session;
    this.#binding = binding;
    this.#expiry = sent + context.sessionTimeout * LEASE_SHARE;
    trackLease(this.#atExit);
    void this.#keepAlive(sent);
  }

  get signal() {
    this.#noticed = true;
    this.#valid(); // the timer that notices an expiry may not have fired yet
    return this.#ended.signal;
  }

  valid() {
    return this.remaining() > 0;
  }

  remaining() {
    const left = this.#remaining();
    this.#noticed ||= !left;
    return left;
  }

  ensureValid() {
    if (!this.valid()) throw this.#ended.signal.reason;
  }

  onLost(callback) {
    const remove = register(this.#listeners, callback);
    this.#noticed = true;
    if (this.#outcome) this.#notify();
    return remove;
  }

  release() {
    return this.#release("");
  }

  // A `using` declaration reads these at its start, which shows where the hold begins.
  get [Symbol.asyncDispose]() {
    continueInside(this.#hold);
    return async () => {
      await this.release();
      if (!this.#noticed) this.#throwIfLost();
    };
  }

  get [Symbol.dispose]() {
    continueInside(this.#hold);
    return () => {
      void this.release();
      if (!this.#noticed) this.#throwIfLost();
    };
  }

  async [RUN](work) {
    let result;
    try {
      result = await runInside(this.#hold, () => work(this));
    } finally {
      await this.release();
    }
    this.#throwIfLost();
    return result;
  }

  #throwIfLost() {
    if (this.#outcome) throw this.#ended.signal.reason;
  }

  #valid() {
    return this.#remaining() > 0;
  }

  #remaining() {
    const left = this.#expiry - now();
    if (left <= 0) this.#lose(this.#expiryReason());
    return this.#outcome === undefined ? left : 0;
  }

  async #release(reason) {
    if (this.#valid() && this.#end(reason)) this.#releasing = this.#delete(this.#expiry);
    await this.#releasing;
  }

  /** Ends a lease that the application never received, although a server may have granted the lock. */
  async [ABANDON](hasMinHold) {
    const wasValid = this.#valid() && this.#end("");
    // An expiry would not cancel the minimum hold, so the retries continue in the background.
    if (hasMinHold) await within(CLEANUP_TIMEOUT, this.#delete(now() + this.#context.sessionTimeout));
    else if (wasValid) await this.#delete(Math.min(this.#expiry, now() + CLEANUP_TIMEOUT));
  }

  #deletion() {
    const headers = this.token ? {} : CANCEL_MIN_HOLD;
    return { method: "DELETE", path: "leases/" + this.#session, headers, binding: this.#binding };
  }

  #leaveRequests() {
    return this.#valid() && this.#end("") ? this.#context.cluster.detach(this.#deletion()) : [];
  }

  #delete(until) {
    return this.#context.cluster.call(this.#deletion(), until).catch((e) => {
      if (!this.token || serverStatus(e) === 410) return;
      this.#context.log("warn", `cannot release ${this.name}; its lease will expire: ${e.message}`);
    });
  }

  #expiryReason() {
    const error = this.#renewalError;
    if (!error) {
      const timeout = this.#context.sessionTimeout;
      return `the process was paused or its event loop was blocked for most of the session timeout of ${timeout} ms`;
    }
    return error instanceof UnavailableError
      ? "no server responded in time; last error: " + error.message
      : "the heartbeat was rejected: " + error.message;
  }

  #lose(reason) {
    if (this.#end(reason) && this.token) this.#context.logLoss(this, reason);
  }

  /** Returns false if the lease had already ended. */
  #end(reason) {
    if (this.#outcome !== undefined) return false;
    this.#outcome = reason;
    untrackLease(this.#atExit);
    looseHolds.delete(this.#hold);
    this.#context.resources.delete(this.#close);
    const message = `${this.name} is no longer held: ${reason || "it was released"}`;
    this.#ended.abort(new LeaseLostError(message, 0, reason ? "lost" : "released"));
    if (reason) this.#notify();
    return true;
  }

  #notify() {
    for (const { listener } of this.#listeners) {
      Promise.resolve(this.#outcome)
        .then(listener)
        .catch((e) => this.#context.log("error", `${this.name}: an onLost callback failed: ${inspect(e)}`));
    }
    this.#listeners.clear();
  }

  async #keepAlive(opened) {
    const { cluster, sessionTimeout } = this.#context;
    const { signal } = this.#ended;
    const request = { method: "PUT", path: `leases/${this.#session}/keep-alive`, binding: this.#binding };
    let presented = this.#binding.token;
    const failed = (error) => {
      if (now() < this.#expiry - 10) this.#renewalError = error; // a later timeout was caused by the expiry or a pause
    };
    for (let due = opened + sessionTimeout / 3; ; ) {
      const pause = cluster.untilNewerToken(presented, signal); // a heartbeat moves the lease to a new secret
      await sleep(Math.min(due, this.#expiry) - now(), pause.signal, false);
      pause.stop();
      presented = cluster.tokens.current;
      if (!this.#valid()) return;
      const { token } = this; // a response that was in flight during the grant does not list the lock
      try {
        const { response, sent } = await cluster.callHedged(request, this.#expiry, signal, failed);
        if (token && !response.locks.some((lock) => BigInt(lock.token) === token)) {
          this.#lose("it was force-released");
        } else if (this.#valid()) {
          this.#expiry = sent + sessionTimeout * LEASE_SHARE;
          this.#renewalError = undefined;
        }
        due = sent + sessionTimeout / 3;
      } catch (e) {
        due = now() + sessionTimeout / 10;
        if (signal.aborted || e instanceof UnavailableError) continue; // the lease has ended or is about to expire
        if (serverStatus(e) === 410) this.#lose(e.message);
        else if (e.message !== this.#renewalError?.message) {
          this.#context.log("error", `cannot renew the lease of ${this.name}: ${e.message}`);
        }
        failed(e);
      }
    }
  }

  /** Resolves to whether the lock was granted by `end`, or to null if the session expired first. */
  async [AWAIT_GRANT](path, options, end, signal, requested) {
    const stop = AbortSignal.any([signal, this.#ended.signal]);
    const { cluster, holder: owner } = this.#context;
    const attempt = randomUUID(); // names the queue entry
    const until = Math.max(end, now()) + RESPONSE_GRACE;
    for (let rejections = 0; this.#valid(); ) {
      // The request times out before the server's wait does. The next request with the same attempt resumes the
      // queue position on any server, so a paused server delays the grant only briefly.
      const sent = now();
      const waitMs = Math.ceil(Math.min(Math.max(0, end - sent), REQUEST_TIMEOUT + 5_000));
      const timeout = Math.min(until - sent, REQUEST_TIMEOUT);
      const body = { lease: this.#session, attempt, owner, ...options, waitMs };
      const name = encodeURIComponent(this.#context.scopePrefix + this.name);
      const request = { method: "POST", path: path + name, body, headers: MANAGED_LEASE, binding: this.#binding };
      try {
        const grant = await cluster.attempt(request, timeout, stop, { until, expectTimeout: waitMs >= timeout });
        signal.throwIfAborted();
        if (this.#valid()) {
          this.token = BigInt(grant.token);
          this.#context.resources.add(this.#close);
          looseHolds.add(this.#hold);
          requested.hold = this.#hold;
          return true;
        }
      } catch (e) {
        signal.throwIfAborted();
        if (e instanceof UnavailableError) {
          const lastAttempt = until - 200;
          if (now() >= lastAttempt) throw e;
          rejections = now() < sent + timeout - 100 ? rejections + 1 : 0; // timers can fire early
          const rounds = rejections / cluster.servers.length;
          if (rounds === QUIET_ROUNDS) {
            this.#context.log("warn", `no server accepts the request for ${this.name}; retrying: ${e.message}`);
          }
          const pause = rounds < QUIET_ROUNDS ? random(50, 200) : RETRY_PAUSE_MAX;
          await sleep(Math.min(sent + pause, lastAttempt) - now(), stop);
        } else if (serverStatus(e) === 410) {
          this.#lose(e.message);
        } else if (e.kind === "held") {
          if (now() >= end) return false;
        } else if (!(e instanceof LeaseLostError)) {
          throw withScopeAdvice(e, this.#context.scopePrefix);
        }
      }
    }
    // A rejected access token, for example, is not an outage.
    if (now() >= end && this.#renewalError && !(this.#renewalError instanceof UnavailableError)) throw this.#renewalError;
    return null;
  }
}

/** Runs the work inside the lease's hold, releases it, and rejects if it was lost. */
export const runWith = (lease, work) => lease[RUN](work);

/** @param {string} name */
function selfDeadlock(name) {
  const advice = "locks are not reentrant, so pass the lease along";
  return new LatchkeyError(`self-deadlock: the caller already holds ${name}; ${advice}`, 0, "self-deadlock");
}

/** Resolves to a lease, or to null if the lock is still held after `wait`. */
export function acquire(context, Kind, name, path, options, wait, callerSignal) {
  const start = now();
  const end = start + milliseconds("the timeout", wait);
  const lock = `${context.cluster.address} ${path}${context.scopePrefix}${name}`;
  const own = ownHolds(lock);
  const requested = startRequest();
  const result = context.cancellable(callerSignal, async (signal) => {
    for (;;) {
      // Each acquisition has a dedicated session, so ending the session removes it from the queue in every case.
      const until = Math.min(now() + context.retryTimeout, Math.max(end, start + OPEN_TIME_MIN));
      const request = { method: "POST", path: "leases", body: { ttlMs: context.sessionTimeout }, binding: new Binding() };
      const { response, sent } = await context.cluster.callHedged(request, until, signal);
      const lease = new Kind(context, name, response.lease, sent, request.binding, lock);
      if (response.warning) context.log("warn", `waiting for ${name}: ${response.warning}`);
      const deadlock = linked(signal);
      const check = () => {
        if (own.some((hold) => hold.valid())) deadlock.controller.abort(selfDeadlock(name));
      };
      const timer = own.length ? setTimeout(check, PATIENCE) : undefined;
      let granted;
      try {
        granted = await lease[AWAIT_GRANT](path, options, end, deadlock.signal, requested);
      } finally {
        clearTimeout(timer);
        if (!granted) await lease[ABANDON](options.minHoldMs > 0);
      }
      if (granted !== null) return granted ? lease : null;
      if (now() >= end) throw new UnavailableError("the session expired: " + lease.signal.reason.message);
    }
  });
  return result.finally(() => (requested.waiting = false));
}
