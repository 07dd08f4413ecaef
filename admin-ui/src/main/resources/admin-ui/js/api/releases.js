// What is changed together, first for some, after a review; and whether it has arrived.
import { toBase64, toBytes } from '../logic/content.js';
import { ABSENT, isText } from '../logic/draft.js';
import { inNamespace } from './address.js';
import { draftPath, kindOf } from './config.js';
import { call, expecting, json, query, said } from './transport.js';

/** @typedef {import('../logic/content.js').Content} Content */

/**
 * A change as the body of a request has it.
 * @param {string} key
 * @param {Content|null} content null to delete the key
 */
export function wanted(key, content) {
  if (!content) return { key, delete: true };
  if (isText(content)) return { key, value: content.value };
  return { key, valueBase64: content.encoding === 'base64' ? content.value : toBase64(toBytes(content)) };
}

const releasesOf = ns => `${inNamespace(ns)}/releases`;
export const releases = (ns, limit, before) => call('GET', `${releasesOf(ns)}${query({ limit, before })}`);
export const release = (ns, number) => call('GET', `${releasesOf(ns)}/${number}`);
/**
 * @param {string} ns
 * @param {{author?: string, comment?: string, changes?: object[], drafts?: {key: string, version: number}[], dryRun?: boolean, override?: boolean}} wish
 * @param {AbortSignal} [signal]
 */
export const publishAll = (ns, wish, signal) => call('POST', releasesOf(ns), { ...json(wish), signal });
/**
 * Fails if one of the releases would exceed a limit. Changes nothing.
 * @param {string} ns
 * @param {{key: string, after: Content|null}[][]} parts the changes of each release
 */
export const preflight = (ns, parts) =>
  call('POST', `${inNamespace(ns)}/preflight`, json({
    releases: parts.map(part => Object.fromEntries(part.map(({ key, after }) => [key, after && toBytes(after).length]))),
  }));
export const undoRelease = (ns, number, wish) => call('POST', `${releasesOf(ns)}/${number}/undo`, json(wish));

/** @param {string} ns @param {{at: string, versions: Record<string, number>, author: string, comment: string}} wish `versions`: of the keys that go back, as the reader has seen them live */
export const restore = (ns, wish) => call('POST', `${inNamespace(ns)}/restore`, json(wish));

export const delivery = (ns, { zxid, known, waitMs }, signal) =>
  call('GET', `${inNamespace(ns)}/delivery${query({ zxid, known, waitMs })}`, { signal });

/** All who follow something in a namespace. */
export const clientsOf = ns => call('GET', `${inNamespace(ns)}/clients`);

const grayOf = (ns, number) => `${inNamespace(ns)}/gray${number ? `/${number}` : ''}`;
export const grayReleases = ns => call('GET', grayOf(ns));
export const grayRelease = (ns, number) => call('GET', grayOf(ns, number));
/** @param {string} ns @param {object} wish @param {AbortSignal} [signal] */
export const startGray = (ns, wish, signal) => call('POST', grayOf(ns), { ...json(wish), signal });
/** @param version of the gray release that the reader has seen */
export const changeAudience = (ns, number, version, audience) => call('PUT', grayOf(ns, number), json({ ...audience, version }));
export const abortGray = (ns, number) => call('DELETE', grayOf(ns, number));
/** @param {{author: string, comment: string, versions: Record<string, number>}} wish `versions`: of the keys, as the reader has seen them live */
export const promoteGray = (ns, number, wish) => call('POST', `${grayOf(ns, number)}/promote`, json(wish));

export const drafts = ns => call('GET', `${inNamespace(ns)}/drafts`);
export const draft = (ns, key) => call('GET', draftPath(ns, key));
/**
 * @param {string} ns
 * @param {string} key
 * @param {Content|null} content null to propose that the key is deleted
 * @param {{base: number, over: number, first?: object, author: string, comment: string}} wish `over`: the version of the draft that it
 *   replaces, 0 for none; `first`: to whom it goes before all others
 */
export const saveDraft = (ns, key, content, { base, over, first, author, comment }) =>
  call('PUT', `${draftPath(ns, key)}${query({ base, first: first && JSON.stringify(first), deletion: content ? undefined : 'true' })}`,
    { headers: { ...kindOf(content ?? ABSENT), ...expecting(over), ...said(author, comment) }, body: toBytes(content ?? ABSENT) });
export const discardDraft = (ns, key, version) => call('DELETE', draftPath(ns, key), { headers: expecting(version) });
/** @param {{key: string, version: number}[]} seen */
export const approve = (ns, seen) => call('POST', `${inNamespace(ns)}/approvals`, json({ drafts: seen }));
