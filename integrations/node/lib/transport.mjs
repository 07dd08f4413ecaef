// Connections, and the HTTP exchange with one server.

import dns from "node:dns";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import tls from "node:tls";
import { now } from "./concurrency.mjs";
import { LatchkeyError, UnavailableError, VersionConflictError } from "./errors.mjs";

/** @import { LookupAddress } from "node:dns" */
/** @import { LookupFunction } from "node:net" */
/** @import { Binding } from "./credentials.mjs" */

const IDLE_CONNECTIONS_MAX = 8;
const DEMOTION_TIME = 60_000; // how long a failed address is tried last
const PROBLEM_TYPE = "urn:latchkey:problem:";
const PORT_ADVICE =
  "check that the URL has the scheme and port of the HTTP API (usually 8080), not the client port (2181)";
const UPGRADE_ADVICE = "; the server is older than this client, so upgrade the server";

/**
 * Omits the page, which can repeat the request's credentials.
 * @param {string} server
 * @param {number} status
 */
function proxyError(server, status) {
  const message = `${server}: HTTP ${status} from a proxy or another service, not from Latchkey; `;
  if (status >= 500) {
    return new UnavailableError(message + "check the proxy's backends and timeouts", status, "outcome-unknown");
  }
  if (status === 408 || status === 429) return new UnavailableError(message + "check the proxy's limits", status);
  const advice = { 400: PORT_ADVICE, 413: "raise the proxy's request body limit (nginx: client_max_body_size)" }[status];
  return new LatchkeyError(message + (advice ?? "check the URL, and the proxy's routes and access rules"), status);
}

/** @param {string} code the code of a connection error */
function adviceFor(code) {
  if (/ALERT/.test(code)) return "";
  if (/CERT|SELF_SIGNED|ISSUER|LEAF/.test(code)) return "; set caFile to the server's CA certificate";
  return /ECONNRESET|EPROTO|HPE_|WRONG_VERSION/.test(code) ? "; if this persists, " + PORT_ADVICE : "";
}

function parseResponse(server, status, location, text) {
  if (status >= 300 && status < 400) {
    const target = (location ?? "another URL").split("/api/v1/")[0]; // following it could leak the access token
    throw new LatchkeyError(`${server} redirects to ${target}; configure the client with that URL`, status);
  }
  let content;
  try {
    content = JSON.parse(text || "null");
  } catch {
    throw proxyError(server, status);
  }
  if (status === 204 || (status < 400 && content && typeof content === "object")) return content;
  if (!String(content?.type).startsWith(PROBLEM_TYPE)) throw proxyError(server, status);
  const unsupported = status === 405 || content.reason === "unknown-field";
  const message = `${server}: ${content.detail ?? `HTTP ${status}`}${unsupported ? UPGRADE_ADVICE : ""}`;
  const kind = content.type.slice(PROBLEM_TYPE.length);
  if (status >= 500 || status === 429) {
    throw new UnavailableError(message, status, status === 429 || status === 503 ? kind : "outcome-unknown");
  }
  throw new (kind === "changed-since" ? VersionConflictError : LatchkeyError)(message, status, kind);
}

/**
 * Sends a request to one server, once.
 * @typedef {{method: string, path: string, body?: object, headers?: object, once?: boolean, binding?: Binding}} Request
 *   `once` marks it as not idempotent
 * @typedef {{signal: AbortSignal, onProgress: () => void, route: {address?: string}}} Attempt
 *   `route` receives the IP address in use
 */
export class Transport {
  /** @type {Map<string, LookupAddress>} the address that works, by server */
  routes = new Map();
  /** @type {Map<string, number>} the time of the last failure by IP address */
  #failed = new Map();
  #agents;

  constructor({ secureContext, tlsOptions }, sessionTimeout) {
    this.secureContext = secureContext;
    this.tlsOptions = tlsOptions;
    // A heartbeat must not need a TLS handshake, for which it would queue behind the clients of a failed server.
    // Connections last little longer, because servers limit them.
    const pool = { keepAlive: true, timeout: Math.ceil(sessionTimeout / 2), maxFreeSockets: IDLE_CONNECTIONS_MAX };
    this.#agents = { http: new http.Agent(pool), https: new https.Agent({ ...pool, maxCachedSessions: 0 }) };
  }

