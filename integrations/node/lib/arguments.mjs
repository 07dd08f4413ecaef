// Validates URLs, names, durations and options.

import { inspect } from "node:util";

export const CLIENT_PORT = "clients://"; // marks a client port whose HTTP port has not been discovered yet
const VARIABLES = "API CA CERT CIPHER_KEY CIPHER_KEY_FILE KEY SCOPE SERVER SNAPSHOT_DIR TOKEN TOKEN_FILE".split(" ");

/** Rejects a variable that is one typo away from one that the client reads. Other programs share the prefix. */
export function checkVariables() {
  const forms = (name) => {
    const text = name.toUpperCase().replace(/[^A-Z0-9]/g, "");
    return new Set([text, ...(text.length > 3 ? Array.from(text, (_, i) => text.slice(0, i) + text.slice(i + 1)) : [])]);
  };
  const valid = [...VARIABLES, "SERVERS"].map((each) => "LATCHKEY_" + each); // the last one is Spring's
  for (const name of Object.keys(process.env).filter((each) => /^LATCHKEY/i.test(each) && !valid.includes(each))) {
    for (const stem of [name.slice(8), name.slice(8).replace(/_FILE$/, "")]) {
      const known = VARIABLES.find((each) => !forms(each).isDisjointFrom(forms(stem)));
      if (known) throw new TypeError(`unknown environment variable ${name}; did you mean LATCHKEY_${known}?`);
    }
  }
}

/** Normalizes a URL like the CLI does: http:// is optional, and /api/v1 is removed. */
export function serverUrl(text) {
  if (text.startsWith(CLIENT_PORT)) return text;
  const url = text.includes("://") ? text.trim() : "http://" + text.trim();
  if (!/^https?:\/\/(\[[^\]\s]+\]|[^/?#@\s:]+)(:\d{1,5})?(\/[^?#@\s]*)?$/.test(url)) {
    throw new TypeError(`'${text.replace(/.*@/, "")}' must be an HTTP API URL such as http://localhost:8080`);
  }
  return url.replace(/(\/api\/v1)?\/*$/, "");
}

export function checkSegments(text, path = text) {
  if (path.split("/").some((segment) => ["", ".", ".."].includes(segment))) {
    throw new TypeError(`'${text}' must not be empty, have an extra slash, or contain a . or .. segment`);
  }
}

/** Splits NAMESPACE/KEY like the CLI: it can start with /config/, and a prefix can end with a slash. */
export function splitName(text, isPrefix) {
  let path = text.replace(/^\/config\//, "");
  if (isPrefix) path = path.replace(/\/$/, "");
  checkSegments(text, path);
  const [namespace, ...segments] = path.split("/");
  if (!segments.length && !isPrefix) {
    throw new TypeError(`'${text}' must have the form NAMESPACE/KEY, such as orders/pool.max`);
  }
  return { namespace, path: "namespaces/" + encodeURIComponent(namespace), key: segments.join("/") };
}

export function milliseconds(name, value) {
  if (typeof value !== "number" || Number.isNaN(value)) {
    throw new TypeError(`${name} must be a number of milliseconds, but is ${value}`);
  }
  return Math.max(0, value);
}

/** Returns the options of a call. Throws for any that it would ignore, such as `shared` on an exclusive lock. */
export function checkOptions(call, options, ...allowed) {
  if (options == null) return {};
  const supported = allowed.length ? `the options { ${allowed.join(", ")} }` : "no options";
  if (typeof options !== "object" || options instanceof AbortSignal) {
    const got = typeof options === "string" ? "a string" : inspect(options); // a string can be an access token
    throw new TypeError(`${call} takes ${supported}, but got ${got}`);
  }
  for (const [name, value] of Object.entries(options)) {
    if (allowed.includes(name) || value === undefined) continue;
    const onLock = `client.lock(name, { ${name} })`;
    const place = { shared: onLock, minHold: onLock, timeout: "acquire, withLock or campaign" }[name];
    throw new TypeError(`${call} takes ${supported}, but got '${name}'${place ? `, which belongs to ${place}` : ""}`);
  }
  return options;
}
