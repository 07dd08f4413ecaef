// Views, which keep configuration in memory and notify listeners.

import { inspect } from "node:util";
import { checkOptions, checkSegments, milliseconds, splitName } from "./arguments.mjs";
import { parseJson, redact } from "./cipher.mjs";
import { now, random, register, sleep, within } from "./concurrency.mjs";
import { match, parseDuration, parseNumber } from "./conversion.mjs";
import {
  CancelledError,
  describe,
  InvalidValueError,
  LatchkeyError,
  stackFrames,
  UnavailableError,
} from "./errors.mjs";
import { exitFailure, trackSubscription, untrackSubscription } from "./lifecycle.mjs";
import { OrderedListener } from "./listener.mjs";
import { Release } from "./release.mjs";
import { Snapshot } from "./snapshot.mjs";
import { DeliveryStatus, REJECTIONS_MAX } from "./status.mjs";
import { Subscription } from "./subscription.mjs";
import { decodeEntry, sameContent } from "./values.mjs";

const POLL_WAIT = 10_000; // long-poll duration of views, below typical proxy timeouts
const POLL_MARGIN = 3_000; // additional time for the response to a long poll
const UNWIND_TIME = 1_000; // for an error that has ended a `using` block to end the process
const REJECTED_PAUSE_MAX = 16_000; // of a view that the servers keep rejecting

export class View {
  #context;
  #name;
  #folder;
  #cipher;
  #snapshot;
  #received; // the last delivery
  #release = new Release(); // the last usable delivery
  /** @type {string[]} */
  #replacedSecrets = []; // those of the previous values, which listeners also receive
  #lastTexts = { release: this.#release, texts: Object.freeze({}) };
  #listeners = new Set();
  #status;
  #changeNumber = 0;
  #applying = new Set(); // promises of listeners that are still running
  #loaded = false;
  #unusable = ""; // why the initial load was refused
  #closed = false;
  #disposed = false;
  #liveUntil = 0;
  #error;
  #loggedCauses = new Set(); // statuses and kinds since the view was last live
  #waiters = 0;
  #stop; // stops the update loop; undefined while there is none
  #running;
  #settled; // aborted after the initial load, a permanent error, or close
  #longPoll; // interrupts the long poll in flight
  #close = () => this.close();

