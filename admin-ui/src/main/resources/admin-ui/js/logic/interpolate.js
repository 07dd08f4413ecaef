// What the dictionaries' texts say once their gaps are filled.
import { escapeInvisible } from './invisible.js';

/**
 * `{name}` stands for a value, `{name|key|keys}` for a word that depends on it: the first for 1, the second for any other number.
 * @param {string} text @param {Record<string, any>} values
 */
export const interpolate = (text, values) => text.replace(/\{(\w+)(?:\|([^|{}]*)\|([^|{}]*))?\}/g, (all, name, one, many) =>
  (one === undefined ? escapeInvisible(String(values[name] ?? all)) : String(values[name]) === '1' ? one : many));
