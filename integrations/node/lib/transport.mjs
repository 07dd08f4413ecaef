// Connections, and the HTTP exchange with one server.

import dns from "node:dns";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import tls from "node:tls";
import { LatchkeyError, UnavailableError, VersionConflictError } from "./errors.mjs";

/** @import { LookupAddress } from "node:dns" */
/** @import { LookupFunction } from "node:net" */
/** @import { Binding } from "./credentials.mjs" */

const IDLE_CONNECTIONS_MAX = 8;

function parseResponse(server, status, location, text) {
  if (status >= 300 && status < 400) {
    const target = (location ?? "another URL").split("/api/v1/")[0]; // following it could leak the access token
    throw new LatchkeyError(`${server} redirects to ${target}; configure the client with that URL`, status);
  }
  let content;
  try {
    content = JSON.parse(text || "null");
  } catch {
    if (status < 400) throw new LatchkeyError(`${server} did not return JSON; check that it is a Latchkey server`);
  }
  if (status < 400) return content;
  const message = `${server}: ${content?.detail ?? `HTTP ${status}`}`;
  const kind = String(content?.type ?? "").replace(/.*:/, "");
  if (status >= 500 || status === 429) {
    const notApplied = status === 429 || (status === 503 && kind); // a proxy's 503 does not guarantee that
    throw new UnavailableError(message, status, notApplied ? kind : "outcome-unknown");
  }
  throw new (kind === "changed-since" ? VersionConflictError : LatchkeyError)(message, status, kind);
}

/**
 * Sends a request to one server, once.
 * @typedef {{method: string, path: string, body?: object, headers?: object, once?: boolean, binding?: Binding,
 *   sliding?: boolean}} Request
 *   `once` marks it as not idempotent. With `sliding`, each part of the response restarts the timeout
 */
export class Transport {
  /** @type {Map<string, {index: number, address?: LookupAddress}>} the address that works, by server */
  routes = new Map();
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

  /** @param {Request} request */
  exchange(server, request, token, signal, onProgress) {
    return this.#onAnyAddress(server, signal, (via) => this.#exchange(server, request, token, via, onProgress));
  }

  /** Returns the HTTP URL of a server, which its client port reports. */
  discover(server, signal) {
    return this.#onAnyAddress(server, signal, (via) => this.#discover(server, via));
  }

  /**
   * Tries each address of the server's host until the request can be sent. Node.js 18 tries only the first, which is
   * often ::1 for localhost. Later versions request all addresses and try them themselves.
   * @param {string} server
   * @param {AbortSignal} signal
   * @param {(via: {signal: AbortSignal, lookup: LookupFunction}) => Promise<any>} send
   */
  async #onAnyAddress(server, signal, send) {
    const failures = [];
    for (let index = this.routes.get(server)?.index ?? 0, count = 1; ; index++) {
      let address = this.routes.get(server)?.address; // a reused connection needs no lookup
      /** @type {LookupFunction} */
      const lookup = (host, options, done) =>
        dns.lookup(host, { ...options, all: true }, (error, all) => {
          if (error || options.all) return done(error, all);
          count = all.length;
          address = all[index % count];
          done(null, address.address, address.family);
        });
      try {
        const result = await send({ signal, lookup });
        this.routes.set(server, { index, address });
        return result;
      } catch (e) {
        if (!(e instanceof UnavailableError) || e.status || e.kind) throw e; // the request was sent
        failures.push(e.message);
        if (signal.aborted || failures.length >= count) {
          this.routes.set(server, { ...this.routes.get(server), index: index + 1 });
          throw new UnavailableError(failures.join("; "));
        }
      }
    }
  }

  /** @param {Request} request */
  async #exchange(server, request, token, { signal, lookup }, onProgress) {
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
    const options = { method, headers, signal, lookup, agent, secureContext: this.secureContext };
    const outgoing = (secure ? https : http).request(`${server}/api/v1/${path}`, options);
    outgoing.on("error", () => {}); // reported by once() or by the response
    let sent = false;
    outgoing.on("socket", (socket) => {
      sent = outgoing.reusedSocket;
      if (!sent) socket.once(secure ? "secureConnect" : "connect", () => (sent = true));
    });
    let response;
    let text = "";
    try {
      outgoing.end(body && JSON.stringify(body));
      [response] = await once(outgoing, "response");
      for await (const chunk of response.setEncoding("utf8")) {
        text += chunk;
        onProgress?.();
      }
    } catch (e) {
      outgoing.destroy();
      const untrusted = /CERT|SELF_SIGNED|ISSUER|LEAF/.test(e.code) && !/ALERT/.test(e.code);
      const advice = untrusted ? "; set caFile to the server's CA certificate" : "";
      const reason = signal.aborted ? signal.reason?.message : e.message || e.code;
      throw new UnavailableError(`${server}: ${reason}${advice}`, 0, sent ? "outcome-unknown" : "");
    }
    return parseResponse(server, response.statusCode, response.headers.location, text);
  }

  async #discover(server, { signal, lookup }) {
    const { hostname: host, port } = new URL(server);
    const options = { host: host.replace(/[[\]]/g, ""), port: Number(port || 2181), lookup };
    const { secureContext } = this;
    const socket = secureContext ? tls.connect({ ...options, secureContext }) : net.connect(options);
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
    if (!httpPort) throw new UnavailableError(`${server} does not report its HTTP port; set LATCHKEY_API`);
    return `${scheme}://${host}:${httpPort}`;
  }
}
