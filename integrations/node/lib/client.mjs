// The client: its options, and single reads and writes.

import { hostname } from "node:os";
import { resolve } from "node:path";
import { inspect } from "node:util";
import { checkOptions, checkVariables, milliseconds, splitName } from "./arguments.mjs";
import { loadCipher, withoutKey } from "./cipher.mjs";
import { Cluster } from "./cluster.mjs";
import { linked, now } from "./concurrency.mjs";
import { TokenSource } from "./credentials.mjs";
import { Election } from "./election.mjs";
import { decodeText } from "./encoding.mjs";
import { CancelledError, InvalidValueError } from "./errors.mjs";
import { Lock } from "./lock.mjs";
import { decodeEntry } from "./values.mjs";
import { View } from "./view.mjs";

const LOSS_LINES_MAX = 20;
const OPTIONS = `application caFile certFile cipherKey cipherKeyFile cipherPassthrough keyFile keyPassword labels
  logger owner retryTimeout scope sessionTimeout snapshotDir token tokenFile`.split(/\s+/);

/** What the locks, elections and views of one client share. */
class Context {
  closed = false;
  disposed = false;
  /** The functions that close each lease, view and pending call. */
  resources = new Set();
  #cipher;
  #cipherError;
  #losses = { until: 0, lines: 0 };

  /** @param {import("../latchkey.mjs").ClientOptions} options */
  constructor(servers, options) {
    checkVariables();
    const { sessionTimeout = 10_000, retryTimeout = 10_000, labels = {}, logger = console } = options;
    if (!(sessionTimeout > 0 && Number.isFinite(sessionTimeout))) {
      throw new TypeError(`sessionTimeout must be a positive number of milliseconds, but is ${sessionTimeout}`);
    }
    if (Object.values(labels).some((value) => typeof value !== "string")) {
      throw new TypeError(`label values must be strings, but are ${JSON.stringify(labels)}`);
    }
    if (typeof logger?.warn !== "function" || typeof logger.error !== "function") {
      throw new TypeError("logger must have the methods warn and error");
    }
    const scope = options.scope ?? process.env.LATCHKEY_SCOPE ?? "";
    if (typeof scope !== "string" || !/^([A-Za-z0-9][\w.-]{0,63})?$/.test(scope)) {
      const rule = "must have 1 to 64 ASCII letters, digits, '.', '_' or '-', and start with a letter or digit";
      throw new TypeError(`invalid scope ${inspect(scope)}: it ${rule}`);
    }
    /** Precedes lock and election names in requests. */
    this.scopePrefix = scope && scope + "/";
    this.logger = logger;
    this.cluster = new Cluster(servers, options, sessionTimeout, (message) => this.log("warn", message));
    this.sessionTimeout = Math.round(sessionTimeout);
    this.retryTimeout = milliseconds("retryTimeout", retryTimeout);
    this.owner = options.owner ?? `${process.pid}@${hostname()}`;
    /** The name of this client as a lock holder. */
    this.holder = options.owner ?? (options.application ? `${options.application}@${hostname()}:${process.pid}` : this.owner);
    this.application = options.application ?? this.owner;
    this.labels = { ...labels };
    this.#cipher = loadCipher(options.cipherKey, options.cipherKeyFile, ["cipherKey", "cipherKeyFile"]);
    const { cipherPassthrough = false, snapshotDir = process.env.LATCHKEY_SNAPSHOT_DIR } = options;
    if (typeof cipherPassthrough !== "boolean") throw new TypeError("cipherPassthrough must be true or false");
    if (this.#cipher && cipherPassthrough) {
      throw new TypeError("cipherPassthrough and an encryption key are mutually exclusive");
    }
    const names = ["LATCHKEY_CIPHER_KEY", "LATCHKEY_CIPHER_KEY_FILE"];
    try {
      const [key, file] = names.map((name) => process.env[name] || undefined);
      if (!cipherPassthrough) this.#cipher ??= loadCipher(key, file, names);
    } catch (e) {
      this.#cipherError = e; // the variable can be meant for another program, so locks must still work
    }
    /** @type {(text: string) => string} */
    this.decrypt = this.#cipher?.decrypt.bind(this.#cipher) ?? (cipherPassthrough ? String : withoutKey);
    this.snapshotDir = snapshotDir && resolve(snapshotDir);
  }

