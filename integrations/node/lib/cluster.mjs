// Retries, failover and authentication of requests.

import { CLIENT_PORT, serverUrl } from "./arguments.mjs";
import { linked, now, random, REQUEST_TIMEOUT, sleep, TIMER_MAX, within } from "./concurrency.mjs";
import { Binding, loadTls, loadToken, TOKEN_CHECK_INTERVAL } from "./credentials.mjs";
import { serverStatus, UnavailableError } from "./errors.mjs";
import { Transport } from "./transport.mjs";

/** @import { Attempt, Request } from "./transport.mjs" */

/** @type {AbortSignal | undefined} */
const NEVER = undefined;
const SHARE_MIN = 750; // two round trips of 300 ms, as for a TLS 1.2 handshake

/** Sends requests to the servers of one cluster, with failover. */
export class Cluster {
  constructor(servers, options, sessionTimeout, warn) {
    const clientPorts = (process.env.LATCHKEY_SERVER || undefined)?.split("/")[0].split(",");
    const list =
      servers ||
      process.env.LATCHKEY_API ||
      clientPorts?.map((port) => CLIENT_PORT + port.trim()) ||
      "http://localhost:8080";
    if (!list[Symbol.iterator]) {
      throw new TypeError("the first argument must be the server URLs or undefined; pass options as the second");
    }
    this.servers = (typeof list === "string" ? list.split(",") : [...list]).map(serverUrl);
    /** Identifies the cluster among the clients of this process. */
    this.address = String(this.servers.toSorted());
    if (!this.servers.length) throw new TypeError("the list of servers must not be empty");
    this.transport = new Transport(loadTls(options), sessionTimeout);
    this.tokens = loadToken(options, Boolean(this.transport.tlsOptions?.cert), warn);
  }

  /**
   * Retries until a server responds. Returns the response and the time at which its request was sent.
   * @param {Request} request
   */
  async call(request, until, signal = NEVER, onFailure = (_error) => {}) {
    let last = "the timeout elapsed before a request was sent";
    for (let attempt = 1, sent; (sent = now()) < until - (attempt === 1 ? 0 : 50); attempt++) {
      const timeout = request.once ? Math.min(until - sent, REQUEST_TIMEOUT) : this.#share(until - sent);
      try {
        return { response: await this.attempt(request, timeout, signal, { until }), sent };
      } catch (e) {
        if (!(e instanceof UnavailableError) || (request.once && e.kind === "outcome-unknown")) throw e;
        // An attempt that the deadline cut short must not hide the cause of the earlier failures.
        if (attempt === 1 || now() < until - 10) {
          last = e.message;
          onFailure(e);
        }
      }
      if (attempt % this.servers.length === 0) await sleep(Math.min(sent + random(50, 500), until) - now(), signal);
    }
    signal?.throwIfAborted();
    throw new UnavailableError("no server responded in time; last error: " + last);
  }

  /**
   * Like `call`, but the first attempt continues during the retries. An overloaded server responds late, but sooner
   * than any server accepts a new connection.
   * @param {Request} request
   */
  async callHedged(request, until, signal, onFailure = (_error) => {}) {
    const [server] = this.servers;
    const sent = now();
    const share = this.#share(until - sent);
    const race = linked(signal);
    let failure = new UnavailableError(`${server}: no response within ${Math.round(share)} ms`);
    const route = { address: undefined };
    const first = this.attempt(request, until - sent, race.signal, { until, route });
    const settled = first.then(
      () => race.controller.abort(),
      (e) => (e instanceof UnavailableError ? (failure = e) : race.controller.abort()),
    );
    try {
      await within(share, settled);
      if (!race.signal.aborted) {
        onFailure(failure);
        this.#leave(server, route.address);
        try {
          return await this.call(request, until, race.signal, onFailure);
        } catch (e) {
          if (!race.signal.aborted) throw e;
        }
      }
      const response = await first;
      this.servers.push(...this.servers.splice(0, this.servers.indexOf(server)));
      return { response, sent };
    } finally {
      race.controller.abort();
    }
  }

