// Line-based three-way merge.

/** Beyond this edit distance, one text is treated as a complete replacement of the other. */
const EDITS_MAX = 1000;

/** @typedef {{from: number, to: number, lines: string[]}} Change */
/** @typedef {{from: number, to: number, of: Change[][]}} Place */

/** Splits a text into lines that keep their terminators. @param {string} text @return {string[]} */
export const splitLines = text => text.match(/[^\n]*\n|[^\n]+$/g) ?? [];

/**
 * Returns the index pairs of equal lines, in order. See Myers, "An O(ND) Difference Algorithm and Its Variations".
 * @param {string[]} a
 * @param {string[]} b
 */
function pairs(a, b) {
  const max = Math.min(a.length + b.length, EDITS_MAX);
  const zero = max + 1;
  const reach = new Int32Array(2 * max + 3);
  const steps = [];
  for (let d = 0; d <= max; d++) {
    steps.push(reach.slice());
    for (let k = -d; k <= d; k += 2) {
      let x = from(reach, zero, d, k).x;
      while (x < a.length && x - k < b.length && a[x] === b[x - k]) x++;
      reach[zero + k] = x;
      if (x >= a.length && x - k >= b.length) return backtrack(steps, zero, a.length, b.length);
    }
  }
  return [];
}

/**
 * Returns the previous diagonal and the start position of a step to diagonal `k`.
 * @param {Int32Array} reach
 * @param {number} zero
 * @param {number} d
 * @param {number} k
 */
function from(reach, zero, d, k) {
  const down = k === -d || (k !== d && reach[zero + k - 1] < reach[zero + k + 1]);
  return down ? { k: k + 1, x: reach[zero + k + 1] } : { k: k - 1, x: reach[zero + k - 1] + 1 };
}

/** @param {Int32Array[]} steps @param {number} zero @param {number} endA @param {number} endB */
function backtrack(steps, zero, endA, endB) {
  /** @type {number[][]} */
  const equal = [];
  let [x, y] = [endA, endB];
  for (let d = steps.length - 1; d >= 0; d--) {
    const step = from(steps[d], zero, d, x - y);
    const start = d === 0 ? 0 : step.x;
    while (x > start) equal.push([--x, --y]);
    if (d > 0) {
      x = steps[d][zero + step.k];
      y = x - step.k;
    }
  }
  return equal.reverse();
}

/**
 * Returns the edits that transform `a` into `b`: ordered, non-adjacent ranges of `a` with their replacement lines.
 * @param {string[]} a
 * @param {string[]} b
 */
export function diffLines(a, b) {
  let head = 0;
  while (head < a.length && head < b.length && a[head] === b[head]) head++;
  let tail = 0;
  while (tail < Math.min(a.length, b.length) - head && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  /** @type {Change[]} */
  const found = [];
  let [atA, atB] = [head, head];
  const equal = pairs(a.slice(head, a.length - tail), b.slice(head, b.length - tail)).map(([x, y]) => [x + head, y + head]);
  for (const [x, y] of [...equal, [a.length - tail, b.length - tail]]) {
    if (x > atA || y > atB) found.push({ from: atA, to: x, lines: b.slice(atB, y) });
    [atA, atB] = [x + 1, y + 1];
  }
  return found;
}

/**
 * Takes the next change of either side and all changes that overlap it. Insertions at the same position overlap, because their order is
 * undefined.
 * @param {Change[][]} sides
 */
function nextPlace(sides) {
  const first = sides.flatMap(side => side.slice(0, 1)).sort((a, b) => a.from - b.from || a.to - b.to)[0];
  /** @type {Place} */
  const place = { from: first.from, to: first.to, of: sides.map(() => []) };
  /** @param {Change|undefined} c */
  const touches = c => c !== undefined && (c === first || c.from < place.to || (c.from === place.to && c.to === place.from));
  let grown = true;
  while (grown) {
    grown = false;
    sides.forEach((side, i) => {
      while (touches(side[0])) {
        place.to = Math.max(place.to, side[0].to);
        place.of[i].push(...side.splice(0, 1));
        grown = true;
      }
    });
  }
  return place;
}

/** Applies one side's changes to a region. @param {string[]} old @param {Place} place @param {Change[]} changed */
function asChanged(old, place, changed) {
  /** @type {string[]} */
  const result = [];
  let at = place.from;
  for (const c of changed) {
    result.push(...old.slice(at, c.from), ...c.lines);
    at = c.to;
  }
  return [...result, ...old.slice(at, place.to)];
}

const MARKS = { theirs: '<<<<<<<', between: '=======', mine: '>>>>>>>' };
/** @param {string[]} part */
const ended = part => part.map(line => (line.endsWith('\n') ? line : `${line}\n`));

/** Whether a text contains merge conflict markers from this UI or from Git. @param {string} text */
export const hasConflictMarkers = text => /^(?:[<>]{7} |[<>=]{7}\r?$)/m.test(text);

/**
 * Merges both sides. Conflicting regions keep both versions between markers labeled with `names`.
 * @param {string} base
 * @param {string} theirs
 * @param {string} mine
 * @return {{text: string, conflicts: number}}
 */
export function merge(base, theirs, mine, names = { theirs: 'theirs', mine: 'mine' }) {
  const old = splitLines(base);
  const sides = [theirs, mine].map(text => diffLines(old, splitLines(text)));
  /** @type {string[]} */
  const result = [];
  let conflicts = 0;
  let at = 0;
  while (sides.some(side => side.length)) {
    const place = nextPlace(sides);
    result.push(...old.slice(at, place.from));
    at = place.to;
    const [left, right] = place.of.map(changed => asChanged(old, place, changed));
    if (!place.of[0].length || left.join('') === right.join('')) result.push(...right);
    else if (!place.of[1].length) result.push(...left);
    else {
      conflicts++;
      result.push(`${MARKS.theirs} ${names.theirs}\n`, ...ended(left), `${MARKS.between}\n`, ...ended(right),
        `${MARKS.mine} ${names.mine}\n`);
    }
  }
  return { text: [...result, ...old.slice(at)].join(''), conflicts };
}
