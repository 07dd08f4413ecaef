// Moments of the past, as fields, addresses and the API have them.

import { sortableTime } from './csv.js';

/** As a field for date and time has it, by the reader's clock. @param {number} ms */
export const toInputValue = ms => sortableTime(ms).replace(' ', 'T').replace(/:00$/, '');

/**
 * What an address says: the number of a release, or a time. Everybody who gets the address sees the same, whatever his clock says.
 * @param {string|null} text
 * @return {{release: number}|{ms: number}|null}
 */
export function parsePointInTime(text) {
  if (/^\d{1,9}$/.test(text ?? '')) return { release: Number(text) };
  const ms = Date.parse(text ?? '');
  return Number.isNaN(ms) ? null : { ms };
}
