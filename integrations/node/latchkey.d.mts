/** Client options. Times are in milliseconds. */
export interface ClientOptions {
  /** Access token. Default: `LATCHKEY_TOKEN`. */
  token?: string;
  /** PEM file with CA certificates. Default: `LATCHKEY_CA`, then the Node.js truststore. */
  caFile?: string;
  /** Time without a heartbeat after which the servers release this client's locks. Default: 10,000. */
  sessionTimeout?: number;
  /** How long to retry before failing with `UnavailableError`. Default: 10,000; `Infinity` retries indefinitely. */
  patience?: number;
  /** Description of this client as a lock holder. Default: `pid@host`. */
  owner?: string;
}

/** A client of one cluster. It connects on first use. Use one client per application. */
export class Client {
  /** @param servers comma-separated HTTP URLs. Default: `LATCHKEY_API`, then the servers in `LATCHKEY_SERVER`, then http://localhost:8080 */
  constructor(servers?: string | Iterable<string>, options?: ClientOptions);
  /** The access token, which can be replaced when it expires. */
  set token(token: string);
  /** Returns the lock with this name. A `/` separates segments, as in `orders/42`. */
  lock(name: string): Lock;
  /** Returns the election with this name. Names follow the rules for locks, in a separate namespace. */
  election(name: string): Election;
  /** Opens a view of a namespace, or of a prefix such as `orders/db`. Loading starts immediately; see `ready`. */
  view(prefix: string): View;
}

/** A fair distributed lock that is granted in FIFO order. Not reentrant. */
export class Lock {
  private constructor();
  readonly name: string;
  /** Waits until the lock is granted. Rejects with `UnavailableError` if no server responds within `patience`. */
  acquire(): Promise<Lease>;
  /** Waits at most the given time for the lock. Resolves to null on timeout. */
  tryAcquire(wait?: number): Promise<Lease | null>;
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
  /** Whether the lock is known to be held. Does not contact a server. Once false, it stays false. */
  valid(): boolean;
  /** How long the lease stays valid without another server response, or 0 if it is invalid. */
  remaining(): number;
  /** Throws `LeaseLostError` unless the lease is valid. */
  ensureValid(): void;
  /** Calls back once with the reason if the lock is lost. A release does not call it. */
  onLost(callback: (reason: string) => void): void;
  /** Releases the lock, retrying until a server confirms or the lease expires. Never rejects. */
  release(): Promise<void>;
}

/** The candidate that has waited longest leads. */
export class Election {
  private constructor();
  readonly name: string;
  /** Waits until elected, like `Lock.acquire`. Call it again after the term ends. */
  campaign(): Promise<Leadership>;
  /** Returns the owner description and epoch of the current leader, or null if there is none. */
  leader(): Promise<{ owner: string; epoch: bigint } | null>;
}

/** One term as leader. */
export class Leadership extends Lease {
  /** The fencing token of this term. Every later term in the same election has a greater one. */
  get epoch(): bigint;
  /** Resigns leadership, like `release`. */
  resign(): Promise<void>;
}

/** Values by their keys. */
export type Values = Readonly<Record<string, string>>;

/**
 * An in-memory copy of all keys under a prefix, kept up to date. Reads do not contact a server. Releases are applied
 * atomically; call `snapshot()` once to read related values. While disconnected, the view keeps the last known values.
 */
export class View {
  private constructor();
  readonly prefix: string;
  /** LOADING until the initial load completes, and STALE while disconnected. */
  readonly state: "LOADING" | "LIVE" | "STALE" | "CLOSED";
  /** Waits for the initial load. The default timeout is 10,000 ms. */
  ready(atMost?: number): Promise<this>;
  /** Returns a key's value, decoded as UTF-8 or as UTF-16 with a BOM. Throws `LatchkeyError` if it is not text. */
  get(key: string): string | undefined;
  get(key: string, fallback: string): string;
  /** Returns a key's raw bytes. */
  getBytes(key: string): Uint8Array | undefined;
  /** Returns a consistent copy of all text values, sorted by key. */
  snapshot(): Values;
  /** Calls back after each change with the previous and current values. */
  onChange(listener: (before: Values, now: Values) => void): void;
  /** Stops updating the view, which lets the process exit. The last values remain readable. */
  close(): void;
}

/** The server rejected a request. */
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
