// An edited value. `base` is the version that the user saw, on which publishing is conditional.
import { escapeInvisible } from './invisible.js';
import { merge } from './merge.js';

/** @typedef {import('./content.js').Content} Content */
/**
 * A version of a key or a znode. Version 0 means that it does not exist. A znode's version has its czxid in `created`, and a `label`.
 * @typedef {Content & {version: number, zxid?: string, author?: string, comment?: string, timeMs?: number, created?: string, label?: string}} Version
 */
/** @typedef {Content & {base: Version}} Draft */

/** @type {Version} */
export const ABSENT = { version: 0, value: '', encoding: 'utf-8' };

/**
 * Whether a value is editable text. Valid UTF-8 that contains NUL is treated as binary, because rendering many NULs exhausts the editor's
 * memory.
 * @param {Content} content
 */
export const isText = content => content.encoding !== 'base64' && !content.value.includes('\0');
/** Whether a browser's text field can edit a value without changing or hiding a part of it. @param {Content} content */
export const isPlainLine = content => isText(content) && !/[\r\n]/.test(content.value) && escapeInvisible(content.value) === content.value;
/** @param {Version} a @param {Version} b */
export const sameVersion = (a, b) => a.version === b.version && a.created === b.created;
/** @param {Content} a @param {Content} b */
export const sameContent = (a, b) => a.value === b.value && a.encoding === b.encoding;

/** @param {Version} shown @return {Draft} */
export const draftOf = shown => ({ base: shown, value: shown.value, encoding: shown.encoding });
/** @param {Draft} draft */
export const isEdited = draft => !sameContent(draft, draft.base);
/** @param {Draft} draft @param {Content} content @return {Draft} */
export const withContent = (draft, content) => ({ base: draft.base, value: content.value, encoding: content.encoding });

/**
 * Rebases a draft on a concurrent version, keeping the draft's value.
 * @param {Draft} draft
 * @param {Version} theirs
 * @return {Draft}
 */
export const keepMine = (draft, theirs) => ({ ...draft, base: theirs });
/**
 * A three-way merge requires three text values. Two single lines can only conflict, so the user chooses one instead.
 * @param {Draft} draft
 * @param {Version} theirs
 */
export const canMerge = (draft, theirs) => [draft, draft.base, theirs].every(isText) && theirs.version > 0
  && [draft, theirs].some(side => /[\r\n]/.test(side.value));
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
