// Values in a few words, for lists.
import { isText } from './draft.js';
import { escapeInvisible } from './invisible.js';

const LETTERS = 60;
/** A list fetches no larger ones, in bytes. */
export const PREVIEW_BYTES_MAX = 16_384;

/**
 * The beginning of a value in one line, or a word of the dictionaries for what nobody can read.
 * @param {import('./content.js').Content} content
 * @return {{text?: string, word?: 'bytes'|'encrypted'|'empty'}}
 */
export function preview(content) {
  if (!isText(content)) return { word: 'bytes' };
  const line = content.value.replace(/\s+/g, ' ').trim();
  if (!line) return { word: 'empty' };
  if (line.startsWith('{cipher}')) return { word: 'encrypted' };
  const letters = [...line.slice(0, 2 * LETTERS + 2)]; // a letter has one unit or two
  return { text: escapeInvisible(letters.slice(0, LETTERS).join('')) + (letters.length > LETTERS ? '…' : '') };
}

/** More than this is not told in a sentence. */
const SHORT = 24;

/** @param {Side} side */
function inWords(side) {
  if (side.value === '') return '""';
  const { text } = side.value === null ? {} : preview(/** @type {import('./content.js').Content} */ (side));
  return text === undefined || text.length > SHORT || /[\r\n]/.test(side.value?.trim() ?? '') ? null : text;
}

/**
 * What became of a short value, as in `20 → 2`; nothing if one of the two is long or no text, or is not kept any more.
 * @typedef {{value: string|null, encoding?: string, kept?: boolean}} Side `value` is null if there was none
 * @param {Side} before @param {Side} after
 */
export function describeChange(before, after) {
  const [old, now] = [inWords(before), inWords(after)];
  if (now === null || now === old || before.kept === false) return '';
  return before.value === null ? `= ${now}` : old === null ? '' : `${old} → ${now}`;
}

/**
 * How to ask for the values of some keys of a list: for neighbours together.
 * @template {{key: string}} T
 * @param {T[]} keys as the server has them in order
 * @param {string} start the key before the first
 * @param {(one: T) => boolean} isWanted
 */
export function fetchRanges(keys, start, isWanted) {
  /** @type {{after: string, limit: number}[]} */
  const all = [];
  let after = start;
  let goesOn = false;
  for (const one of keys) {
    const wanted = isWanted(one);
    if (wanted && goesOn) all[all.length - 1].limit++;
    else if (wanted) all.push({ after, limit: 1 });
    goesOn = wanted;
    after = one.key;
  }
  return all;
}
