/// <reference lib="esnext.disposable" />

/** Client options. Times are in milliseconds. An unknown option or a misspelled variable is a `TypeError`. */
export interface ClientOptions {
  /** Access token. Default: `LATCHKEY_TOKEN`. */
  token?: string;
  /**
   * File with the access token, which is reloaded when it changes. Default: `LATCHKEY_TOKEN_FILE`, unless the client
   * has a token or a certificate.
   */
  tokenFile?: string;
  /** PEM file with CA certificates. Default: `LATCHKEY_CA`, then the Node.js truststore. */
  caFile?: string;
  /** PEM client certificate for mutual TLS. Default: `LATCHKEY_CERT`. */
  certFile?: string;
  /** PEM private key, unless it is in `certFile`. Default: `LATCHKEY_KEY`. */
  keyFile?: string;
  /** Password of an encrypted private key. */
  keyPassword?: string;
  /** Time without a heartbeat after which the servers release this client's locks. Default: 10,000. */
  sessionTimeout?: number;
  /** How long to retry before failing with `UnavailableError`. Default: 10,000; `Infinity` retries indefinitely. */
  retryTimeout?: number;
  /** Separates locks and elections from those of other scopes; `""` for none. Default: `$LATCHKEY_SCOPE`. */
  scope?: string;
  /** Instance name, shown for locks and in the delivery status. Default: `pid@host`. */
  owner?: string;
  /** Application name, shown for locks and in the delivery status. Default: the instance name. */
  application?: string;
  /** Labels by which gray releases can select this instance, such as `{ zone: "a" }`. */
  labels?: Readonly<Record<string, string>>;
  /**
   * File with the Base64 keys that decrypt `{cipher}` values, one per line. Default: `LATCHKEY_CIPHER_KEY_FILE`.
   * Without a key, these values are unusable.
   */
  cipherKeyFile?: string;
  /** The same keys as text, separated by whitespace, instead of `cipherKeyFile`. Default: `LATCHKEY_CIPHER_KEY`. */
  cipherKey?: string;
  /** Return `{cipher}` values as published, for an application that decrypts them itself. Excludes a key. */
  cipherPassthrough?: boolean;
  /**
   * Directory for local snapshots, with which views start during an outage; `""` for none. Default:
   * `LATCHKEY_SNAPSHOT_DIR`.
   */
  snapshotDir?: string;
  /** Receives warnings and errors. Default: `console`. */
  logger?: Logger;
}

/** A logger such as `console`, pino or winston. */
export interface Logger {
  warn(message: string): unknown;
  error(message: string): unknown;
}

export interface CallOptions {
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal;
}

export interface AcquireOptions extends CallOptions {
  /**
   * Maximum wait, after which the call rejects with `LockTimeoutError`. It lasts at least until the session is open
   * (2.5 s at most), and an unresponsive server can add 3 s.
   */
  timeout?: number;
}

export interface LockOptions {
  /** Acquire a shared (read) lock, which excludes only exclusive holders. */
  shared?: boolean;
  /** Milliseconds after the grant for which the lock stays unavailable, even after a release or crash. Default: 0. */
  minHold?: number;
}

export interface ReadOptions extends CallOptions {
  /** Pass false to get the text as published, with its ciphertext and line breaks, for example to copy it. */
  decrypt?: boolean;
}

export interface PublishOptions extends CallOptions {
  /** Reject with `VersionConflictError` unless the key has this version; 0 requires that it does not exist. */
  ifVersion?: number;
  comment?: string;
}

