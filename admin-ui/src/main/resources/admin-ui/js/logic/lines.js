// Line ends and byte order marks. Browsers edit text with line feeds only, so the editor keeps both apart from the text.

/**
 * What an editor does not show of a value.
 * @typedef {object} Layout
 * @property {string} mark the byte order mark, or empty
 * @property {string[]} ends the end of each line but the last
 * @property {string} usual the line end to use after all others have been deleted
 */

export const LINE_END = /\r\n?|\n/g;

/** Splits a text into lines that keep their ends. @param {string} text @return {string[]} */
export const splitLines = text => text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];

/** Returns the first line end, or LF if there is none. @param {string} text */
export const lineEnd = text => text.match(LINE_END)?.[0] ?? '\n';

/** Returns each kind of line end that occurs in a text. @param {string} text */
export const lineEndsIn = text => [...new Set(text.match(LINE_END))];

/** Separates the byte order mark, which may be empty, from the rest. @param {string} value */
export const splitMark = value => (value.startsWith('\uFEFF') ? [value[0], value.slice(1)] : ['', value]);

/** Returns the text to edit, which has only line feeds. @param {string} value @return {{text: string, layout: Layout}} */
export function toEditable(value) {
  const [mark, rest] = splitMark(value);
  return {
    text: rest.replace(LINE_END, '\n'),
    layout: { mark, ends: rest.match(LINE_END) ?? [], usual: lineEnd(rest) },
  };
}

/** The inverse of `toEditable`. @param {string} text @param {Layout} layout */
export function fromEditable(text, { mark, ends, usual }) {
  let line = 0;
  return mark + text.replaceAll('\n', () => ends[line++] ?? usual);
}

/**
 * Returns the layout after an edit. Added lines end like the line in which the edit starts.
 * @param {Layout} layout @param {number} line 0-based @param {number} removed @param {number} added numbers of line breaks
 * @return {Layout}
 */
export function editLayout(layout, line, removed, added) {
  if (removed === 0 && added === 0) return layout;
  const { ends, usual } = layout;
  const inserted = Array.from({ length: added }, () => ends[line] ?? ends.at(-1) ?? usual);
  return { ...layout, ends: [...ends.slice(0, line), ...inserted, ...ends.slice(line + removed)] };
}
