// Tables as files: for spreadsheets, and for programs.

/** Spreadsheets take a cell that begins so for a formula, which somebody else may have written. */
const FORMULA = /^[=+\-@\t\r]/;

/** @param {string} text */
function cell(text) {
  const harmless = FORMULA.test(text) ? `'${text}` : text;
  return /[",;\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** With the byte-order mark by which Excel knows UTF-8. @param {string[][]} rows the first is the heading */
export const toCsv = rows => `\ufeff${rows.map(row => `${row.map(cell).join(',')}\r\n`).join('')}`;

/** @param {object[]} records */
export const toJsonLines = records => records.map(record => `${JSON.stringify(record)}\n`).join('');

/** @param {number} n */
const two = n => String(n).padStart(2, '0');

/** A moment by the reader's clock, in a form that spreadsheets know for a time in every language. @param {number} ms */
export function sortableTime(ms) {
  const at = new Date(ms);
  return `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())} ${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
}
