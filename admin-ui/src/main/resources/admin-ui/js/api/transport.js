// HTTP transport for the API described in /openapi.yaml.
import { t } from '../i18n.js';
import { describeProblem } from '../logic/problem.js';
import { API_ROOT } from './urls.js';

/** An error response (RFC 9457 problem details). */
export class Problem extends Error {
  /** @param {number} status @param {{type?: string, title?: string, detail?: string, keyFile?: string}} body */
  constructor(status, body) {
    super(describeProblem(body, t) || `HTTP ${status}`);
    this.status = status;
    this.body = body;
  }
}

/** Returns a rejection handler that replaces a 404 response. For example, a namespace does not exist until its first key is published. */
export const orIfAbsent = fallback => e => { if (e.status === 404) return fallback; throw e; };

/** Whether a write failed because of a concurrent update. @param {any} e */
export const isVersionConflict = e => e.status === 412 || e.body?.type === 'urn:latchkey:problem:changed-since';

/** Whether a promotion needs an override, because an instance has rejected the values. @param {any} e */
export const isRefusedByCanary = e => e.body?.type === 'urn:latchkey:problem:canary-refused';

/** The request received no complete response. Browsers report only "Failed to fetch". */
export class NetworkError extends Error {}

/** A response that did not come from the API. */
class ProxyError extends Error {
  /** @param {string} method @param {number} status */
  constructor(method, status) {
    const key = status === 413 ? 'proxy.tooLarge' : status >= 500 && method !== 'GET' ? 'proxy.outcomeUnknown' : 'proxy.failed';
    super(t(key, { status }));
    // Callers retry a 5xx, and must not interpret the others: a proxy's 404 does not mean that a key is absent.
    this.status = status >= 500 ? status : 0;
  }
}

/**
 * @typedef {object} Options
 * @property {Record<string, string>} [headers]
 * @property {BodyInit} [body]
 * @property {AbortSignal} [signal]
 * @property {number} [silentMs] maximum wait for the start of the response
 * @property {boolean} [keepalive] send the request even if the page is closing
 */

const ATTENDED_MS = 60_000;
let touchedMs = Date.now();
/** Resolves on the user's first pointer, keyboard or wheel event. */
export const firstInteraction = new Promise(here => {
  for (const sign of ['pointermove', 'pointerdown', 'keydown', 'wheel']) {
    globalThis.addEventListener?.(sign, () => { touchedMs = Date.now(); here(null); }, { passive: true });
  }
});

const AT_WORK_MS = 600_000;
/** Whether the user has interacted with the page in the last ten minutes. */
export const isUserActive = () => Date.now() - touchedMs < AT_WORK_MS;

/**
 * Marks background polling so that it does not extend an idle sign-in.
 * @returns {Record<string, string>}
 */
const attendance = () => (Date.now() - touchedMs < ATTENDED_MS ? {} : { 'Latchkey-Unattended': 'true' });

/** Access tokens for remote clusters, by URL prefix. Held in memory only. */
export const remoteTokens = new Map();

/** @param {string} path @return {Record<string, string>} */
function tokenFor(path) {
  const token = remoteTokens.get(path.split('/', 3).join('/'));
  return token ? { 'Latchkey-Cluster-Token': token } : {};
}

/** The timeout of a read, without which one lost response would stop a poll. It exceeds the longest long poll. */
export const READ_TIMEOUT_MS = 30_000;

/** Like `fetch`, but with a timeout that excludes the transfer of the body, which can be slow. @param {number} ms 0 for none */
function fetchWithin(ms, url, { signal, ...request }) {
  const timeout = new AbortController();
  const timer = ms && setTimeout(() => timeout.abort(new NetworkError(t('request.timeout', { n: ms / 1000 }))), ms);
  // A browser without AbortSignal.any must still be able to cancel a long poll.
  const either = signal ? AbortSignal.any?.([signal, timeout.signal]) ?? signal : timeout.signal;
  return fetch(url, { ...request, signal: either }).finally(() => clearTimeout(timer));
}

