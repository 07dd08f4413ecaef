// Single-line excerpts of values. When several values of a key are shown together, each excerpt shows where they differ.
import { changedRegions, commonEnds, diffLines } from './diff.js';
import { isText } from './draft.js';
import { revealInvisible } from './invisible.js';
import { splitLines } from './lines.js';
import { maskSecrets } from './secrets.js';

/** @typedef {import('./content.js').Content} Content */
/** The text before the difference, the difference, and the text after it. @typedef {[string, string, string]} Parts */

const CONTEXT_MAX = 40;
const PART_MAX = 120;
/** Numbers and words are highlighted as a whole, so that 3000 and 30000 both have a highlight. */
const WORD = /[\p{L}\p{N}•\ud800-\udfff]/u;

/** @param {string} text @param {number} max */
const clip = (text, max) => (text.length > max ? `${text.slice(0, max).replace(/[\ud800-\udbff]$/, '')}…` : text);

/** @param {string} line @param {number} from @param {number} to @return {Parts} */
const split = (line, from, to) => [
  from > CONTEXT_MAX ? `…${line.slice(from - CONTEXT_MAX, from).replace(/^[\udc00-\udfff]/, '')}` : line.slice(0, from),
  clip(line.slice(from, to), PART_MAX),
  clip(line.slice(to), CONTEXT_MAX),
];

/** Splits the first run of lines in which the texts differ around the difference. @param {string[]} texts not all equal @return {Parts[]} */
export function firstDifference(...texts) {
  const all = texts.map(splitLines);
  const [base] = all;
  const [{ from, to, sides }] = changedRegions(base, all);
  // An unchanged neighbor shows where lines were inserted or deleted.
  const inserted = sides.some(lines => lines.length === 0);
  const [above, below] = !inserted ? ['', ''] : to < base.length ? ['', base[to]] : [base[from - 1] ?? '', ''];
  const runs = sides.map(lines => lines.join(''));
  let { head, tail } = commonEnds(...runs);
  const [first] = runs;
  if (runs.some(run => WORD.test(run.charAt(head)))) for (let n = 0; n < CONTEXT_MAX && WORD.test(first.charAt(head - 1)); n++) head--;
  if (runs.some(run => WORD.test(run.charAt(run.length - tail - 1)))) for (let n = 0; n < CONTEXT_MAX && WORD.test(first.charAt(first.length - tail)); n++) tail--;
  return runs.map(run => {
    const rest = (run.slice(run.length - tail) + below).replace(/\n$/, '');
    const end = above.length + run.length - tail;
    return split(((above + run).slice(0, end) + rest).replaceAll('\n', '⏎'), above.length + head, end);
  });
}

/**
 * Returns the excerpt of each value (null if it is missing or binary), and whether any of them contains a secret.
 * @param {string} key @param {(Content|null|undefined)[]} contents @param {boolean} revealed whether to show secrets
 */
export function excerptsOf(key, contents, revealed) {
  const readable = contents.flatMap((content, column) => (content && isText(content) ? [{ column, text: content.value }] : []));
  const plain = readable.map(({ text }) => text);
  const masked = maskSecrets(key, plain);
  const texts = (revealed ? plain : masked).map(revealInvisible);
  const parts = texts.some(text => text !== texts[0]) ? firstDifference(...texts)
    : texts.map(text => /** @type {Parts} */ ([clip(text, PART_MAX).replace(/\n(?: +)?/g, '⏎'), '', '']));
  return {
    excerpts: contents.map((_, i) => parts[readable.findIndex(({ column }) => column === i)] ?? null),
    hasSecret: masked.some((text, i) => text !== plain[i]),
  };
}

/** Counts the lines that differ. Returns 0 unless both values are text and one has several lines. @param {Content|null|undefined} a @param {Content|null|undefined} b */
export function countDifferingLines(a, b) {
  if (!a || !b || !isText(a) || !isText(b)) return 0;
  const [left, right] = [splitLines(a.value), splitLines(b.value)];
  if (left.length < 2 && right.length < 2) return 0;
  return diffLines(left, right).reduce((sum, { from, to, lines }) => sum + Math.max(to - from, lines.length), 0);
}

/** Whether a value is one line of at most `max` characters. @param {Content} content @param {number} max */
export const isShortLine = (content, max = 40) => isText(content) && content.value.length <= max && !/[\r\n]./s.test(content.value.trimEnd());
