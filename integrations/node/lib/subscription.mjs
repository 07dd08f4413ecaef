// The long-poll protocol of a view.

import { randomUUID } from "node:crypto";
import { CLEANUP_TIMEOUT, now, RESPONSE_GRACE } from "./concurrency.mjs";
import { Binding } from "./credentials.mjs";
import { Release } from "./release.mjs";
import { decodeEntry, isGray } from "./values.mjs";

const HELD_MAX = 1_000; // keys per request

/** Fetches the values under a prefix for one run of a view's update loop, and reports their delivery status. */
export class Subscription {
  #context;
  #name;
  #id = randomUUID();
  #binding = new Binding();
  #sequence = 0;
  #cursor = "";
  /** @type {string[]} */
  #omitted = []; // keys that a reload lacked, until a server confirms their deletion
  #leaveTimeout = 0; // 0 until a server may have registered this subscription
  #lastRejections;

  /** @param {(failure: string) => object[]} lastRejections returns the rejections to report when the view stops */
  constructor(context, name, lastRejections) {
    this.#lastRejections = lastRejections;
    this.#context = context;
    this.#name = name;
  }

  /** Waits for a change. Resolves to the values, which are the same object if nothing changed. */
  async fetch(values, report, wait, timeout, signal) {
    const token = this.#context.cluster.tokens.current;
    if (this.#binding.select(token) !== token) {
      await this.leave(""); // otherwise a rollout would count the previous identity as a crashed instance
      [this.#id, this.#binding] = [randomUUID(), new Binding()];
    }
    try {
      return await this.#poll(values, report, wait, timeout, signal);
    } catch (e) {
      if (signal.aborted) this.#leaveTimeout ||= CLEANUP_TIMEOUT / 4; // the request may have reached the server
      throw e;
    }
  }

  /**
   * Sends the last report. Unless it reports a clean exit, the delivery status lists this instance as offline.
   * @param {string} failure describes a crash, or is empty for a clean exit
   */
  async leave(failure) {
    const request = this.#lastRequest(failure);
    if (request) await Promise.allSettled([this.#context.cluster.call(request, now() + this.#leaveTimeout)]);
  }

  /**
   * Returns the request of leave() in a form that a worker thread can send, or nothing if there is no need.
   * @param {string} failure
   */
  leaveRequests(failure) {
    const request = this.#lastRequest(failure);
    return request ? this.#context.cluster.detach(request) : [];
  }

  /** @param {string} failure */
  #lastRequest(failure) {
    const rejected = this.#lastRejections(failure);
    if (!this.#leaveTimeout || (failure && !rejected.length)) return undefined;
    return this.#request({ cursor: this.#cursor, pending: true, rejected, closed: !failure });
  }

  #request(fields) {
    const { application, owner: instance, labels } = this.#context;
    const identity = { id: this.#id, sequence: ++this.#sequence, prefix: this.#name.key, application, instance, labels };
    const body = { ...identity, ...fields };
    return { method: "POST", path: this.#name.path + "/subscriptions", body, binding: this.#binding };
  }

  /** A reload also omits hidden and lost keys. It is repeated with their names, which the server then rejects. */
  async #poll(values, report, wait, timeout, signal) {
    for (const deleted = new Set(); ; ) {
      let [cursor, waitMs] = this.#omitted.length ? ["", 0] : [this.#cursor, wait];
      let fresh = values;
      let reloaded = false;
      for (let more = true; more; waitMs = 0) {
        const request = this.#request({ cursor, waitMs, held: this.#omitted, ...report });
        const page = await this.#context.cluster.attempt(request, waitMs + timeout, signal);
        this.#leaveTimeout = RESPONSE_GRACE;
        if (page.namespaceExists === false) {
          this.#context.log("warn", `namespace ${this.#name.namespace} does not exist, so its getters return their fallbacks`);
        }
        fresh = this.#apply(page.reset ? new Release() : fresh, page.changes);
        reloaded ||= page.reset;
        ({ cursor, more } = page);
      }
      for (const key of this.#omitted) deleted.add(key);
      const held = reloaded ? Array.from(values.entries(), ([key]) => key) : [];
      this.#omitted = held.filter((key) => !fresh.entry(key) && !deleted.has(key)).slice(0, HELD_MAX);
      if (!this.#omitted.length) {
        this.#cursor = cursor;
        return fresh;
      }
    }
  }

  #apply(values, changes) {
    const updates = [];
    const { decrypt } = this.#context;
    const prefix = this.#name.key;
    for (const change of changes) {
      const { key, value, version } = change;
      if (value == null && isGray(change)) updates.push([key, { version }]); // the application can reject a gray deletion
      else if (value == null) updates.push([key, undefined]);
      else if (!prefix || `${key}/`.startsWith(`${prefix}/`)) updates.push([key, decodeEntry(change, decrypt)]);
    }
    return values.updated(updates);
  }
}
