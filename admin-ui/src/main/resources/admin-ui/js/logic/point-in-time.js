// Converts points in time between input fields, URLs and the API.

import { sortableTime } from './csv.js';

/** Formats a timestamp for a datetime-local input, in local time. @param {number} ms */
export const toInputValue = ms => sortableTime(ms).replace(' ', 'T').replace(/:00$/, '');

/**
 * Parses the `at` parameter: a release number or an ISO time, which is independent of the viewer's time zone.
 * @param {string|null} text
 * @return {{release: number}|{ms: number}|null}
 */
export function parsePointInTime(text) {
  if (/^\d{1,9}$/.test(text ?? '')) return { release: Number(text) };
  const ms = Date.parse(text ?? '');
  return Number.isNaN(ms) ? null : { ms };
}
