// Message interpolation.
import { escapeInvisible } from './invisible.js';

/**
 * Replaces `{name}` with a value, and `{name|singular|plural}` with the form that matches the value.
 * @param {string} text
 * @param {Record<string, any>} values
 */
export const interpolate = (text, values) => text.replace(/\{(\w+)(?:\|([^|{}]*)\|([^|{}]*))?\}/g, (all, name, one, many) =>
  (one === undefined ? escapeInvisible(String(values[name] ?? all)) : String(values[name]) === '1' ? one : many));