  constructor(context, prefix) {
    this.prefix = prefix;
    this.#context = context;
    this.#name = splitName(prefix, true);
    this.#folder = this.#name.key && this.#name.key + "/";
    this.#status = new DeliveryStatus(this.#name.key, this.#folder, () => this.#report());
    this.#cipher = context.cipher();
    context.requireOpen();
    if (context.snapshotDir) {
      const name = [this.#name.namespace, this.#name.key].filter(Boolean).join("/");
      this.#snapshot = new Snapshot(context.snapshotDir, name, context.decrypt, (line) => context.log("warn", line));
    }
    this.#received = this.#snapshot?.values ?? new Release(); // the keys of a snapshot must not vanish either
    this.#ensureRunning();
  }

  get state() {
    this.#ensureRunning();
    if (this.#closed || !this.#loaded) return this.#closed ? "CLOSED" : "LOADING";
    return now() < this.#liveUntil ? "LIVE" : "STALE";
  }

  get failure() {
    const { state } = this;
    if (state === "STALE") return this.#error ?? new UnavailableError("no server has confirmed the values recently");
    return state === "LOADING" ? this.#error : undefined;
  }

  async ready(atMost = 10_000, options = {}) {
    const { signal } = checkOptions("ready()", options, "signal");
    const timeout = milliseconds("the timeout", atMost);
    this.#ensureRunning();
    const wait = AbortSignal.any([signal, this.#settled.signal].filter(Boolean));
    this.#waiters++;
    await sleep(timeout, wait);
    this.#waiters--;
    if (!this.#loaded && !this.#closed && !signal?.aborted) this.#loadSnapshot();
    if (this.#loaded) return this;
    const error = this.#error;
    // The caller of view(...).ready() has no reference with which to close the view.
    if (!this.#waiters && !this.#listeners.size) await this.#stopRunning();
    signal?.throwIfAborted();
    if (this.#closed) throw new CancelledError(`the view of ${this.prefix} was closed before it was loaded`);
    if (error && !(error instanceof UnavailableError)) throw error;
    const last = error?.message ?? "no server has responded yet";
    const advice = this.#snapshot ? "" : "; to start with the last values during an outage, set LATCHKEY_SNAPSHOT_DIR";
    throw new UnavailableError(`${this.prefix} could not be read within ${atMost} ms; last error: ${last}${advice}`);
  }

  get(key, ...fallback) {
    return this.#convert(key, fallback, "text", String);
  }

  getInt(key, ...fallback) {
    return this.#convert(key, fallback, "an integer", (text) => parseNumber(/^[+-]?\d+$/, Number.isSafeInteger, text));
  }

  getNumber(key, ...fallback) {
    const pattern = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
    return this.#convert(key, fallback, "a number", (text) => parseNumber(pattern, Number.isFinite, text));
  }

  getBoolean(key, ...fallback) {
    return this.#convert(key, fallback, "true or false", (text) => Boolean(match(/^(?:(true)|false)$/i, text)[1]));
  }

  getDuration(key, ...fallback) {
    return this.#convert(key, fallback, "a duration such as 250ms, 2s, 5m, 1h, 7d or PT1M30S", parseDuration);
  }

  getJson(key, ...fallback) {
    const cipher = this.#cipher;
    const parse = cipher ? (text) => parseJson(text, (each) => cipher.decrypt(each)) : JSON.parse;
    return this.#convert(key, fallback, "valid JSON", parse);
  }

  getBytes(key) {
    const value = this.#find(key);
    this.#status.recordRead(this.#folder + key, value, this.#loaded);
    return value?.bytes;
  }

  snapshot() {
    this.#ensureRunning();
    this.#requireRelease();
    this.#status.recordSnapshot();
    return this.#texts(this.#release);
  }

  onChange(listener) {
    const remove = register(this.#listeners, listener);
    this.#ensureRunning();
    return remove;
  }

  refuse(key, reason) {
    this.#status.reject(this.#folder + key, this.#find(key), this.#redacted(reason));
  }

  reportUnhealthy(reason) {
    this.#ensureRunning();
    this.#status.reportUnhealthy(this.#redacted(reason));
  }

  accept(key) {
    this.#find(key);
    this.#status.accept(this.#folder + key);
  }

  close() {
    this.#closed = true;
    return this.#stopRunning();
  }

  [Symbol.asyncDispose]() {
    this.#disposed = true;
    return this.close();
  }

  [Symbol.dispose]() {
    void this[Symbol.asyncDispose]();
  }

  /** @param {unknown} reason */
  #redacted(reason) {
    const secrets = this.#cipher ? [...this.#release.entries()].flatMap(([, value]) => value.secrets ?? []) : [];
    return redact(String(reason), [...secrets, ...this.#replacedSecrets]);
  }

  /**
   * Returns the texts in the order of their relative keys, which are the same object until one of them changes.
   * @param {Release} release
   */
  #texts(release) {
    const { release: known, texts: before } = this.#lastTexts;
    /** @type {[string, string | undefined][]} */
    const changes = release
      .differences(known)
      .filter((key) => key !== this.#name.key && release.get(key)?.text !== known.get(key)?.text)
      .map((key) => [key.slice(this.#folder.length), release.get(key)?.text]);
    let texts = changes.length ? { ...before, ...Object.fromEntries(changes) } : before;
    if (changes.some(([name, text]) => text === undefined || !Object.hasOwn(before, name))) {
      const present = Object.entries(texts).filter(([, text]) => text !== undefined);
      texts = Object.fromEntries(present.sort(([one], [other]) => (one < other ? -1 : 1)));
    }
    this.#lastTexts = { release, texts: Object.freeze(texts) };
    return texts;
  }

  #find(key) {
    this.#ensureRunning();
    const value = this.#release.get(this.#folder + key);
    if (!value) checkSegments(key);
    this.#requireRelease();
    return value;
  }

  /** A view that has refused its initial load would otherwise serve fallbacks until the value is corrected. */
  #requireRelease() {
    if (!this.#loaded && this.#unusable) throw new InvalidValueError(this.#unusable);
  }

  /** `fallback` is an array, which is empty if the caller passed none. */
  #convert(key, fallback, expected, parse) {
    const value = this.#find(key);
    const use = this.#status.recordRead(this.#folder + key, value, this.#loaded);
    use.parsers.set(expected, parse);
    if (!fallback.length) use[parse === String ? "requiredAsText" : "required"] = true;
    if (!value) return fallback[0];
    let problem = "is not valid UTF-8; read it with getBytes";
    try {
      if (value.text !== undefined) {
        const result = parse(value.text);
        use.probed ||= use.failed === value;
        return result;
      }
    } catch {
      problem = "must be " + expected; // omits the value, which can be a secret
    }
    use.failed = value;
    this.#status.reject(this.#folder + key, value, "the value " + problem);
    throw new InvalidValueError(`${this.#name.namespace}/${this.#folder}${key}: the value ${problem}`);
  }

  /** Starts from the local snapshot after an outage, a denial or a loss of data. */
  #loadSnapshot() {
    const [snapshot, error] = [this.#snapshot, this.#error];
    if (!snapshot?.values) return;
    const denied = [401, 403].includes(error?.status) && snapshot.hasKeys();
    if (!(denied || !error || error instanceof UnavailableError) || !this.#install(snapshot.values)) return;
    this.#settled.abort();
    const cause = error?.message ?? "no server has responded";
    this.#context.log("warn", `${this.prefix} starts from the local snapshot ${snapshot.file}: ${cause}`);
  }

  /** Withdraws refused values from the snapshot. Returns the time until the release in use may be saved. */
  #snapshotDelay() {
    if (!this.#snapshot || !this.#loaded) return Infinity;
    const refused = this.#status.refused();
    this.#snapshot.withdraw(refused, this.#release);
    return refused.length || this.#applying.size ? Infinity : this.#snapshot.delay(this.#release);
  }

  #saveLastSnapshot() {
    if (this.#snapshotDelay() < Infinity && !this.#release.gray.size) this.#snapshot?.saveNow(this.#release);
  }

  /** Replaces gray values with the published ones, because a rollback could not reach a snapshot. */
  async #published(release, stop) {
    if (!release.gray.size) return release;
    if (this.#status.isHoldingBack() || now() >= this.#liveUntil) return undefined;
    const hidden = [];
    const signal = AbortSignal.any([stop, AbortSignal.timeout(POLL_MARGIN)]);
    try {
      for (const key of release.gray.keys()) {
        const entry = await this.#context.entry(this.#name.path, key, signal);
        hidden.push([key, entry ? decodeEntry(entry, this.#context.decrypt) : undefined]);
      }
    } catch {
      return undefined; // the snapshot tries again, and the update loop reports an outage
    }
    return hidden.some(([key, value]) => this.#status.problem(key, value)) ? undefined : release.updated(hidden);
  }

  /** Sends the delivery status now instead of with the next long poll. */
  #report() {
    this.#longPoll?.abort();
  }

  /** Starts the update loop if there is none: initially, or after a failed ready() stopped it. */
  #ensureRunning() {
    this.#closed ||= this.#context.closed;
    if (this.#stop || this.#closed) return;
    this.#stop = new AbortController();
    this.#settled = new AbortController();
    this.#error = undefined;
    this.#context.resources.add(this.#close);
    this.#running = this.#run(this.#stop.signal);
  }

  #stopRunning() {
    this.#stop?.abort();
    this.#stop = undefined;
    this.#settled.abort();
    this.#context.resources.delete(this.#close);
    return this.#running;
  }

  async #run(stop) {
    const subscription = new Subscription(this.#context, this.#name, (failure) => {
      this.#saveLastSnapshot();
      if (failure) this.#status.reportUnhealthy(`crashed: ${failure}`);
      return this.#status.rejections().slice(-REJECTIONS_MAX);
    });
    trackSubscription(subscription);
    const { cluster } = this.#context;
    for (let failures = 0, wait = 0, backoff = 0; !stop.aborted; ) {
      if (this.#snapshotDelay() === 0) await this.#snapshot?.save(this.#release, await this.#published(this.#release, stop));
      wait = Math.ceil(Math.min(wait, this.#snapshotDelay()));
      const token = cluster.tokens.current;
      const longPoll = wait > 0 ? cluster.untilNewerToken(token, stop) : undefined;
      const signal = longPoll?.signal ?? stop;
      this.#longPoll = longPoll?.controller;
      try {
        const timeout = Math.min(POLL_MARGIN * (1 + failures), 30_000);
        const report = { pending: this.#applying.size > 0, rejected: this.#status.report() };
        const values = await subscription.fetch(this.#received, report, wait, timeout, signal);
        if (!stop.aborted) await this.#update(values, stop);
        failures = backoff = 0;
        wait = POLL_WAIT;
      } catch (e) {
        wait = 0;
        if (signal.aborted) continue;
        await this.#failed(e, ++failures, stop);
        if (e instanceof UnavailableError) continue;
        const pause = cluster.untilNewerToken(token, stop); // only an operator or a new token can resolve the error
        await sleep(random(0.5, 1) * backoff, pause.signal);
        pause.stop();
        backoff = Math.min(2 * backoff + 1_000, REJECTED_PAUSE_MAX - 1_000);
      } finally {
        longPoll?.stop();
      }
    }
    this.#saveLastSnapshot();
    const leave = () => subscription.leave(exitFailure()).then(() => untrackSubscription(subscription));
    // A `using` block does not reveal whether it has failed, so the exit of the process gets time to report that.
    if (this.#loaded && (this.#disposed || this.#context.disposed)) setTimeout(leave, UNWIND_TIME).unref();
    else await leave();
  }

  async #failed(cause, failures, stop) {
    const error = cause instanceof LatchkeyError ? cause : new LatchkeyError(`malformed response: ${describe(cause)}`);
    const transient = error instanceof UnavailableError;
    const servers = this.#context.cluster.servers.length;
    if (!transient || error.kind === "data-lost" || failures > servers) this.#liveUntil = 0; // failover does not help
    // Unlike the message, the category is the same on every server. The lost keys change as they are published again.
    const category = error.kind === "data-lost" ? error.message.replace(/^\S+: /, "") : `${error.status} ${error.kind}`;
    const stale = this.#loaded && now() >= this.#liveUntil;
    if ((stale || !transient) && !this.#loggedCauses.has(category)) {
      this.#loggedCauses.add(category);
      const effect = stale ? "is stale and keeps its last values" : "cannot be loaded";
      this.#context.log("warn", `${this.prefix} ${effect}: ${error.message}`);
    }
    this.#error = error;
    if (!transient || (error.kind === "data-lost" && this.#snapshot?.hasKeys())) this.#settled.abort();
    if (!transient || failures % servers === 0) await sleep(failures > 1 || !transient ? random(500, 1000) : 100, stop);
  }

  async #update(values, stop) {
    const { namespace, key: root } = this.#name;
    if (!this.#loaded && values.get(root)?.bytes.length && values.entries().every(([key]) => key === root)) {
      const parent = `${namespace}/${root}`.replace(/\/[^/]*$/, "");
      this.#error = new LatchkeyError(`'${this.prefix}' is a key, not a prefix; open a view of '${parent}'`);
      this.#settled.abort();
      return sleep(POLL_WAIT, stop);
    }
    if (this.#loaded || values !== this.#received) {
      this.#liveUntil = now() + POLL_WAIT + 2 * POLL_MARGIN;
      this.#error = undefined;
    }
    if (this.#loggedCauses.size) this.#context.log("warn", `${this.prefix} is live${this.#loaded ? " again" : ""}`);
    this.#loggedCauses.clear();
    if (values !== this.#received) this.#install((this.#received = values));
    this.#settled.abort();
    if (this.#applying.size) await within(100, Promise.all(this.#applying), stop); // saves a request if they are fast
  }

  /** Shows all values of a release, or none if one is unusable. Returns whether it did. */
  #install(release) {
    const old = this.#release;
    const changed = release
      .differences(old)
      .filter((key) => !sameContent(old.get(key), release.get(key)))
      .map((key) => [key, release.get(key)]);
    const problems = new Map();
    for (const [key] of changed) {
      const problem = this.#status.problem(key, release.entry(key));
      if (problem) problems.set(key, problem);
    }
    if (problems.size) {
      const [[key, problem]] = problems;
      const error = new InvalidValueError(`${this.#name.namespace}/${key}: ${problem}`);
      if (this.#status.holdBack(release, changed, problems)) {
        const effect = this.#loaded ? "keeps its previous release" : "cannot be loaded";
        this.#context.log("warn", `${this.prefix} ${effect}: ${error.message}`);
      }
      if (!this.#loaded) [this.#error, this.#unusable] = [error, error.message];
      return false;
    }
    this.#replacedSecrets = changed.flatMap(([key]) => old.get(key)?.secrets ?? []);
    this.#release = release;
    this.#status.update(release, changed);
    for (const [key, value] of changed) {
      if (value && value.text === undefined) {
        const name = `${this.#name.namespace}/${key}`;
        this.#context.log("warn", `skipping ${name}: the value is not valid UTF-8; use getBytes`);
      }
    }
    if (this.#loaded && this.#listeners.size) this.#notify(this.#texts(old), this.#texts(release), changed);
    this.#loaded = true;
    return true;
  }

  #notify(before, texts, changed) {
    if (before === texts) return;
    const number = ++this.#changeNumber;
    let remaining = this.#listeners.size;
    for (const entry of [...this.#listeners]) {
      entry.calls ??= new OrderedListener(entry.listener, () => this.#listeners.has(entry) && !this.#closed);
      // A listener delays the acknowledgment until its promise settles, but never further updates.
      const applying = entry.calls
        .call(before, texts)
        .then(
          () => --remaining === 0 && this.#status.listenersSucceeded(number),
          (e) => this.#listenerFailed(number, changed, e),
        )
        .then(() => {
          this.#applying.delete(applying);
          if (!this.#applying.size) this.#report();
        });
      this.#applying.add(applying);
    }
  }

  #listenerFailed(number, changed, error) {
    // With a key, the message is omitted, because it can contain any part of a decrypted value.
    const summary = this.#cipher ? (error instanceof Error ? error.name : typeof error) : describe(error);
    const details = this.#cipher ? summary + stackFrames(error) : inspect(error);
    this.#context.log("error", `${this.prefix}: a listener failed: ${details}`);
    this.#status.listenerFailed(number, changed, "a listener failed: " + summary);
  }
}
