// Error classes, and descriptions of errors for logs.

import { inspect } from "node:util";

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

export class LockTimeoutError extends LatchkeyError {}

export class CancelledError extends LatchkeyError {}

export class VersionConflictError extends LatchkeyError {}

export class InvalidValueError extends LatchkeyError {}

// Bundlers rename classes, and an error takes its name from its class.
for (const [name, type] of Object.entries({
  CancelledError,
  InvalidValueError,
  LatchkeyError,
  LeaseLostError,
  LockTimeoutError,
  UnavailableError,
  VersionConflictError,
})) {
  Object.defineProperty(type, "name", { value: name });
}

/**
 * Returns the status of a rejection, or 0 if it came from a proxy, which cannot know what exists.
 * @param {LatchkeyError} error
 */
export const serverStatus = (error) => (error.kind ? error.status : 0);

export function describe(error) {
  return error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
}

/**
 * Returns the stack trace without the message.
 * @param {unknown} error
 */
export function stackFrames(error) {
  const stack = error instanceof Error ? String(error.stack).replace(error.message, "") : "";
  return stack.match(/\n {4}at .*/g)?.join("") ?? "";
}

/**
 * @param {unknown} error
 * @param {string} scopePrefix
 * @returns {unknown}
 */
export function withScopeAdvice(error, scopePrefix) {
  if (!(error instanceof LatchkeyError) || serverStatus(error) !== 403 || scopePrefix) return error;
  const advice = "if the client's role is limited to a scope, set the scope option or LATCHKEY_SCOPE";
  return new LatchkeyError(`${error.message}; ${advice}`, error.status, error.kind);
}
