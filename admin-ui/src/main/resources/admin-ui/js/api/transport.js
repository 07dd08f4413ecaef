// Requests to the server's HTTP API, which /openapi.yaml documents.
import { t } from '../i18n.js';
import { API_ROOT } from './urls.js';

/** The server names each kind of refusal by a code, which people read in their language; the detail is the server's own. */
function problemMessage({ type = '', title = '', detail = '' }) {
  const key = `problem.${type.split(':').at(-1)}`;
  const kind = t(key);
  return [kind === key ? title : kind, detail].filter(Boolean).join(': ');
}

/** A refusal by the server: an RFC 9457 problem. */
export class Problem extends Error {
  /** @param {number} status @param {{type?: string, title?: string, detail?: string, keyFile?: string}} body */
  constructor(status, body) {
    super(problemMessage(body) || `HTTP ${status}`);
    this.status = status;
    this.body = body;
  }
}

/** Nobody has answered. Browsers say no more of it than "Failed to fetch". */
export class NetworkError extends Error {}

/**
 * @typedef {object} Options
 * @property {Record<string, string>} [headers]
 * @property {BodyInit} [body]
 * @property {AbortSignal} [signal]
 * @property {number} [silentMs] after which the server counts as not reachable
 * @property {boolean} [keepalive] whether it is sent even if the page is being closed
 */

const ATTENDED_MS = 60_000;
let touchedMs = Date.now();
/** Resolves when somebody does more than look at the page. */
export const firstInteraction = new Promise(here => {
  for (const sign of ['pointermove', 'pointerdown', 'keydown', 'wheel']) {
    globalThis.addEventListener?.(sign, () => { touchedMs = Date.now(); here(null); }, { passive: true });
  }
});

const AT_WORK_MS = 600_000;
/** Whether somebody has used the page in the last minutes. */
export const isUserActive = () => Date.now() - touchedMs < AT_WORK_MS;

/**
 * What a page asks by itself does not keep a sign-in alive that nobody uses.
 * @returns {Record<string, string>}
 */
const attendance = () => (Date.now() - touchedMs < ATTENDED_MS ? {} : { 'Latchkey-Unattended': 'true' });

/** Of other clusters, by what addresses there begin with. Known to this page alone, until it is closed. */
export const remoteTokens = new Map();

/** @param {string} path @return {Record<string, string>} */
function tokenFor(path) {
  const token = remoteTokens.get(path.split('/', 3).join('/'));
  return token ? { 'Latchkey-Cluster-Token': token } : {};
}

/** @param {string} method @param {string} path @param {Options} options */
export async function send(method, path, { headers = {}, body, signal, silentMs, keepalive } = {}) {
  signal ??= silentMs ? AbortSignal.timeout(silentMs) : undefined;
  const response = await fetch(API_ROOT + path, { method, headers: { Accept: 'application/json', ...attendance(), ...tokenFor(path), ...headers }, body, signal, keepalive })
    .catch(e => { throw e instanceof TypeError ? new NetworkError(e.message) : e; });
  const type = response.headers.get('content-type') ?? '';
  const content = type.includes('json') ? await response.json() : await response.text();
  if (!response.ok) throw new Problem(response.status, typeof content === 'string' ? { title: content } : content);
  return content;
}

const SIGN_IN_REQUIRED = 'urn:latchkey:problem:sign-in-required';

/**
 * Waits while the reader has to sign in, and goes on then.
 * @param {string} method
 * @param {string} path
 * @param {Options} options
 * @return {Promise<any>}
 */
export async function call(method, path, options = {}) {
  try {
    return await send(method, path, options);
  } catch (e) {
    if (e.body?.type !== SIGN_IN_REQUIRED) throw e;
  }
  await authPrompts.toSignIn(method);
  return send(method, path, options);
}

const KEY_REQUIRED = 'urn:latchkey:problem:admin-key-required';

/**
 * Set by those who can ask the reader. For the administrator's key: told whether the last one was wrong, and in which file of the
 * server's machine it is, if the server says so; gives the next. To sign in: told the method of the request that waits for it.
 * @type {{forKey: (wrong: boolean, file?: string) => Promise<string>, toSignIn: (method: string) => Promise<void>}}
 */
export const authPrompts = {
  forKey: () => Promise.reject(new Error('nobody can be asked')),
  toSignIn: () => Promise.reject(new Error('nobody can be asked')),
};

/** Known to this page alone, until it is closed: what a browser stores, others find. */
let adminKey = '';

/**
 * Takes something away from others. Servers may want the administrator's key for that.
 * @param {string} method
 * @param {string} path
 * @param {Options} options
 * @return {Promise<any>}
 */
export async function callAsAdmin(method, path, { headers = {}, body } = {}) {
  /** @type {Record<string, string>} */
  const authorization = adminKey ? { Authorization: `Bearer ${adminKey}` } : {};
  let keyFile;
  try {
    return await call(method, path, { headers: { ...headers, ...authorization }, body });
  } catch (e) {
    if (e.body?.type !== KEY_REQUIRED) throw e;
    keyFile = e.body.keyFile;
  }
  const wrong = adminKey !== '';
  adminKey = '';
  const given = await authPrompts.forKey(wrong, keyFile);
  adminKey = given.trim().replace(/[^ -~]/g, '?'); // no key has others, and browsers refuse to send them
  return callAsAdmin(method, path, { headers, body });
}

/** From then on the cookie says who the reader is, and no key. */
export const forgetAdminKey = () => { adminKey = ''; };

/** A server that is silent for so long counts as not reachable. */
export const TIMEOUT_MS = 10_000;

export const json = body => ({ headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });

/** HTTP headers hold ASCII only: words of people travel percent-encoded as UTF-8. */
export const authorHeaders = (author, comment) => ({
  'Latchkey-Author': encodeURIComponent(author),
  'Latchkey-Comment': encodeURIComponent(comment),
});

/** What the write is conditional on: a version, or 0 for "it does not exist yet". @return {Record<string, string>} */
export const versionHeaders = version => (version > 0 ? { 'If-Match': `"${version}"` } : { 'If-None-Match': '*' });

/** Parameters that have a value. @param {Record<string, string|number|undefined>} given */
export const query = given => {
  const all = Object.entries(given).filter(([, value]) => value !== undefined && value !== '').map(([name, value]) => [name, String(value)]);
  return all.length ? `?${new URLSearchParams(all)}` : '';
};
