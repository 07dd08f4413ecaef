// The time range shared by the charts and the activity feed.

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** Minimum displayed range. A server that has just started has only one sample. */
const SHORTEST_MS = 600_000;
/** Minimum selectable range. Samples are ten seconds apart. */
const CHOSEN_MIN_MS = 60_000;

/** @typedef {{from: number, to: number}} Span in epoch milliseconds */

/** Returns evenly spaced sample times in epoch seconds, as uPlot expects. @param {{toMs: number, stepMs: number}} figures @param {number} count */
export const sampleTimes = ({ toMs, stepMs }, count) => Array.from({ length: count }, (_, i) => (toMs - (count - 1 - i) * stepMs) / 1000);

/**
 * Returns the last `hours`, limited to the available samples.
 * @param {{toMs: number, stepMs: number}} figures
 * @param {number} count
 * @param {number} hours
 * @return {Span}
 */
export function lastHours({ toMs, stepMs }, count, hours) {
  const known = Math.max(SHORTEST_MS, (count - 1) * stepMs);
  return { from: toMs - Math.min(hours * HOUR_MS, known), to: toMs };
}

/** Orders two timestamps and widens the range to the minimum length. @param {number} a @param {number} b @return {Span} */
export function selectRange(a, b) {
  const [from, to] = [Math.round(Math.min(a, b)), Math.round(Math.max(a, b))];
  const missing = Math.max(0, CHOSEN_MIN_MS - (to - from));
  return { from: from - Math.ceil(missing / 2), to: to + Math.floor(missing / 2) };
}

/** Returns the last occurrence of a local time of day before `end`. @param {string} time for example, 09:30 @param {number} end */
export function latestTimeOfDay(time, end) {
  const [hour, minute] = time.split(':').map(Number);
  const ms = new Date(end).setHours(hour, minute, 0, 0);
  return ms > end ? ms - DAY_MS : ms;
}

/** Parses the range in the URL. Returns null if there is none. @param {URLSearchParams} query @return {Span|null} */
export function parseRange(query) {
  const [from, to] = (query.get('span') ?? '').split('-').map(Number);
  return from > 0 && to > from ? { from, to } : null;
}

/** @param {Span|null} span */
export const rangeToQuery = span => (span ? `${span.from}-${span.to}` : '');