const asNetworkError = e => { throw e instanceof TypeError ? new NetworkError(e.message) : e; };

/** @param {string} method @param {string} path @param {Options} options */
export async function send(method, path, { headers = {}, body, signal, silentMs = method === 'GET' ? READ_TIMEOUT_MS : 0, keepalive } = {}) {
  const request = { method, headers: { Accept: 'application/json', ...attendance(), ...tokenFor(path), ...headers }, body, signal, keepalive };
  const response = await fetchWithin(silentMs, API_ROOT + path, request).catch(asNetworkError);
  const type = response.headers.get('content-type') ?? '';
  const content = await (type.includes('json') ? response.json() : response.text()).catch(asNetworkError);
  // A proxy's sign-in page has status 200.
  if (response.ok ? type.includes('html') : !String(content?.type).startsWith('urn:latchkey:')) throw new ProxyError(method, response.status);
  if (!response.ok) throw new Problem(response.status, content);
  return content;
}

const SIGN_IN_REQUIRED = 'urn:latchkey:problem:sign-in-required';

/**
 * Sends a request. If authentication is required, waits for the user to sign in and retries.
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
  await authPrompts.toSignIn();
  return send(method, path, options);
}

/** @param {string} path @param {Options} options */
export const read = (path, options = {}) => call('GET', path, options);

/**
 * Reads a list that the server pages, and returns the last page with the elements of all pages in `field`.
 * @param {string} path @param {Record<string, string|number|undefined>} parameters @param {string} field
 * @param {{signal?: AbortSignal, enough?: (elements: any[]) => boolean, get?: typeof read}} options
 *   `enough` stops before the last page, and `get` requests one page
 */
export async function readAll(path, parameters, field, { signal, enough, get = read } = {}) {
  const all = [];
  let page;
  do {
    page = await get(path + query({ ...parameters, after: page?.next }), { signal });
    all.push(...page[field]);
  } while (page.next && !enough?.(all));
  return { ...page, [field]: all };
}

const KEY_REQUIRED = 'urn:latchkey:problem:admin-key-required';

/**
 * Credential prompts, installed by the components that show them. `forKey` receives whether the previous admin key was wrong and the key
 * file's path, if known.
 * @type {{forKey: (wrong: boolean, file?: string) => Promise<string>, toSignIn: () => Promise<void>}}
 */
export const authPrompts = {
  forKey: () => Promise.reject(new Error('no credential prompt is installed')),
  toSignIn: () => Promise.reject(new Error('no credential prompt is installed')),
};

/** Held in memory only, because browser storage can be read by other users of the machine. */
let adminKey = '';

/**
 * Sends an administrative request, and prompts for the admin key if the server requires it.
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
  adminKey = given.trim().replace(/[^ -~]/g, '?'); // keys are ASCII, and browsers reject other characters in headers
  return callAsAdmin(method, path, { headers, body });
}

/** Called after sign-in, when the session cookie replaces the admin key. */
export const forgetAdminKey = () => { adminKey = ''; };

/** Timeout after which the server is considered unreachable. */
export const TIMEOUT_MS = 10_000;

export const json = body => ({ headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });

/** Header values must be ASCII, so the author and comment are percent-encoded UTF-8. */
export const authorHeaders = (author, comment) => ({
  'Latchkey-Author': encodeURIComponent(author),
  'Latchkey-Comment': encodeURIComponent(comment),
});

/** Precondition headers for a write: the expected version, or 0 if the resource must not exist. @return {Record<string, string>} */
export const versionHeaders = version => (version > 0 ? { 'If-Match': `"${version}"` } : { 'If-None-Match': '*' });

/** Builds a query string, omitting undefined and empty parameters. @param {Record<string, string|number|undefined>} given */
export const query = given => {
  const all = Object.entries(given).filter(([, value]) => value !== undefined && value !== '').map(([name, value]) => [name, String(value)]);
  return all.length ? `?${new URLSearchParams(all)}` : '';
};
