// Release, gray release, draft and delivery endpoints.
import { toBase64, toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { draftPath } from './config.js';
import { authorHeaders, call, json, query, read, READ_TIMEOUT_MS, versionHeaders } from './transport.js';
import { namespacePath } from './urls.js';

/** @typedef {import('../logic/content.js').Content} Content */
/** @typedef {import('../logic/plan.js').Step} Step */

/**
 * Converts a value to a change in a release request.
 * @param {string} key
 * @param {Content|null} content null to delete the key
 */
function toChange(key, content) {
  if (!content) return { key, delete: true };
  // JSON would expand each control character to six bytes.
  if (isText(content) && !/[^\t\n\r -\uffff]/.test(content.value)) return { key, value: content.value };
  return { key, valueBase64: content.encoding === 'base64' ? content.value : toBase64(toBytes(content)) };
}

/** Converts steps to changes that are conditional on the displayed versions. @param {Step[]} steps */
export const toChanges = steps => steps.map(({ key, before, after }) => ({ ...toChange(key, after), ifVersion: before?.version ?? 0 }));
/** @param {Step[]} steps */
export const versionsOf = steps => Object.fromEntries(steps.map(({ key, before }) => [key, before?.version ?? 0]));

/** Leaves a margin to the server's limit on a request body. */
const REQUEST_BYTES_MAX = 3_000_000;
/** More than the JSON around a key, so that the keys of a request fit in one page of the response. */
const BYTES_OF_KEY = 300;

/** Returns as many of the first changes as fit into one request. @template {{key: string, value?: string, valueBase64?: string}} T @param {T[]} changes */
function leading(changes) {
  let bytes = 0;
  const end = changes.findIndex(({ key, value = '', valueBase64 = '' }) => (bytes += BYTES_OF_KEY + 3 * (key.length + value.length) + valueBase64.length) > REQUEST_BYTES_MAX);
  return end < 0 ? changes : changes.slice(0, Math.max(1, end));
}

const KINDS = { ADD: 'new', CHANGE: 'changed', DELETE: 'gone', UNCHANGED: 'same' };

/**
 * Returns the server's steps from the published values to these, in key order.
 * @param {string} ns @param {Map<string, Content|null>} wanted null deletes a key
 * @return {Promise<Step[]>}
 */
export async function planChanges(ns, wanted) {
  const steps = [];
  let zxid;
  for (let rest = [...wanted.keys()].sort().map(key => toChange(key, wanted.get(key) ?? null)); rest.length;) {
    const page = await call('POST', `${namespacePath(ns)}/plan`, { ...json({ changes: leading(rest), zxid }), silentMs: READ_TIMEOUT_MS });
    steps.push(...page.steps.map(({ key, kind, current = null }) => ({ key, kind: KINDS[kind], before: current, after: wanted.get(key) ?? null })));
    rest = rest.slice(page.steps.length);
    zxid = page.zxid;
  }
  return steps;
}

/**
 * Has the server divide steps into releases.
 * @param {string} ns @param {Step[]} steps @param {{author?: string, comment?: string, drafts?: boolean}} [options]
 * @return {Promise<Step[][]>}
 */
export async function partsOf(ns, steps, { author, comment, drafts } = {}) {
  const sizes = steps.map(({ key, after }) => ({ key, bytes: after ? toBytes(after).length : 0 }));
  const parts = [];
  for (let from = 0; from < steps.length;) {
    const changes = leading(sizes.slice(from));
    const { counts } = changes.length === 1 ? { counts: [1] }
      : await call('POST', `${namespacePath(ns)}/plan/parts`, { ...json({ author, comment, drafts, changes }), silentMs: READ_TIMEOUT_MS });
    // The last part of a request may have room for the steps that follow.
    if (from + changes.length < steps.length && counts.length > 1) counts.pop();
    for (const count of counts) parts.push(steps.slice(from, from += count));
  }
  return parts;
}

const releasesPath = ns => `${namespacePath(ns)}/releases`;
export const releases = (ns, limit, before) => read(`${releasesPath(ns)}${query({ limit, before })}`);
/** Loads the gray release events of a key, from the newest back to about `sinceMs`. The server lists them with the releases. */
export async function grayEventsOf(ns, key, sinceMs) {
  const events = [];
  let page;
  do {
    page = await releases(ns, 200, page?.next);
    events.push(...page.grayEvents.filter(event => event.keys.includes(key)));
  } while (page.next && page.releases.at(-1)?.timeMs >= sinceMs);
  return events;
}

export const release = (ns, number) => read(`${releasesPath(ns)}/${number}`);
/**
 * @param {string} ns
 * @param {{author?: string, comment?: string, changes?: object[], drafts?: {key: string, version: number}[], dryRun?: boolean, override?: boolean, rollout?: boolean}} request
 * @param {AbortSignal} [signal]
 */
export const publishRelease = (ns, request, signal) => call('POST', releasesPath(ns), { ...json(request), signal });
/**
 * Fails if any of the releases would exceed a limit. Does not modify data.
 * @param {string} ns
 * @param {{key: string, after: Content|null}[][]} parts the changes of each release
 * @return {Promise<import('./types.js').Result<'preflight'>>}
 */
export const preflight = (ns, parts) =>
  call('POST', `${namespacePath(ns)}/preflight`, json({
    releases: parts.map(part => Object.fromEntries(part.map(({ key, after }) => [key, after && toBytes(after).length]))),
  }));
/**
 * @param {string} ns @param {import('./types.js').Body<'compareProperties'>} values @param {AbortSignal} signal
 * @return {Promise<import('./types.js').Result<'compareProperties'>>}
 */
export const compareProperties = (ns, values, signal) => call('POST', `${namespacePath(ns)}/property-changes`, { ...json(values), signal });
/** Creates several releases if one cannot hold the rollback, and returns the last. */
export async function undoRelease(ns, number, request) {
  const result = await call('POST', `${releasesPath(ns)}/${number}/undo`, json({ ...request, split: true }));
  return result.more ? undoRelease(ns, number, request) : result;
}

/** @param {string} ns @param {{at: string, versions: Record<string, number>}} request `versions`: the expected current version of each key to restore */
export const restore = (ns, request) => call('POST', `${namespacePath(ns)}/restore`, json(request));

/** @param {string} ns @param {{zxid?: string, key?: string, known?: string, waitMs?: number}} filter @param {AbortSignal} [signal] */
export const delivery = (ns, { zxid, key, known, waitMs }, signal) =>
  read(`${namespacePath(ns)}/delivery${query({ zxid, key, known, waitMs })}`, { signal });

/** Lists the subscribers of a namespace. */
export const clientsOf = ns => read(`${namespacePath(ns)}/clients`);

const grayPath = (ns, number) => `${namespacePath(ns)}/gray${number ? `/${number}` : ''}`;
export const grayReleases = ns => read(grayPath(ns));
export const grayRelease = (ns, number) => read(grayPath(ns, number));
/** @param {string} ns @param {object} request @param {AbortSignal} [signal] */
export const startGray = (ns, request, signal) => call('POST', grayPath(ns), { ...json(request), signal });
/** @param version expected version of the gray release */
export const changeAudience = (ns, number, version, audience, author = '') => {
  const { headers, body } = json({ ...audience, version });
  return call('PUT', grayPath(ns, number), { headers: { ...headers, ...authorHeaders(author, '') }, body });
};
export const abortGray = (ns, number, author) => call('DELETE', grayPath(ns, number), { headers: authorHeaders(author, '') });
/** @param {{author: string, comment: string, versions: Record<string, number>}} request `versions`: the expected current version of each key */
export const promoteGray = (ns, number, request) => call('POST', `${grayPath(ns, number)}/promote`, json(request));

/** @param {string} ns @param {string} [request] lists only its drafts, with their values @return {Promise<import('./types.js').Result<'listDrafts'>>} */
export const drafts = (ns, request) => read(`${namespacePath(ns)}/drafts${query({ request })}`);
export const draft = (ns, key) => read(draftPath(ns, key));
export const saveDrafts = (ns, request) => call('POST', `${namespacePath(ns)}/drafts`, json(request));
/** @param {string} [requestRevision] discards the whole request, which must have this revision */
export const discardDraft = (ns, key, version, requestRevision) => call('DELETE', `${draftPath(ns, key)}${query({ requestRevision })}`, { headers: versionHeaders(version) });
/** @param {{key: string, version: number}[]} seen @return {Promise<import('./types.js').Result<'approveDrafts'>>} */
export const approve = (ns, seen) => call('POST', `${namespacePath(ns)}/approvals`, json({ drafts: seen }));
export const decline = (ns, seen, comment) => call('POST', `${namespacePath(ns)}/declines`, json({ drafts: seen, comment }));

/** @param {string} [namespace] @return {Promise<import('./types.js').Result<'listAttention'>>} */
export const attention = namespace => read(`/attention${query({ namespace })}`);
