/**
 * Latchkey client for distributed locks, leader election and dynamic configuration. Requires only Node.js 18 or later.
 *
 *     const client = new Client("http://localhost:8080");
 *     const lease = await client.lock("orders/42").acquire();
 *     try {
 *       lease.ensureValid();
 *       await store.write(order, lease.token); // the store rejects stale fencing tokens
 *     } finally {
 *       await lease.release();
 *     }
 *
 *     const orders = await client.view("orders").ready();
 *     orders.get("pool.max", "20"); // reads memory
 *
 * The API mirrors the Java client and is documented in latchkey.d.mts. Times are in milliseconds.
 */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import { hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import tls from "node:tls";

const REQUEST = 10_000; // timeout after which the next server is tried
const CLIENTS = "clients://"; // prefix of a client port whose HTTP port has not been discovered yet
const WAIT = 10_000; // long-poll timeout of views, below typical proxy timeouts

const now = () => performance.now();
const random = (from, to) => from + Math.random() * (to - from);

export class LatchkeyError extends Error {
  constructor(message, status = 0, kind = "") {
    super(message);
    this.name = new.target.name;
    this.status = status;
    this.kind = kind;
  }
}

export class UnavailableError extends LatchkeyError {}

export class LeaseLostError extends LatchkeyError {}

/** Discovers the HTTP URL of a server from its client port. */
async function apiOf(clients, timeout, ca) {
  const { hostname: host, port } = new URL(clients);
  const where = { host: host.replace(/[[\]]/g, ""), port: Number(port || 2181), ca };
  const asked = ca ? tls.connect(where) : net.connect(where);
  asked.setTimeout(timeout, () => asked.destroy(new Error("timed out")));
  let answer = "";
  try {
    asked.write("http");
    for await (const part of asked.setEncoding("utf8")) answer += part;
  } catch (e) {
    throw new UnavailableError(`${clients}: ${e.message || e.code}`);
  }
  const [, scheme, found] = answer.match(/^(https?):(\d+)$/) ?? [];
  if (!found) throw new UnavailableError(`${clients} does not report its HTTP port; set LATCHKEY_API`);
  return `${scheme}://${host}:${found}`;
}

/** Normalizes a URL like the CLI does: http:// is optional, and /api/v1 is removed. */
function address(text) {
  if (text.startsWith(CLIENTS)) return text;
  const found = text.includes("://") ? text.trim() : "http://" + text.trim();
  if (!/^https?:\/\/[^/?#@\s]+(\/[^?#@\s]*)?$/.test(found)) {
    throw new TypeError(`'${text.replace(/.*@/, "")}' must be an HTTP API URL such as http://localhost:8080`);
  }
  return found.replace(/(\/api\/v1)?\/*$/, "");
}

/** The servers of one cluster, with failover between them. */
class Servers {
  trouble = "no server has responded yet";

  /** @param {import("./latchkey.d.mts").ClientOptions} options */
  constructor(servers, options) {
    const { token, caFile, sessionTimeout = 10_000, patience = 10_000, owner } = options;
    const clients = process.env.LATCHKEY_SERVER?.split("/")[0].split(",");
    const named =
      servers || process.env.LATCHKEY_API || clients?.map((port) => CLIENTS + port.trim()) || "http://localhost:8080";
    this.addresses = (typeof named === "string" ? named.split(",") : [...named]).map(address);
    const authorities = caFile ?? process.env.LATCHKEY_CA;
    this.ca = authorities && readFileSync(authorities);
    this.token = token ?? process.env.LATCHKEY_TOKEN;
    this.sessionTimeout = sessionTimeout;
    this.patience = patience;
    this.owner = owner ?? `${process.pid}@${hostname()}`;
  }

  /**
   * Tries each server in turn until one responds. Returns the response and the time at which the request was sent.
   * @param {{body?: object, until?: number}} [options]
   */
  async call(method, path, options = {}) {
    const { body, until = now() + this.patience } = options;
    for (let asked = 0, sent; (sent = now()) < until - (asked && 100); asked++) {
      // each gets its part of the time, so that one that is frozen doesn't use up that of the others
      const rest = this.addresses.length - (asked % this.addresses.length);
      try {
        const answer = await this.try(method, path, { body, timeout: Math.min(REQUEST, (until - sent) / rest) });
        return { answer, sent };
      } catch (e) {
        if (!(e instanceof UnavailableError)) throw e;
        if (rest === 1) await pause(Math.max(0, Math.min(random(50, 500), until - now())));
      }
    }
    throw new UnavailableError("no server responded in time; last error: " + this.trouble);
  }

  /** Sends a request to the server that last responded. After a failure, the next request uses another server. */
  async try(method, path, how) {
    const server = this.addresses[0];
    try {
      return await this.ask(server, method, path, how);
    } catch (e) {
      this.trouble = e.message;
      if (e instanceof UnavailableError && server === this.addresses[0]) this.addresses.push(this.addresses.shift());
      throw e;
    }
  }

  async ask(server, method, path, { body, timeout, signal }) {
    if (server.startsWith(CLIENTS)) {
      const api = await apiOf(server, timeout, this.ca);
      this.addresses = this.addresses.map((other) => (other === server ? api : other));
      server = api;
    }
    const headers = { Accept: "application/json" };
    if (body) headers["Content-Type"] = "application/json";
    if (this.token) headers.Authorization = "Bearer " + this.token.trim();
    const { request } = server.startsWith("https:") ? https : http;
    const asked = request(`${server}/api/v1/${path}`, { method, headers, signal, ca: this.ca });
    asked.on("error", () => {}); // reported by once() or by the response
    const timer = setTimeout(() => asked.destroy(new Error(`no response within ${Math.round(timeout)} ms`)), timeout);
    let answer;
    let text = "";
    try {
      asked.end(body && JSON.stringify(body));
      [answer] = await once(asked, "response");
      for await (const part of answer.setEncoding("utf8")) text += part;
    } catch (e) {
      const untrusted = /CERT|SELF_SIGNED|ISSUER/.test(e.code);
      const advice = untrusted ? "; set caFile to the server's CA certificate" : "";
      throw new UnavailableError(`${server}: ${e.message || e.code}${advice}`);
    } finally {
      clearTimeout(timer);
    }
    return understood(server, answer.statusCode, answer.headers.location, text);
  }
}

function understood(server, status, moved, text) {
  if (moved && status >= 300 && status < 400) {
    const there = moved.split("/api/v1/")[0];
    throw new LatchkeyError(`${server} redirects to ${there}; configure the client with that URL`, status);
  }
  let found = null;
  try {
    found = JSON.parse(text || "null");
  } catch {
    if (status < 400) {
      throw new LatchkeyError(`${server} did not return JSON; check that it is a Latchkey server`);
    }
  }
  if (status < 400) return found;
  const { detail = `HTTP ${status}`, type = "" } = found ?? {};
  const Kind = status >= 500 || status === 429 ? UnavailableError : LatchkeyError;
  throw new Kind(`${server}: ${detail}`, status, type.replace(/.*:/, ""));
}

export class Client {
  #servers;

  constructor(servers, options = {}) {
    this.#servers = new Servers(servers, options);
  }

  set token(token) {
    this.#servers.token = token;
  }

  lock(name) {
    return new Lock(this.#servers, name);
  }

  election(name) {
    return new Election(this.#servers, name);
  }

  view(prefix) {
    return new View(this.#servers, prefix);
  }
}

/** Open leases. They are released when the process exits normally, so that waiters are not delayed. */
const open = new Set();
process.on("beforeExit", () => open.forEach((lease) => lease.release()));

export class Lease {
  #servers;
  #session;
  #until;
  #over; // the reason for the loss, or "" after a release
  #ended = new AbortController();
  #listeners = [];

  constructor(servers, name, session, sent) {
    this.name = name;
    this.token = 0n;
    this.#servers = servers;
    this.#session = session;
    this.#until = sent + servers.sessionTimeout;
    open.add(this);
    this.#keep();
  }

  valid() {
    return this.remaining() > 0;
  }

  remaining() {
    const left = this.#until - now();
    if (left <= 0) this.#end("no server responded in time; last error: " + this.#servers.trouble);
    return this.#over === undefined ? left : 0;
  }

  ensureValid() {
    if (!this.valid()) {
      throw new LeaseLostError(`${this.name} is no longer held: ${this.#over || "it was released"}`);
    }
  }

  onLost(callback) {
    if (this.#over) queueMicrotask(() => callback(this.#over));
    else this.#listeners.push(callback);
  }

  async release() {
    if (!this.#end("")) return;
    try {
      await this.#servers.call("DELETE", "leases/" + this.#session, { until: this.#until });
    } catch (e) {
      console.warn(`latchkey: cannot release ${this.name}; its lease will expire: ${e.message}`);
    }
  }

  /** Ends it, with the reason if it is lost. False if it had ended before. */
  #end(why) {
    if (this.#over !== undefined) return false;
    this.#over = why;
    open.delete(this);
    this.#ended.abort();
    if (why) for (const listener of this.#listeners) queueMicrotask(() => listener(why));
    return true;
  }

  /** A pause that doesn't keep the process alive, and ends with the lease. */
  #pause(ms, ref) {
    return pause(ms, undefined, { ref, signal: this.#ended.signal }).catch(() => {});
  }

  async #keep() {
    const { sessionTimeout } = this.#servers;
    for (;;) {
      await this.#pause(sessionTimeout / 3, false);
      if (this.#over !== undefined) return;
      const { token } = this; // a response that was in flight during the grant does not list the lock
      try {
        const path = `leases/${this.#session}/keep-alive`;
        const { answer, sent } = await this.#servers.call("PUT", path, { until: this.#until });
        const held = !token || answer.locks.some((lock) => BigInt(lock.token) === token);
        if (!held) this.#end("it was force-released");
        else if (this.valid()) this.#until = sent + sessionTimeout;
      } catch (e) {
        if (e instanceof UnavailableError || e.status === 410) this.#end(e.message);
        else console.error(`latchkey: cannot renew the lease of ${this.name}: ${e.message}`);
      }
    }
  }

  /** Waits until it is granted. False if the time is over, or the session. */
  async standInQueue(path, end) {
    while (this.valid()) {
      const left = Math.max(0, end - now());
      // After a timeout, the same attempt resumes its queue position on any server. Short requests therefore
      // leave a paused server quickly without losing the position.
      const waitMs = Math.floor(Math.min(left, 15_000));
      const body = { lease: this.#session, attempt: "1", owner: this.#servers.owner, waitMs };
      try {
        const answer = await this.#servers.try("POST", path, { body, timeout: Math.min(left + 5_000, REQUEST) });
        this.token = BigInt(answer.token);
        return true;
      } catch (e) {
        if (e instanceof UnavailableError) {
          if (now() > end + 5_000) throw e;
          await this.#pause(random(50, 500), true);
        } else if (e.status === 410) {
          this.#end(e.message);
        } else if (e.kind !== "held") {
          throw e;
        } else if (now() >= end) {
          return false;
        }
      }
    }
    return false;
  }
}

/** A lease, or null if it was not granted in time. */
async function take(servers, name, path, Kind, wait) {
  const end = now() + wait;
  for (;;) {
    // each has a session of its own: whatever goes wrong, nothing stays in the queue when that has ended
    const { answer, sent } = await servers.call("POST", "leases", { body: { ttlMs: servers.sessionTimeout } });
    const lease = new Kind(servers, name, answer.lease, sent);
    try {
      if (await lease.standInQueue(path + encodeURIComponent(name), end)) return lease;
      if (now() >= end) return null;
    } finally {
      if (!lease.token) await lease.release();
    }
  }
}

export class Lock {
  #servers;

  constructor(servers, name) {
    this.#servers = servers;
    this.name = name;
  }

  acquire() {
    return this.tryAcquire(Infinity);
  }

  tryAcquire(wait = 0) {
    return take(this.#servers, this.name, "locks/acquire?lock=", Lease, wait);
  }
}

export class Leadership extends Lease {
  get epoch() {
    return this.token;
  }

  resign() {
    return this.release();
  }
}

export class Election {
  #servers;

  constructor(servers, name) {
    this.#servers = servers;
    this.name = name;
  }

  campaign() {
    return take(this.#servers, this.name, "elections/campaign?election=", Leadership, Infinity);
  }

  async leader() {
    const query = new URLSearchParams({ path: "/elections/" + this.name, places: "1", consistency: "linearizable" });
    const { answer } = await this.#servers.call("GET", "locks?" + query);
    const holder = answer.locks[0]?.holders[0];
    return holder ? { owner: holder.owner, epoch: BigInt(holder.token) } : null;
  }
}

/** Text in UTF-8, or in UTF-16 with its mark; undefined if it is neither. */
function decodeUtf8(bytes) {
  const mark = bytes.subarray(0, 2).toString("hex");
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[mark] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export class View {
  #servers;
  #path;
  #folder;
  #values = new Map();
  #texts = Object.freeze({});
  #listeners = [];
  #refusal;
  #closed = new AbortController();
  #told;
  #whenTold = new Promise((told) => (this.#told = told));

  constructor(servers, prefix) {
    const [namespace, ...folder] = prefix.split("/");
    this.prefix = prefix;
    this.state = "LOADING";
    this.#servers = servers;
    this.#path = "namespaces/" + encodeURIComponent(namespace);
    this.#folder = folder.map((level) => level + "/").join("");
    this.#follow();
  }

  async ready(atMost = 10_000) {
    const over = new AbortController();
    await Promise.race([this.#whenTold, pause(atMost, undefined, { signal: over.signal }).catch(() => {})]);
    over.abort();
    if (this.state !== "LOADING") return this;
    const trouble = `${this.prefix} could not be read within ${atMost} ms; last error: ${this.#servers.trouble}`;
    throw this.#refusal ?? new UnavailableError(trouble);
  }

  get(key, fallback) {
    if (Object.hasOwn(this.#texts, key)) return this.#texts[key];
    if (this.#values.has(key)) throw new LatchkeyError(this.#noText(key));
    return fallback;
  }

  getBytes(key) {
    return this.#values.get(key);
  }

  snapshot() {
    return this.#texts;
  }

  onChange(listener) {
    this.#listeners.push(listener);
  }

  close() {
    this.state = "CLOSED";
    this.#closed.abort();
  }

  #noText(key) {
    return `${this.prefix}/${key}: the value is not valid UTF-8; read it with getBytes`;
  }

  async #follow() {
    let after = ""; // all up to this transaction is known
    while (this.state !== "CLOSED") {
      try {
        after = await this.#step(after);
        this.#become("LIVE");
      } catch (e) {
        if (this.state === "CLOSED") return;
        if (this.state === "LIVE" || e.message !== this.#refusal?.message) {
          console.warn(`latchkey: ${this.prefix}: ${e.message}`);
        }
        this.#refusal = e;
        if (!(e instanceof UnavailableError)) this.#told();
        if (this.state === "LIVE") this.#become("STALE");
        await pause(random(500, 1000));
      }
    }
  }

  #become(state) {
    if (this.state !== "CLOSED") this.state = state;
    this.#told();
  }

  async #step(after) {
    const path = `${this.#path}/changes?${new URLSearchParams({ after, waitMs: String(WAIT) })}`;
    let news;
    try {
      news = await this.#servers.try("GET", path, { timeout: WAIT + 5_000, signal: this.#closed.signal });
    } catch (e) {
      if (this.state === "CLOSED" || !(e instanceof UnavailableError)) throw e;
    }
    if (news?.complete && after) {
      this.#show(this.#apply(news.changes, new Map(this.#values)));
      return news.zxid;
    }
    if (news && (news.changes.length || news.restart || !after)) return (await this.#read()) ?? news.zxid;
    // a partitioned server also reports no changes, so confirm with a linearizable read
    await this.#get("keys", { limit: 1 });
    return news ? news.zxid : after;
  }

  /** Performs a linearizable read. Returns null if the namespace or that point in its history is gone. */
  async #get(what, query) {
    const all = new URLSearchParams({ ...query, consistency: "linearizable" });
    try {
      return (await this.#servers.call("GET", `${this.#path}/${what}?${all}`)).answer;
    } catch (e) {
      if (e.status === 404 || e.status === 410) return null;
      throw e;
    }
  }

  /** Puts keys of this view into the values, and takes out those that were deleted. */
  #apply(entries, values) {
    for (const { key, value, encoding } of entries) {
      if (!key.startsWith(this.#folder)) continue;
      const name = key.slice(this.#folder.length);
      if (value === undefined) values.delete(name);
      else values.set(name, Buffer.from(value, encoding === "utf-8" ? "utf8" : "base64"));
    }
    return values;
  }

  /** Reads all keys as they are at one moment. Returns its transaction; undefined if there is no such namespace. */
  async #read() {
    const values = new Map();
    const prefix = this.#folder;
    let page = await this.#get("values", { prefix });
    const moment = page?.zxid;
    while (page) {
      this.#apply(page.entries, values);
      if (page.next === undefined) break;
      page = await this.#get("values", { prefix, after: page.next, at: moment });
      if (!page) throw new UnavailableError(`${this.prefix} changed too often while it was being read`);
    }
    this.#show(values);
    return moment;
  }

  #show(values) {
    if (this.state === "CLOSED") return;
    const texts = [...values.keys()].sort().map((key) => [key, decodeUtf8(values.get(key))]);
    for (const [key, found] of texts) {
      if (found === undefined && !this.#values.get(key)?.equals(values.get(key))) {
        console.warn("latchkey: skipping " + this.#noText(key));
      }
    }
    const before = this.#texts;
    this.#values = values;
    this.#texts = Object.freeze(Object.fromEntries(texts.filter(([, found]) => found !== undefined)));
    if (this.state === "LOADING" || JSON.stringify(before) === JSON.stringify(this.#texts)) return;
    for (const listener of this.#listeners) {
      try {
        listener(before, this.#texts);
      } catch (e) {
        console.error(`latchkey: ${this.prefix}: a listener failed:`, e);
      }
    }
  }
}
