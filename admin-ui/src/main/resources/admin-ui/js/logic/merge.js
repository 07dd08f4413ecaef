// Line-based three-way merge.
import { changedRegions } from './diff.js';
import { lineEnd, splitLines, splitMark } from './lines.js';

/** Whether a text contains merge conflict markers from this UI or from Git. @param {string} text */
export const hasConflictMarkers = text => /^\uFEFF?(?:[<>]{7} |[<>=]{7}$)/m.test(text);

/** @param {string} line */
const isEnded = line => /[\r\n]$/.test(line);

/**
 * Merges both sides. Conflicting regions keep both versions between markers labeled with `names`.
 * @param {string} base @param {string} theirs @param {string} mine
 * @return {{text: string, conflicts: number}}
 */
export function merge(base, theirs, mine, names = { theirs: 'theirs', mine: 'mine' }) {
  // The byte order mark belongs to the value, not to its first line.
  const split = [base, theirs, mine].map(splitMark);
  const [baseMark, theirMark, myMark] = split.map(([mark]) => mark);
  const [old, ...changed] = split.map(([, text]) => splitLines(text));
  const end = lineEnd([base, mine, theirs].join(' '));
  /** @type {string[][]} */
  const parts = [];
  let conflicts = 0;
  let at = 0;
  for (const { from, to, sides } of changedRegions(old, changed)) {
    const [left, right] = sides;
    const [was, theirText, myText] = [old.slice(from, to), left, right].map(lines => lines.join(''));
    parts.push(old.slice(at, from));
    at = to;
    if (theirText === was || theirText === myText) parts.push(right);
    else if (myText === was) parts.push(left);
    else {
      conflicts++;
      // Deleting the markers must not leave a final line break that the user's value does not have.
      const last = `>>>>>>> ${names.mine}${isEnded(myText || theirText) ? end : ''}`;
      parts.push([`<<<<<<< ${names.theirs}`], left, ['======='], right, [last]);
    }
  }
  // One side's unterminated last line may now be followed by lines of the other side.
  const lines = [...parts, old.slice(at)].flat();
  const text = lines.map((line, i) => (isEnded(line) || i === lines.length - 1 ? line : line + end)).join('');
  return { text: (myMark === baseMark ? theirMark : myMark) + text, conflicts };
}
