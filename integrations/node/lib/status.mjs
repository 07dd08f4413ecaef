// The delivery status that a view reports.

import { Release } from "./release.mjs";
import { isGray, sameContent } from "./values.mjs";

/** @import { Value } from "./values.mjs" */

export const REJECTIONS_MAX = 100;
const UNREAD_MAX = 20; // warnings per report
const READS_MAX = 10_000; // beyond this many keys, a view remembers only the reads of keys that exist
const REMARK = 1 << 30; // inverting this bit of its version turns a rejection into a remark
const REASON_LENGTH_MAX = 200;

const shorten = (reason) => [...reason].slice(0, REASON_LENGTH_MAX).join("") || "rejected";

/** How the application has read a key, which is how a new instance would read its next value. */
class KeyUse {
  parsers = new Map(); // by the description of the type
  requiredAsText = false; // whether get() read it without a fallback
  required = false; // whether a typed getter did
  optional = false; // whether it was read while it did not exist
  /** @type {Value | undefined} */
  failed; // the last value for which a getter threw
  probed = false; // whether another getter then converted that value, so that any one type suffices

  /**
   * Returns why a new value or a gray deletion is unusable, or "".
   * @param {Partial<Value>} value
   */
  problem({ bytes, text }) {
    if (!bytes) {
      const missed = this.required && !this.optional;
      return missed ? "the key must exist, because the application reads it without a fallback" : "";
    }
    const failed = [];
    for (const [expected, parse] of this.parsers) {
      try {
        if (text === undefined) failed.push(expected);
        else parse(text);
      } catch {
        failed.push(expected);
      }
    }
    return !failed.length || (this.probed && failed.length < this.parsers.size) ? "" : `the value must be ${failed[0]}`;
  }
}

/** What a view reports about its values: rejections, and warnings about how the application reads them. */
export class DeliveryStatus {
  #root;
  #folder;
  #onChange;
  #release = new Release(); // the one in use
  #held = []; // the rejections of the changes that are held back
  #rejected = new Map(); // the reason by full key
  #failures = new Map(); // the change number and reason of a listener failure, by full key
  #unhealthy = new Map(); // the gray version and reason of a health report, by full key
  #uses = new Map(); // by full key
  #unread = new Set(); // the other keys that exist, in the order of their last change
  /** @type {string[]} */
  #newestUnread = []; // the end of that set, which cannot be iterated backward
  #readsAll = false;
  #remarks = new Map(); // the reported warnings by full key

  /** @param {() => void} onChange called when there is something new to report */
  constructor(root, folder, onChange) {
    this.#root = root;
    this.#folder = folder;
    this.#onChange = onChange;
  }