  /** One unresponsive connection must leave time for more attempts, even behind a single load balancer URL. */
  #share(left) {
    return Math.min(Math.max(left / Math.max(3, this.servers.length), Math.min(left, SHARE_MIN)), REQUEST_TIMEOUT);
  }

  #leave(server, address) {
    this.transport.demote(address);
    this.transport.closeIdle(); // behind a load balancer, they can lead to the server that has failed
    if (server === this.servers[0]) this.servers.push(this.servers.shift());
  }

  /**
   * Sends a request to the current server. After a failure, the next request uses another server.
   * Any progress restarts the timeout, because another attempt would be no faster on a slow link.
   * @param {Request} request
   * @param {{until?: number, expectTimeout?: boolean, route?: Attempt["route"]}} options
   */
  async attempt(request, timeout, signal, options = {}) {
    const { until = Infinity, expectTimeout = false, route = {} } = options;
    signal?.throwIfAborted();
    const deadline = linked(signal);
    const expire = () => deadline.controller.abort(new Error(`no response within ${Math.round(timeout)} ms`));
    const [idle, limit] = [timeout, until - now()].map((ms) => setTimeout(expire, Math.min(Math.max(0, ms), TIMER_MAX)));
    const attempt = { signal: deadline.signal, onProgress: () => void idle.refresh(), route };
    let server = this.servers[0];
    try {
      if (server.startsWith(CLIENT_PORT)) {
        const url = await this.transport.discover(server, attempt);
        this.servers = this.servers.map((other) => (other === server ? url : other));
        server = url;
      }
      return await this.#authenticated(request, (each, token) => this.transport.exchange(server, each, token, attempt));
    } catch (e) {
      signal?.throwIfAborted();
      const fromProxy = e.status && !serverStatus(e);
      if (!(e instanceof UnavailableError || fromProxy)) throw e;
      if (expectTimeout && deadline.signal.aborted) this.transport.closeIdle();
      else this.#leave(server, route.address);
      throw e;
    } finally {
      clearTimeout(idle);
      clearTimeout(limit);
    }
  }

  /**
   * Returns a request in a form that a worker thread can send, or nothing if no server is known.
   * @param {Request} request
   */
  detach({ method, path, body, headers: extra, binding = new Binding() }) {
    const [server] = this.servers;
    if (server.startsWith(CLIENT_PORT)) return [];
    const token = binding.select(this.tokens.current);
    const headers = { "Content-Type": "application/json", ...extra, ...(token && { Authorization: "Bearer " + token.trim() }) };
    const options = { method, headers, agent: false, autoSelectFamily: true, ...this.transport.tlsOptions };
    return [{ url: `${server}/api/v1/${path}`, address: this.transport.routes.get(server), options, body: JSON.stringify(body) }];
  }

  /** Like `linked`, but also aborts once there is a newer access token than this one. Call `stop` afterwards. */
  untilNewerToken(token, signal) {
    const link = linked(signal);
    const timer = setInterval(() => {
      if (token !== this.tokens.current || this.tokens.candidates().length) link.controller.abort();
    }, TOKEN_CHECK_INTERVAL).unref();
    return { ...link, stop: () => clearInterval(timer) };
  }

  /**
   * Repeats a request whose access token is rejected if there is another token.
   * @param {Request} request
   */
  async #authenticated(request, send) {
    const { binding = new Binding() } = request;
    await this.#refreshToken(send, false);
    const token = binding.select(this.tokens.current);
    binding.token = token;
    try {
      return await send(request, token);
    } catch (e) {
      if (e.status === 401 && token === this.tokens.current) await this.#refreshToken(send, true);
      if (e.status !== 401 || token === this.tokens.current) throw e;
    }
    binding.token = this.tokens.current;
    return send(request, binding.token);
  }

  async #refreshToken(send, rejected) {
    const { tokens } = this;
    for (const token of tokens.candidates(rejected)) {
      const caller = await send({ method: "GET", path: "access/me" }, token).catch((e) => {
        // The caller's request has no unknown outcome.
        if (e instanceof UnavailableError) throw new UnavailableError(e.message, e.status);
        return { signInRequired: e.status === 401 }; // the response of a proxy
      });
      // A server without users cannot verify a token, so the current one stays in use for as long as it works.
      if (caller?.signedIn || (rejected && !caller?.signInRequired)) {
        tokens.accept(token);
        return;
      }
      tokens.postpone(token, caller?.signInRequired);
    }
  }
}
