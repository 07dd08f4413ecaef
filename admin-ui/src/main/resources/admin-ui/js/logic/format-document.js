// Formats JSON, YAML and XML. Only insignificant whitespace changes.
import { parseAllDocuments } from '../../vendor/yaml.js';
import { lineEnd, splitMark } from './lines.js';

/** Removes whitespace outside string literals. @param {string} text */
const strip = text => text.replace(/("(?:[^"\\]|\\.)*")|\s+/g, (_, string) => string ?? '');

/** @param {string} text */
const json = text => `${JSON.stringify(JSON.parse(text), null, 2)}\n`;

/** The failsafe schema parses every scalar as a string, which preserves number formatting. @param {string} text */
function documents(text) {
  const all = [...parseAllDocuments(text, { schema: 'failsafe' })];
  const error = all.flatMap(one => one.errors)[0];
  if (error) throw error;
  return all;
}

/** @param {string} text */
const meaning = text => JSON.stringify(documents(text).map(one => one.toJS()));

/** @param {string} text */
function yaml(text) {
  const tidy = documents(text).map(one => one.toString({ lineWidth: 0 })).join('');
  if (meaning(tidy) !== meaning(text)) throw new Error('formatting changed the document');
  return tidy;
}

/** Delimiters of sections whose content is not parsed. @type {[string, string][]} */
const WHOLE = [['<!--', '-->'], ['<![CDATA[', ']]>'], ['<?', '?>']];
const DECLARATION = /<!(?:[^[>]|\[[^\]]*\])*>/y;
const TAG = /<(?:[^<>"']|"[^"]*"|'[^']*')+>/y;

/** Returns the end of the token at `at`. Throws on an unterminated token, which keeps parsing linear. @param {string} text @param {number} at */
function endOf(text, at) {
  if (text[at] !== '<') return text.indexOf('<', at);
  const whole = WHOLE.find(([begin]) => text.startsWith(begin, at));
  if (whole) {
    const end = text.indexOf(whole[1], at + whole[0].length);
    if (end < 0) throw new Error('malformed XML');
    return end + whole[1].length;
  }
  const kind = text[at + 1] === '!' ? DECLARATION : TAG;
  kind.lastIndex = at;
  if (!kind.test(text)) throw new Error('malformed XML');
  return kind.lastIndex;
}

/** Splits XML into tags, comments and text. @param {string} text */
function partsOf(text) {
  /** @type {string[]} */
  const parts = [];
  for (let at = 0; at < text.length;) {
    const end = endOf(text, at);
    parts.push(text.slice(at, end < 0 ? undefined : end));
    at = end < 0 ? text.length : end;
  }
  return parts;
}

/** @typedef {{open: string, close: string, parts: (string|Element)[]}} Element */

/** @param {string} text */
function elements(text) {
  /** @type {Element} */
  const root = { open: '', close: '', parts: [] };
  const path = [root];
  for (const part of partsOf(text)) {
    const inner = path[path.length - 1];
    if (part.startsWith('</')) {
      inner.close = part;
      path.pop();
      if (!path.length || part.slice(2, -1).trim() !== inner.open.slice(1, -1).split(/\s/)[0]) throw new Error('malformed XML');
    } else if (/^<[^!?]/.test(part) && !part.endsWith('/>')) {
      const element = { open: part, close: '', parts: [] };
      inner.parts.push(element);
      path.push(element);
    } else inner.parts.push(part);
  }
  if (path.length > 1) throw new Error('malformed XML');
  return root;
}

/** @param {string|Element} part @return {string} */
const asIs = part => (typeof part === 'string' ? part : part.open + part.parts.map(asIs).join('') + part.close);

/**
 * Indents child elements. Mixed content and xml:space="preserve" are left unchanged.
 * @param {Element} element
 * @param {string} indent
 * @return {string}
 */
function inside({ open, parts }, indent) {
  const keeps = /\bxml:space\s*=\s*["']preserve/.test(open) || parts.some(part => typeof part === 'string' && (part.startsWith('<![CDATA[') || (!part.startsWith('<') && part.trim())));
  if (keeps || !parts.some(part => typeof part !== 'string' || part.trim())) return parts.map(asIs).join('');
  const lines = parts.filter(part => typeof part !== 'string' || part.trim()).map(part => indent
    + (typeof part === 'string' ? part : part.open + inside(part, `${indent}  `) + part.close));
  return `\n${lines.join('\n')}\n${indent.slice(2)}`;
}

/** @param {string} text */
const xml = text => `${elements(text).parts.filter(part => typeof part !== 'string' || part.trim())
  .map(part => (typeof part === 'string' ? part : part.open + inside(part, '  ') + part.close)).join('\n')}\n`;

const BY_FORMAT = { json, yaml, xml };

/**
 * Formats a document, preserving its line endings and byte order mark. Returns null if it is invalid or if formatting would change its meaning.
 * @param {'json'|'yaml'|'xml'} format
 * @param {string} value
 */
export function formatDocument(format, value) {
  const [mark, text] = splitMark(value);
  try {
    const tidy = BY_FORMAT[format](text);
    // detects lost number precision and duplicate keys
    return strip(tidy) === strip(text) ? mark + tidy.replace(/\r?\n/g, lineEnd(text)) : null;
  } catch {
    return null;
  }
}