  recordRead(key, value, loaded) {
    this.#unread.delete(key);
    if (this.#remarks.delete(key) || (this.#unread.size && !this.#uses.size)) this.#onChange();
    const use = this.#uses.get(key) ?? new KeyUse();
    // Reading a gray deletion does not show that a new instance can do without a typed value.
    use.optional ||= !value && loaded && !(this.#release.gray.has(key) && use.required);
    if (value || this.#uses.size < READS_MAX) this.#uses.set(key, use);
    return use;
  }

  recordSnapshot() {
    if (!this.#readsAll && this.#remarks.size) this.#onChange();
    this.#readsAll = true;
  }

  /** Does nothing if the key no longer has this value. */
  reject(key, value, fullReason) {
    const reason = shorten(fullReason);
    if (!sameContent(value, this.#release.get(key)) || this.#rejected.get(key) === reason) return;
    this.#rejected.set(key, reason);
    this.#onChange();
  }

  accept(key) {
    const withdrawn = [this.#rejected, this.#failures, this.#unhealthy].map((map) => map.delete(key));
    if (withdrawn.includes(true)) this.#onChange();
  }

  /** @param {string} cause */
  reportUnhealthy(cause) {
    const reason = shorten(`unhealthy: ${cause}`);
    for (const [key, entry] of this.#release.gray) {
      if (this.#unhealthy.get(key)?.reason === reason) continue;
      this.#unhealthy.set(key, { version: entry.version, reason });
      this.#onChange();
    }
  }

  listenerFailed(number, changed, fullReason) {
    const reason = shorten(fullReason);
    for (const [key, value] of changed) {
      if (sameContent(value, this.#release.get(key))) this.#failures.set(key, { number, reason });
    }
    this.#onChange();
  }

  /** Listeners receive all values, so a change that they all accept also resolves the failures of earlier changes. */
  listenersSucceeded(number) {
    for (const [key, failure] of this.#failures) {
      if (failure.number < number && this.#failures.delete(key)) this.#onChange();
    }
  }

  /** Returns the keys whose values in use the application has refused. */
  refused() {
    return [...this.#rejected.keys(), ...this.#failures.keys()];
  }

  isHoldingBack() {
    return this.#held.length > 0;
  }

  /** Checks a change against earlier reads. Returns why it is unusable, or "". */
  problem(key, value) {
    const problem = (value && (value.fault ?? this.#uses.get(key)?.problem(value))) ?? "";
    const looksDeleted = value?.bytes && value.text === undefined && this.#release.get(key)?.text !== undefined;
    return problem || (this.#readsAll && looksDeleted ? "the value must be text" : "");
  }

  /**
   * Reports all changes as refused. Returns whether the report is new.
   * @param {Map<string, string>} problems
   */
  holdBack(received, changed, problems) {
    const because = shorten(`held back because '${problems.keys().next().value}' is unusable`);
    const others = changed.filter(([key]) => !problems.has(key)).map(([key]) => [key, because]);
    const before = JSON.stringify(this.#held);
    // A long report keeps its end.
    this.#held = [...others, ...problems].map(([key, reason]) => ({ key, version: received.version(key), reason }));
    return before !== JSON.stringify(this.#held);
  }

  /** Takes the view's new values, and withdraws the reports about those that they replace. */
  update(release, changed) {
    this.#release = release;
    this.#held = [];
    for (const [key, { version }] of this.#unhealthy) {
      if (release.version(key) !== version) this.#unhealthy.delete(key);
    }
    for (const [key] of changed) {
      this.#rejected.delete(key);
      this.#failures.delete(key);
      this.#trackUnread(key, release.entry(key));
    }
  }

  rejections() {
    const reasons = new Map(this.#rejected);
    for (const [key, { reason }] of [...this.#failures, ...this.#unhealthy]) reasons.set(key, reason);
    for (const { key } of this.#held) reasons.delete(key);
    return [...reasons]
      .map(([key, reason]) => ({ key, version: this.#release.version(key), reason }))
      .concat(this.#held)
      .sort((a, b) => Number(isGray(a)) - Number(isGray(b))); // rollouts depend on the gray ones
  }

  /** Returns the warnings and rejections for the next request. */
  report() {
    const rejections = this.rejections();
    this.#remarks = this.#currentRemarks();
    for (const { key } of rejections) this.#remarks.delete(key);
    const remarks = [...this.#remarks].map(([key, reason]) => ({
      key,
      version: this.#release.version(key) ^ REMARK,
      reason,
    }));
    return [...remarks, ...rejections].slice(-REJECTIONS_MAX);
  }

  /** Returns warnings, which do not reject a value. */
  #currentRemarks() {
    const remarks = new Map();
    for (const key of this.#uses.size && !this.#readsAll ? this.#latestUnread() : []) {
      remarks.set(key, `unread: nothing has read '${key.slice(this.#folder.length)}' by name; check the spelling`);
    }
    for (const [key, { bytes }] of this.#release.gray) {
      const use = bytes ? undefined : this.#uses.get(key);
      // The caller may or may not handle undefined.
      if (use?.requiredAsText && !use.required && !use.optional) {
        remarks.set(key, "unconfirmed: it was read without a fallback, and not again since its deletion");
      }
    }
    return remarks;
  }

  #latestUnread() {
    const known = this.#newestUnread.filter((key) => this.#unread.has(key));
    this.#newestUnread = known.length < UNREAD_MAX ? [...this.#unread].slice(-UNREAD_MAX) : known;
    return this.#newestUnread;
  }

  #trackUnread(key, value) {
    this.#unread.delete(key);
    if (!value) {
      if (this.#uses.size > READS_MAX) this.#uses.delete(key);
    } else if (!this.#uses.has(key) && value.bytes && key !== this.#root) {
      this.#unread.add(key);
      this.#newestUnread = [...this.#newestUnread.filter((other) => other !== key), key].slice(-UNREAD_MAX);
    }
  }
}