  closeIdle() {
    for (const agent of Object.values(this.#agents)) {
      for (const socket of Object.values(agent.freeSockets).flat()) socket.destroy();
    }
  }

  /**
   * Makes new connections try this address after the other addresses of its host.
   * @param {string | undefined} address
   */
  demote(address) {
    if (address) this.#failed.set(address, now());
  }

  /** @param {LookupAddress[]} addresses */
  #failedLast(addresses) {
    for (const [address, time] of this.#failed) if (time < now() - DEMOTION_TIME) this.#failed.delete(address);
    return addresses.toSorted((a, b) => (this.#failed.get(a.address) ?? 0) - (this.#failed.get(b.address) ?? 0));
  }

  /**
   * @param {Request} request
   * @param {Attempt} attempt
   */
  exchange(server, request, token, attempt) {
    return this.#onAnyAddress(server, attempt, (lookup) => this.#exchange(server, request, token, attempt, lookup));
  }

  /**
   * Returns the HTTP URL of a server, which its client port reports.
   * @param {Attempt} attempt
   */
  discover(server, attempt) {
    return this.#onAnyAddress(server, attempt, (lookup) => this.#discover(server, attempt, lookup));
  }

  /**
   * Orders the addresses of the server's host, which `autoSelectFamily` tries in turn, and records the one that works.
   * @param {string} server
   * @param {Attempt} attempt
   * @param {(lookup: LookupFunction) => Promise<any>} send
   */
  async #onAnyAddress(server, { route }, send) {
    const result = await send((host, options, done) =>
      dns.lookup(host, { ...options, all: true }, (error, found) => {
        if (error) return done(error, found);
        const all = this.#failedLast(found);
        route.address = all[0].address;
        done(null, all);
      }),
    );
    if (route.address) this.routes.set(server, { address: route.address, family: net.isIP(route.address) });
    return result;
  }

  /**
   * Reports the address and the handshakes of a new connection.
   * @param {net.Socket} socket
   * @param {Attempt} attempt
   */
  #observe(socket, { route, onProgress }) {
    socket.once("secureConnect", onProgress).once("connect", () => {
      if (route.address !== socket.remoteAddress) this.demote(route.address); // Node.js has skipped it
      route.address = socket.remoteAddress;
      onProgress();
    });
  }

  /** @param {Request} request */
  async #exchange(server, request, token, attempt, lookup) {
    const { signal, onProgress } = attempt;
    const { method, path, body } = request;
    /** @type {Record<string, string>} */
    const headers = { Accept: "application/json", "User-Agent": "latchkey-node", ...request.headers };
    if (body) headers["Content-Type"] = "application/json";
    if (token) {
      if (!/^[!-~]+$/.test(token.trim())) {
        throw new LatchkeyError("the access token must consist of printable ASCII characters without spaces");
      }
      headers.Authorization = "Bearer " + token.trim();
    }
    const secure = server.startsWith("https:");
    // An idle connection can be broken, which would make the outcome of a write unknown.
    const agent = request.once ? false : this.#agents[secure ? "https" : "http"];
    const options = { method, headers, signal, lookup, autoSelectFamily: true, agent, secureContext: this.secureContext };
    const outgoing = (secure ? https : http).request(`${server}/api/v1/${path}`, options);
    outgoing.on("error", () => {}); // reported by once() or by the response
    let sent = false;
    outgoing.on("socket", (socket) => {
      sent = outgoing.reusedSocket;
      if (sent) {
        attempt.route.address = socket.remoteAddress;
      } else {
        socket.once(secure ? "secureConnect" : "connect", () => (sent = true));
        this.#observe(socket, attempt);
      }
    });
    let response;
    let text = "";
    try {
      outgoing.end(body && JSON.stringify(body));
      [response] = await once(outgoing, "response");
      for await (const chunk of response.setEncoding("utf8")) {
        text += chunk;
        onProgress();
      }
    } catch (e) {
      outgoing.destroy();
      const reason = signal.aborted ? signal.reason?.message : (e.message || e.code) + adviceFor(e.code);
      throw new UnavailableError(`${server}: ${reason}`, 0, sent ? "outcome-unknown" : "");
    }
    return parseResponse(server, response.statusCode, response.headers.location, text);
  }

  async #discover(server, attempt, lookup) {
    const { signal } = attempt;
    const { hostname: host, port } = new URL(server);
    const options = { host: host.replace(/[[\]]/g, ""), port: Number(port || 2181), lookup, autoSelectFamily: true };
    const { secureContext } = this;
    const socket = secureContext ? tls.connect({ ...options, secureContext }) : net.connect(options);
    this.#observe(socket, attempt);
    const abort = () => socket.destroy(new Error(signal.reason?.message));
    signal.addEventListener("abort", abort);
    let text = "";
    try {
      socket.write("http");
      for await (const chunk of socket.setEncoding("utf8")) if ((text += chunk).length > 16) break;
    } catch (e) {
      throw new UnavailableError(`${server}: ${e.message || e.code}`);
    } finally {
      signal.removeEventListener("abort", abort);
      socket.destroy();
    }
    const [, scheme, httpPort] = text.match(/^(https?):(\d+)$/) ?? [];
    if (!httpPort) throw new UnavailableError(`${server} does not report its HTTP port; set LATCHKEY_API to the HTTP URL`);
    attempt.onProgress();
    return `${scheme}://${host}:${httpPort}`;
  }
}
