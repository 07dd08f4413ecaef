// CSV and JSON Lines export.

/** Spreadsheets evaluate cells with these prefixes as formulas (CSV injection). */
const FORMULA = /^[=+\-@\t\r]/;

/** @param {string} text */
function cell(text) {
  const harmless = FORMULA.test(text) ? `'${text}` : text;
  return /[",;\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** Includes a byte order mark so that Excel detects UTF-8. @param {string[][]} rows the first row is the header */
export const toCsv = rows => `\ufeff${rows.map(row => `${row.map(cell).join(',')}\r\n`).join('')}`;

/** @param {object[]} records */
export const toJsonLines = records => records.map(record => `${JSON.stringify(record)}\n`).join('');

/** @param {number} n */
const two = n => String(n).padStart(2, '0');

/** Formats a local time in a form that spreadsheets parse in every locale. @param {number} ms */
export function sortableTime(ms) {
  const at = new Date(ms);
  return `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())} ${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
}
