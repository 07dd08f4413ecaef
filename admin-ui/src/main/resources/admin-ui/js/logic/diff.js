// Differences between texts.
import { diffArrays } from '../../vendor/diff.js';

/** Beyond this edit distance, one text is treated as a complete replacement of the other. */
const EDITS_MAX = 1000;

/** Replaces a range of lines. @typedef {{from: number, to: number, lines: string[]}} Change */
/** A range of the base's lines, and what each side has in its place. @typedef {{from: number, to: number, sides: string[][]}} Region */

/** Returns the lengths of the common start and end, which do not overlap. @param {(string|string[])[]} all */
export function commonEnds(...all) {
  const [first] = all;
  const shortest = Math.min(...all.map(one => one.length));
  let head = 0;
  while (head < shortest && all.every(one => one[head] === first[head])) head++;
  let tail = 0;
  while (tail < shortest - head && all.every(one => one.at(-1 - tail) === first.at(-1 - tail))) tail++;
  return { head, tail };
}

/** Returns the ordered, non-adjacent changes that transform `a` into `b`. @param {string[]} a @param {string[]} b @return {Change[]} */
export function diffLines(a, b) {
  // Without the common ends, a single block stays exact even if it exceeds the edit distance.
  const { head, tail } = commonEnds(a, b);
  const [old, lines] = [a, b].map(side => side.slice(head, side.length - tail));
  const parts = diffArrays(old, lines, { maxEditLength: EDITS_MAX });
  if (!parts) return [{ from: head, to: head + old.length, lines }];
  /** @type {Change[]} */
  const changes = [];
  let at = head;
  for (const { added, removed, value } of parts) {
    if ((added || removed) && changes.at(-1)?.to !== at) changes.push({ from: at, to: at, lines: [] });
    if (!added) at += value.length;
    if (added) changes[changes.length - 1].lines = value;
    if (removed) changes[changes.length - 1].to = at;
  }
  return changes;
}

/** @param {string[]} base @param {{from: number, to: number}} range @param {Change[]} changes within the range */
function apply(base, { from, to }, changes) {
  const kept = (/** @type {number} */ i) => base.slice(changes[i - 1]?.to ?? from, changes[i]?.from ?? to);
  return [...changes.flatMap((change, i) => [...kept(i), ...change.lines]), ...kept(changes.length)];
}

/**
 * Returns the regions that any side has changed, in order. Overlapping changes form one region, and so do insertions at
 * the same position, because their order is undefined.
 * @param {string[]} base @param {string[][]} sides @return {Region[]}
 */
export function changedRegions(base, sides) {
  const changes = sides
    .flatMap((lines, side) => diffLines(base, lines).map(change => ({ ...change, side })))
    .sort((a, b) => a.from - b.from || a.to - b.to);
  /** @type {{from: number, to: number, members: typeof changes}[]} */
  const groups = [];
  for (const change of changes) {
    const last = groups.at(-1);
    if (last && (change.from < last.to || change.to === last.from)) {
      last.to = Math.max(last.to, change.to);
      last.members.push(change);
    } else groups.push({ from: change.from, to: change.to, members: [change] });
  }
  return groups.map(({ members, ...range }) => ({
    ...range,
    sides: sides.map((_, side) =>
      apply(
        base,
        range,
        members.filter(change => change.side === side),
      ),
    ),
  }));
}
