// A span of time that the charts and the list of events have in common.

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** So much time is shown at least: of a server that has just begun there is one figure. */
const SHORTEST_MS = 600_000;
/** Nobody means less: the figures are ten seconds apart. */
const CHOSEN_MIN_MS = 60_000;

/** @typedef {{from: number, to: number}} Span in ms since 1970 */

/** The times of figures at equal distances, in s since 1970, as charts have them. @param {{toMs: number, stepMs: number}} figures @param {number} count */
export const sampleTimes = ({ toMs, stepMs }, count) => Array.from({ length: count }, (_, i) => (toMs - (count - 1 - i) * stepMs) / 1000);

/** The last hours, as far as there are figures. @param {{toMs: number, stepMs: number}} figures @param {number} count @param {number} hours @return {Span} */
export function lastHours({ toMs, stepMs }, count, hours) {
  const known = Math.max(SHORTEST_MS, (count - 1) * stepMs);
  return { from: toMs - Math.min(hours * HOUR_MS, known), to: toMs };
}

/** What the reader chose, in order, and no shorter than makes sense. @param {number} a @param {number} b @return {Span} */
export function selectRange(a, b) {
  const [from, to] = [Math.round(Math.min(a, b)), Math.round(Math.max(a, b))];
  const missing = Math.max(0, CHOSEN_MIN_MS - (to - from));
  return { from: from - Math.ceil(missing / 2), to: to + Math.floor(missing / 2) };
}

/** The last moment before `end` at which clocks of the reader showed this. @param {string} time as 09:30 @param {number} end */
export function latestTimeOfDay(time, end) {
  const [hour, minute] = time.split(':').map(Number);
  const ms = new Date(end).setHours(hour, minute, 0, 0);
  return ms > end ? ms - DAY_MS : ms;
}

/** From the address; null if nothing is chosen. @param {URLSearchParams} query @return {Span|null} */
export function parseRange(query) {
  const [from, to] = (query.get('span') ?? '').split('-').map(Number);
  return from > 0 && to > from ? { from, to } : null;
}

/** @param {Span|null} span */
export const rangeToQuery = span => (span ? `${span.from}-${span.to}` : '');