/** A client of one cluster. It connects on first use. Use one client per process. */
export class Client {
  /**
   * Throws `TypeError` if a token or certificate file is unusable, also one from the environment.
   * @param servers comma-separated HTTP URLs. Default: `LATCHKEY_API`, then the servers in `LATCHKEY_SERVER`, then http://localhost:8080
   */
  constructor(servers?: string | Iterable<string>, options?: ClientOptions);
  /** Replaces the current access token or token file. */
  set token(token: string);
  /** Returns the lock with this name. A `/` separates segments, as in `orders/42`. */
  lock(name: string, options?: LockOptions): Lock;
  /** Short for `lock(name, options).withLock(work, options)`. */
  withLock<T>(name: string, work: (lease: Lease) => T, options?: LockOptions & AcquireOptions): Promise<Awaited<T>>;
  /** Returns the election with this name. Names follow the rules for locks, in a separate namespace. */
  election(name: string): Election;
  /** Opens a view of a namespace, or of a prefix such as `orders/db`. Loading starts immediately; see `ready`. */
  view(prefix: string): View;
  /** Returns the published text of `NAMESPACE/KEY`, or null. The read is linearizable and ignores gray releases. */
  read(key: string, options?: ReadOptions): Promise<{ value: string; version: number } | null>;
  /**
   * Decrypts a `{cipher}` value, such as one inside a YAML file. Returns other text unchanged. Throws
   * `InvalidValueError` if the value cannot be decrypted, also because the client has no key.
   */
  decrypt(text: string): string;
  /**
   * Publishes a value for `NAMESPACE/KEY`. Resolves to its new version, or to null if the key already had this value.
   * After a cancellation, or an `UnavailableError` of the kind `outcome-unknown`, the value may have been published.
   */
  publish(key: string, value: string | Uint8Array, options?: PublishOptions): Promise<number | null>;
  /** Cancels pending calls, releases all locks and closes all views. Idempotent; never rejects. */
  close(): Promise<void>;
  /** Calls `close` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
  /** Calls `close` at the end of a `using` block, without waiting for the servers. */
  [Symbol.dispose](): void;
}

/**
 * A fair distributed lock that is granted in FIFO order. Not reentrant: a wait inside the lock's own `withLock` or
 * `using` block rejects after 10 s with a `LatchkeyError` of the kind `self-deadlock`.
 */
export class Lock {
  private constructor();
  readonly name: string;
  /**
   * Waits until the lock is granted. Rejects with `UnavailableError` if no server responds within the timeout or the
   * client's `retryTimeout`. To stop waiting, use `timeout` or `signal`: `Promise.race` does not cancel the wait.
   */
  acquire(options?: AcquireOptions): Promise<Lease>;
  /** Like `acquire`, but resolves to null if another client still holds the lock after the given time. Default: 0. */
  tryAcquire(wait?: number, options?: CallOptions): Promise<Lease | null>;
  /** Acquires the lock, runs the work and releases the lock. Rejects with `LeaseLostError` if the lock was lost. */
  withLock<T>(work: (lease: Lease) => T, options?: AcquireOptions): Promise<Awaited<T>>;
}

/**
 * A held lock. Any code that has the lease can use and release it. To stay safe if this process pauses, send the
 * fencing token with each write.
 */
export class Lease {
  protected constructor();
  readonly name: string;
  /** The fencing token, which increases with each grant of the lock. */
  readonly token: bigint;
  /** Aborted with a `LeaseLostError` when the lock is lost or released. Pass it to the work that the lock protects. */
  get signal(): AbortSignal;
  /** Whether the lock is known to be held. Does not contact a server. Once false, it stays false. */
  valid(): boolean;
  /** How long the lease stays valid without another server response, or 0 if it is invalid. */
  remaining(): number;
  /** Throws `LeaseLostError` unless the lease is valid. */
  ensureValid(): void;
  /** Calls back once with the reason if the lock is lost, but not on release. Returns a function that removes the callback. */
  onLost(callback: (reason: string) => unknown): () => void;
  /** Releases the lock, retrying until a server confirms or the lease expires. Idempotent; never rejects. */
  release(): Promise<void>;
  /**
   * Calls `release` at the end of an `await using` block. Rejects with `LeaseLostError` if the lock was lost, unless the
   * application has noticed that, or has used `signal` or `onLost`.
   */
  [Symbol.asyncDispose](): Promise<void>;
  /** Does the same at the end of a `using` block, without waiting for the servers. */
  [Symbol.dispose](): void;
}

/** A leader election. Candidates become the leader in FIFO order. */
export class Election {
  private constructor();
  readonly name: string;
  /**
   * Runs the work as the leader, resigns, and resolves to its result. If the work fails or the term is lost, it
   * resigns, and campaigns again after a pause of 1 to 30 s. It also outlasts outages.
   */
  lead<T>(work: (term: Leadership) => T, options?: CallOptions): Promise<Awaited<T>>;
  /** Waits until elected, like `Lock.acquire`. The caller must resign, also if its work fails; see `lead`. */
  campaign(options?: AcquireOptions): Promise<Leadership>;
  /** Returns the instance name and epoch of the current leader, or null if there is none. */
  leader(options?: CallOptions): Promise<{ owner: string; epoch: bigint } | null>;
}

/** One term as leader. */
export class Leadership extends Lease {
  /** The fencing token of this term. Every later term in the same election has a greater one. */
  get epoch(): bigint;
  /** Resigns leadership, like `release`. */
  resign(): Promise<void>;
}

