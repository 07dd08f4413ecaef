// Release, gray release, draft and delivery endpoints.
import { toBase64, toBytes } from '../logic/content.js';
import { ABSENT, isText } from '../logic/draft.js';
import { contentTypeHeader, draftPath } from './config.js';
import { authorHeaders, call, json, query, versionHeaders } from './transport.js';
import { namespacePath } from './urls.js';

/** @typedef {import('../logic/content.js').Content} Content */

/**
 * Converts a value to a change in a release request.
 * @param {string} key
 * @param {Content|null} content null to delete the key
 */
export function toChange(key, content) {
  if (!content) return { key, delete: true };
  if (isText(content)) return { key, value: content.value };
  return { key, valueBase64: content.encoding === 'base64' ? content.value : toBase64(toBytes(content)) };
}

const releasesPath = ns => `${namespacePath(ns)}/releases`;
export const releases = (ns, limit, before) => call('GET', `${releasesPath(ns)}${query({ limit, before })}`);
/** Loads the gray release events of a key, from the newest back to about `sinceMs`. The server lists them with the releases. */
export async function grayEventsOf(ns, key, sinceMs) {
  const events = [];
  let page;
  do {
    page = await releases(ns, 200, page?.next);
    events.push(...(page.grayEvents ?? []).filter(event => event.keys.includes(key)));
  } while (page.next && page.releases.at(-1)?.timeMs >= sinceMs);
  return events;
}

export const release = (ns, number) => call('GET', `${releasesPath(ns)}/${number}`);
/**
 * @param {string} ns
 * @param {{author?: string, comment?: string, changes?: object[], drafts?: {key: string, version: number}[], dryRun?: boolean, override?: boolean}} request
 * @param {AbortSignal} [signal]
 */
export const publishRelease = (ns, request, signal) => call('POST', releasesPath(ns), { ...json(request), signal });
/**
 * Fails if any of the releases would exceed a limit. Does not modify data.
 * @param {string} ns
 * @param {{key: string, after: Content|null}[][]} parts the changes of each release
 */
export const preflight = (ns, parts) =>
  call('POST', `${namespacePath(ns)}/preflight`, json({
    releases: parts.map(part => Object.fromEntries(part.map(({ key, after }) => [key, after && toBytes(after).length]))),
  }));
export const undoRelease = (ns, number, request) => call('POST', `${releasesPath(ns)}/${number}/undo`, json(request));

/**
 * @param {string} ns
 * @param {{at: string, versions: Record<string, number>, author: string, comment: string}} request `versions`: the expected current
 *   version of each key to restore
 */
export const restore = (ns, request) => call('POST', `${namespacePath(ns)}/restore`, json(request));

export const delivery = (ns, { zxid, known, waitMs }, signal) =>
  call('GET', `${namespacePath(ns)}/delivery${query({ zxid, known, waitMs })}`, { signal });

/** Lists the subscribers of a namespace. */
export const clientsOf = ns => call('GET', `${namespacePath(ns)}/clients`);

const grayPath = (ns, number) => `${namespacePath(ns)}/gray${number ? `/${number}` : ''}`;
export const grayReleases = ns => call('GET', grayPath(ns));
export const grayRelease = (ns, number) => call('GET', grayPath(ns, number));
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

export const drafts = ns => call('GET', `${namespacePath(ns)}/drafts`);
export const draft = (ns, key) => call('GET', draftPath(ns, key));
/**
 * @param {string} ns
 * @param {string} key
 * @param {Content|null} content null to propose deleting the key
 * @param {{base: number, over: number, first?: object, plan?: object, author: string, comment: string}} request `over`: version of the draft to replace,
 *   or 0; `first`: audience of the gray release, if any; `plan`: rollout plan, if any
 */
export const saveDraft = (ns, key, content, { base, over, first, plan, author, comment }) =>
  call('PUT', `${draftPath(ns, key)}${query({ base, first: first && JSON.stringify(first), plan: plan && JSON.stringify(plan), deletion: content ? undefined : 'true' })}`,
    { headers: { ...contentTypeHeader(content ?? ABSENT), ...versionHeaders(over), ...authorHeaders(author, comment) }, body: toBytes(content ?? ABSENT) });
export const discardDraft = (ns, key, version) => call('DELETE', draftPath(ns, key), { headers: versionHeaders(version) });
/** @param {{key: string, version: number}[]} seen */
export const approve = (ns, seen) => call('POST', `${namespacePath(ns)}/approvals`, json({ drafts: seen }));
