// What a reader makes of a value. `base` is the version that was shown to him: his change names it, whatever comes meanwhile.
import { merge } from './merge.js';

/** @typedef {import('./content.js').Content} Content */
/**
 * A version of a key; 0 if there is none.
 * @typedef {Content & {version: number, zxid?: string, author?: string, comment?: string, timeMs?: number}} Version
 */
/** @typedef {Content & {base: Version}} Draft */

/** A key that is not there. @type {Version} */
export const ABSENT = { version: 0, value: '', encoding: 'utf-8' };

/**
 * Whether people can read and edit it. Bytes that happen to be UTF-8 are no text if there is a NUL: an editor that shows
 * many of these takes all memory.
 * @param {Content} content
 */
export const isText = content => content.encoding !== 'base64' && !content.value.includes('\0');
/** @param {Content} a @param {Content} b */
export const sameContent = (a, b) => a.value === b.value && a.encoding === b.encoding;

/** @param {Version} shown @return {Draft} */
export const draftOf = shown => ({ base: shown, value: shown.value, encoding: shown.encoding });
/** @param {Draft} draft */
export const isEdited = draft => !sameContent(draft, draft.base);
/** @param {Draft} draft @param {Content} content @return {Draft} */
export const withContent = (draft, content) => ({ base: draft.base, value: content.value, encoding: content.encoding });

/**
 * Somebody else's version, on which the reader wants to build: with his own value ...
 * @param {Draft} draft
 * @param {Version} theirs
 * @return {Draft}
 */
export const keepMine = (draft, theirs) => ({ ...draft, base: theirs });
/**
 * ... or with the changes of both, where all three are texts.
 * @param {Draft} draft
 * @param {Version} theirs
 */
export const canMerge = (draft, theirs) => [draft, draft.base, theirs].every(isText) && theirs.version > 0;
/**
 * @param {Draft} draft
 * @param {Version} theirs
 * @param {{theirs: string, mine: string}} names
 * @return {{draft: Draft, conflicts: number}}
 */
export function mergeBoth(draft, theirs, names) {
  const { text, conflicts } = merge(draft.base.value, theirs.value, draft.value, names);
  return { draft: { base: theirs, value: text, encoding: 'utf-8' }, conflicts };
}