  /** Returns undefined if no key is configured. Throws if the key in the environment is unusable. */
  cipher() {
    if (this.#cipherError) throw this.#cipherError;
    return this.#cipher;
  }

  /** Logs a lost lock by name, up to a limit per minute. */
  logLoss({ name, token }, reason) {
    if (performance.now() >= this.#losses.until) this.#losses = { until: performance.now() + 60_000, lines: 0 };
    if (++this.#losses.lines > LOSS_LINES_MAX) return;
    const last = this.#losses.lines === LOSS_LINES_MAX ? "; further losses in this minute are not logged" : "";
    this.log("warn", `${name} was lost (${reason}), fencing token ${token}${last}`);
  }

  /** Logs a single string, because loggers disagree on the meaning of further arguments. */
  log(level, message) {
    const line = "latchkey: " + message;
    try {
      this.logger[level](line);
    } catch (e) {
      console.error(line, "(the logger failed)", e);
    }
  }

  requireOpen() {
    if (this.closed) throw new CancelledError("the client was closed");
  }

  /** Runs a call with a signal that the caller's signal and `close` abort. */
  async cancellable(signal, work) {
    this.requireOpen();
    const call = linked(signal);
    const result = work(call.signal);
    const cancel = () => {
      call.controller.abort(new CancelledError("the client was closed"));
      return result;
    };
    this.resources.add(cancel);
    try {
      return await result;
    } finally {
      this.resources.delete(cancel);
    }
  }

  call(request, signal) {
    const until = now() + this.retryTimeout;
    return this.cancellable(signal, async (stop) => (await this.cluster.call(request, until, stop)).response);
  }

  /** Resolves to a published value as the server sends it, or to null. */
  async entry(path, key, signal) {
    const query = new URLSearchParams({ key, consistency: "linearizable" });
    try {
      return await this.call({ method: "GET", path: `${path}/value?${query}` }, signal);
    } catch (e) {
      if (e?.kind === "not-found") return null;
      throw e;
    }
  }
}

export class Client {
  #context;

  constructor(servers, options) {
    this.#context = new Context(servers, checkOptions("new Client()", options, ...OPTIONS));
  }

  set token(token) {
    this.#context.cluster.tokens = new TokenSource(token);
  }

  lock(name, options) {
    const { shared = false, minHold } = checkOptions("lock()", options, "shared", "minHold");
    return new Lock(this.#context, name, shared, minHold);
  }

  async withLock(name, work, options) {
    const { timeout, signal, ...lock } = checkOptions("withLock()", options, "shared", "minHold", "timeout", "signal");
    return this.lock(name, lock).withLock(work, { timeout, signal });
  }

  election(name, options) {
    checkOptions("election()", options);
    return new Election(this.#context, name);
  }

  view(prefix) {
    return new View(this.#context, prefix);
  }

  async read(name, options) {
    const { signal, decrypt = true } = checkOptions("read()", options, "signal", "decrypt");
    if (decrypt) this.#context.cipher();
    const { path, key } = splitName(name, false);
    const entry = await this.#context.entry(path, key, signal);
    if (!entry) return null;
    const { bytes, text, version, fault } = decodeEntry(entry, decrypt ? this.#context.decrypt : String);
    const value = decrypt ? text : decodeText(bytes);
    if (value !== undefined) return { value, version };
    throw new InvalidValueError(`${name}: ${fault ?? "the value is not valid UTF-8; use View.getBytes"}`);
  }

  /** @param {string} text */
  decrypt(text) {
    const cipher = this.#context.cipher();
    return cipher ? cipher.decrypt(text) : withoutKey(text);
  }

  async publish(name, value, options) {
    const { ifVersion, comment = "", signal } = checkOptions("publish()", options, "ifVersion", "comment", "signal");
    const { path, key } = splitName(name, false);
    if (typeof value !== "string" && !(value instanceof Uint8Array)) {
      throw new TypeError(`the value of ${name} must be a string or a Uint8Array, but is ${typeof value}`);
    }
    const changes = [{ key, valueBase64: Buffer.from(value).toString("base64"), ifVersion }];
    const body = { author: this.#context.application, comment, changes };
    const release = await this.#context.call({ method: "POST", path: `${path}/releases`, body, once: true }, signal);
    return release.changes?.[0]?.version ?? null;
  }

  async close() {
    this.#context.closed = true;
    await Promise.allSettled([...this.#context.resources].map((close) => close()));
    this.#context.cluster.transport.closeIdle();
  }

  [Symbol.asyncDispose]() {
    this.#context.disposed = true;
    return this.close();
  }

  [Symbol.dispose]() {
    void this[Symbol.asyncDispose]();
  }
}
