// Short previews of values for lists.
import { isText } from './draft.js';
import { escapeInvisible } from './invisible.js';

const LETTERS = 60;
/** Lists do not load larger values. */
export const PREVIEW_BYTES_MAX = 16_384;

/**
 * Returns the start of a value as one line, or a message key if it has no readable text.
 * @param {import('./content.js').Content} content
 * @return {{text?: string, word?: 'bytes'|'encrypted'|'empty'}}
 */
export function preview(content) {
  if (!isText(content)) return { word: 'bytes' };
  const line = content.value.replace(/\s+/g, ' ').trim();
  if (!line) return { word: 'empty' };
  if (line.startsWith('{cipher}')) return { word: 'encrypted' };
  const letters = [...line.slice(0, 2 * LETTERS + 2)]; // a code point takes up to two UTF-16 units
  return { text: escapeInvisible(letters.slice(0, LETTERS).join('')) + (letters.length > LETTERS ? '…' : '') };
}

/** Maximum length of a value in a change summary. */
const SHORT = 24;

/** @param {Side} side */
function inWords(side) {
  if (side.value === '') return '""';
  const { text } = side.value === null ? {} : preview(/** @type {import('./content.js').Content} */ (side));
  return text === undefined || text.length > SHORT || /[\r\n]/.test(side.value?.trim() ?? '') ? null : text;
}

/**
 * Describes a change, such as `20 → 2`. Returns an empty string if either value is long, binary or no longer retained.
 * @typedef {{value: string|null, encoding?: string, kept?: boolean}} Side `value` is null if the key did not exist
 * @param {Side} before
 * @param {Side} after
 */
export function describeChange(before, after) {
  const [old, now] = [inWords(before), inWords(after)];
  if (now === null || now === old || before.kept === false) return '';
  return before.value === null ? `= ${now}` : old === null ? '' : `${old} → ${now}`;
}

/**
 * Groups adjacent wanted keys into range requests.
 * @template {{key: string}} T
 * @param {T[]} keys in server order
 * @param {string} start the key that precedes the first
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