/** Values by key. */
export type Values = Readonly<Record<string, string>>;

/**
 * Returns a key's value, or the fallback if the key does not exist. If the first call for a key finds an invalid
 * value, it reports that as refused and throws `InvalidValueError`. Later values are checked on arrival.
 */
export interface Getter<T> {
  (key: string): T | undefined;
  (key: string, fallback: T): T;
  <F>(key: string, fallback: F): T | F;
}

/**
 * An in-memory copy of all keys under a prefix, kept up to date. Reads do not contact a server, and keys are relative
 * to the prefix. Releases are applied atomically. The view keeps the last known values during an outage, while it is
 * denied any of them, and if the cluster has lost its data.
 * If a value cannot be decrypted, or converted by a getter that has read its key, the view keeps the whole previous
 * release and reports the changes as refused, until all values are usable.
 */
export class View {
  private constructor();
  readonly prefix: string;
  /** LOADING at first, LIVE while a server confirms the values, otherwise STALE, or CLOSED. */
  get state(): "LOADING" | "LIVE" | "STALE" | "CLOSED";
  /** Why the view is STALE or still LOADING, such as an outage or a denial. Undefined while it is LIVE or CLOSED. */
  get failure(): LatchkeyError | undefined;
  /**
   * Waits for the initial load. The default timeout is 10,000 ms. After the timeout or a denial, it uses the local
   * snapshot if there is one. Rejects with `InvalidValueError` if the release has an unusable value. After a failure, a
   * view without listeners stops loading until it is used again.
   */
  ready(atMost?: number, options?: CallOptions): Promise<this>;
  /** Returns decrypted text, decoded as UTF-8 or as UTF-16 with a BOM. A single line has no final line break. */
  get: Getter<string>;
  /** Returns a safe integer. */
  getInt: Getter<number>;
  /** Returns a finite number. */
  getNumber: Getter<number>;
  /** Returns a value of `true` or `false`, ignoring case. */
  getBoolean: Getter<boolean>;
  /** Returns a duration such as `250ms`, `2s`, `5m`, `1h`, `7d` or `PT1M30S` in milliseconds. */
  getDuration: Getter<number>;
  /** Parses a JSON value, and decrypts its strings. Each call returns a new object. */
  getJson: Getter<unknown>;
  /** Returns a key's raw bytes, which are not decrypted. */
  getBytes(key: string): Uint8Array | undefined;
  /** Returns all text values as of one release. */
  snapshot(): Values;
  /**
   * Calls back after each change with the previous and current values. The change is acknowledged when the listener's
   * promise resolves, and calls can overlap. If it throws or rejects, the changed keys are reported as refused.
   * Returns a function that removes the listener.
   */
  onChange(listener: (before: Values, now: Values) => unknown): () => void;
  /** Reports in the delivery status that the application rejects the key's current value, until it changes. */
  refuse(key: string, reason: string): void;
  /** Rejects all values and deletions of gray releases, which rolls back their rollout. Otherwise does nothing. */
  reportUnhealthy(reason: string): void;
  /** Withdraws a rejection. */
  accept(key: string): void;
  /** Stops updating the view and deregisters the instance, which lets the process exit. The values remain readable. */
  close(): Promise<void>;
  /** Calls `close` at the end of an `await using` block. It deregisters 1 s later, so that a crash can be reported. */
  [Symbol.asyncDispose](): Promise<void>;
  /** Calls `close` at the end of a `using` block, without waiting for the servers. */
  [Symbol.dispose](): void;
}

/** Base class of all errors. */
export class LatchkeyError extends Error {
  /** The HTTP status, or 0. */
  readonly status: number;
  /** The problem type, such as `not-allowed`. */
  readonly kind: string;
}

/** No server responded in time, or the cluster has no leader. */
export class UnavailableError extends LatchkeyError {}

/** The lock is no longer held. Another client may hold it, so stop modifying the protected resource. */
export class LeaseLostError extends LatchkeyError {}

/** Another client still held the lock when the timeout elapsed. */
export class LockTimeoutError extends LatchkeyError {}

/** The client or the view was closed. */
export class CancelledError extends LatchkeyError {}

/** The key does not have the expected version. Nothing was published. */
export class VersionConflictError extends LatchkeyError {}

/** A value cannot be decrypted, or cannot be converted to the requested type. */
export class InvalidValueError extends LatchkeyError {}
