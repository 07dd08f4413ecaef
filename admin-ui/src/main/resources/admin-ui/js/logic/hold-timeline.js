// The geometry of the lock history's timeline.

/** @typedef {import('./time-range.js').Span} Span */
/** @typedef {{requestedMs: number, startMs: number|null, endMs: number|null}} Times */

const SHORTEST_MS = 4000;
/** The narrowest bar, in percent, so that a hold of a millisecond stays visible. */
const WIDTH_MIN = 0.4;

/**
 * Returns the period that shows all holds, and the selected period if there is one.
 * @param {Times[]} holds at least one
 * @param {number} now
 * @param {Span|null} selected
 * @return {Span}
 */
export function spanOf(holds, now, selected) {
  const times = holds.flatMap(hold => [hold.startMs ?? hold.requestedMs, hold.endMs ?? now]).concat(selected ? [selected.from, Math.min(now, selected.to)] : []);
  const to = Math.max(...times);
  return { from: Math.min(...times, to - SHORTEST_MS), to };
}

/**
 * Returns the SVG attributes of a bar, or null if it is outside the span.
 * @param {Span} span
 * @param {number} from
 * @param {number} to
 */
export function bar(span, from, to) {
  if (to < span.from || from > span.to) return null;
  const [left, right] = [from, to].map(ms => 100 * Math.min(1, Math.max(0, (ms - span.from) / (span.to - span.from))));
  const width = Math.max(WIDTH_MIN, right - left);
  return { x: `${Math.min(left, 100 - width)}%`, width: `${width}%` };
}

/**
 * Groups holds into at most `max` lanes, sorted by label. Beyond that, the later labels share a last lane, whose label is null.
 * @template T
 * @param {T[]} holds
 * @param {(hold: T) => string} labelOf
 * @param {number} max
 * @return {{label: string|null, holds: T[]}[]}
 */
export function lanes(holds, labelOf, max) {
  const all = [...new Set(holds.map(labelOf))];
  const labels = (all.length > max ? all.slice(0, max - 1) : all).sort();
  const rest = holds.filter(hold => !labels.includes(labelOf(hold)));
  return [...labels.map(label => ({ label, holds: holds.filter(hold => labelOf(hold) === label) })), ...(rest.length ? [{ label: null, holds: rest }] : [])];
}
