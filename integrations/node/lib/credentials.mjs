// Loads access tokens and TLS certificates, and follows token rotations.

import { X509Certificate } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import paths from "node:path";
import tls from "node:tls";
import { now } from "./concurrency.mjs";
import { decodeText } from "./encoding.mjs";

export const TOKEN_CHECK_INTERVAL = 500; // how often a client in use reads its token file
const TOKEN_RETRY_INTERVAL = 5_000; // how often it tries a token from that file that no server has accepted
const TOKEN_FILE_BYTES_MAX = 16_384;

/** Returns the identity, which a rotation preserves, or "" for other text such as the admin key. */
const tokenId = (token) => token?.trim().match(/^lk_([a-z2-7]{8})_[\w-]{49}$/)?.[1] ?? "";

/** @param {string} file */
function readToken(file) {
  if (tokenId(paths.basename(file))) throw new TypeError("the token file must be a path, but is an access token");
  let token;
  try {
    if (statSync(file).size <= TOKEN_FILE_BYTES_MAX) token = decodeText(readFileSync(file))?.trim();
  } catch (e) {
    throw new TypeError(`cannot read the access token from ${file}: ${e.message}`);
  }
  if (token && /^[!-~]{1,4096}$/.test(token)) return token;
  const found = token === "" ? ", but has no text" : "";
  throw new TypeError(`${file} must contain only the access token, on one line${found}`);
}

/** The client's access token. New content of its file replaces the token only after a server has accepted it. */
export class TokenSource {
  #file;
  #log;
  #offered; // the last usable content of the file
  #replaced; // the newer secret, if the file was reverted during an overlap
  #nextRead = 0;
  #nextTry = 0;
  #problem = "";

  constructor(token, file = "", log = (_message) => {}) {
    this.current = token;
    this.#offered = token;
    this.#file = file && paths.resolve(file);
    this.#log = log;
  }

  /** Returns the tokens to verify. `rejected` means that a server has just rejected the current one. */
  candidates(rejected = false) {
    if (this.#file && (rejected || now() >= this.#nextRead)) this.#read();
    if (!rejected && now() < this.#nextTry) return [];
    return [this.#offered, rejected && this.#replaced].filter((each) => each && each !== this.current);
  }

  accept(token) {
    if (token === this.current || (token !== this.#offered && token !== this.#replaced)) return;
    this.#replaced = tokenId(token) === tokenId(this.current) ? this.current : undefined;
    this.current = token;
  }

  postpone(token, invalid) {
    if (token !== this.#offered) return;
    this.#nextTry = now() + TOKEN_RETRY_INTERVAL;
    if (invalid) this.#warn(`the access token in ${this.#file} is unknown, revoked or expired`);
  }

  #read() {
    this.#nextRead = now() + TOKEN_CHECK_INTERVAL;
    let token;
    try {
      if (statSync(this.#file, { throwIfNoEntry: false })?.isFile() === false) return; // a pipe would block
      token = readToken(this.#file);
    } catch (e) {
      this.#warn(e.message);
      return;
    }
    if (tokenId(this.current) && !tokenId(token)) {
      this.#warn(`${this.#file} does not contain a complete access token`);
    } else if (token !== this.#offered || token === this.current) {
      [this.#offered, this.#nextTry, this.#problem] = [token, 0, ""];
    }
  }

  #warn(problem) {
    if (problem !== this.#problem) this.#log(`${problem}; the client keeps its current credentials`);
    this.#problem = problem;
  }
}

export function loadToken({ token, tokenFile }, hasCertificate, warn) {
  if (token && tokenFile) throw new TypeError("token and tokenFile are mutually exclusive");
  if (tokenFile) return new TokenSource(readToken(tokenFile), tokenFile, warn);
  const { LATCHKEY_TOKEN: variable, LATCHKEY_TOKEN_FILE: file } = process.env;
  if (token != null || !file) return new TokenSource(token ?? variable);
  if (variable || hasCertificate) {
    warn(`ignoring LATCHKEY_TOKEN_FILE: ${variable ? "LATCHKEY_TOKEN" : "a client certificate"} is set`);
    return new TokenSource(variable);
  }
  try {
    return new TokenSource(readToken(file), file, warn);
  } catch (e) {
    throw new TypeError("LATCHKEY_TOKEN_FILE: " + e.message);
  }
}

/** The access token of a lease or subscription. Both belong to one identity, so they follow only its rotations. */
export class Binding {
  /** @type {string | undefined} */
  token;

  select(current) {
    return this.token && tokenId(this.token) !== tokenId(current) ? this.token : current;
  }
}

/** Returns a TLS context with its options, from which a worker thread can create another. */
const tlsContext = (options) => ({ secureContext: tls.createSecureContext(options), tlsOptions: options });

/** @param {string} file */
function readCa(file) {
  try {
    const pem = readFileSync(file, "utf8");
    void new X509Certificate(pem); // a TLS context accepts any text, and then trusts no server
    return pem;
  } catch (e) {
    throw new TypeError(`${file} contains no readable PEM certificate: ${e.message}`);
  }
}

export function loadTls({ caFile = process.env.LATCHKEY_CA, certFile, keyFile, keyPassword }) {
  if (keyFile && !certFile) throw new TypeError("keyFile requires certFile");
  const source = certFile ? "" : "LATCHKEY_CERT: ";
  if (!certFile) [certFile, keyFile] = [process.env.LATCHKEY_CERT, process.env.LATCHKEY_KEY];
  const ca = caFile ? readCa(caFile) : undefined;
  if (!certFile) return ca ? tlsContext({ ca }) : { secureContext: undefined, tlsOptions: undefined };
  try {
    const [cert, key] = [readFileSync(certFile), readFileSync(keyFile || certFile)];
    return tlsContext({ ca, cert, key, passphrase: keyPassword });
  } catch (e) {
    throw new TypeError(`${source}cannot load the PEM client certificate ${certFile} and its private key: ${e.message}`);
  }
}
