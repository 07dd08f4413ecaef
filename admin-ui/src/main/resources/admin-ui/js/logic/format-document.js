// Documents in the usual form. Nothing but white space changes, and none that means something.
import { parseAllDocuments } from '../../vendor/yaml.js';
import { lineEnd } from './content.js';

/** Without the white space between its parts. @param {string} text */
const strip = text => text.replace(/("(?:[^"\\]|\\.)*")|\s+/g, (_, string) => string ?? '');

/** @param {string} text */
const json = text => `${JSON.stringify(JSON.parse(text), null, 2)}\n`;

/** Every scalar is a text here, so that numbers stay as they were written. @param {string} text */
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
  if (meaning(tidy) !== meaning(text)) throw new Error('another meaning');
  return tidy;
}

/** What begins like this ends like that, whatever stands between. @type {[string, string][]} */
const WHOLE = [['<!--', '-->'], ['<![CDATA[', ']]>'], ['<?', '?>']];
const DECLARATION = /<!(?:[^[>]|\[[^\]]*\])*>/y;
const TAG = /<(?:[^<>"']|"[^"]*"|'[^']*')+>/y;

/** Where the part ends that begins at a place; after one without an end nothing more is read. @param {string} text @param {number} at */
function endOf(text, at) {
  if (text[at] !== '<') return text.indexOf('<', at);
  const whole = WHOLE.find(([begin]) => text.startsWith(begin, at));
  if (whole) {
    const end = text.indexOf(whole[1], at + whole[0].length);
    if (end < 0) throw new Error('no XML');
    return end + whole[1].length;
  }
  const kind = text[at + 1] === '!' ? DECLARATION : TAG;
  kind.lastIndex = at;
  if (!kind.test(text)) throw new Error('no XML');
  return kind.lastIndex;
}

/** Tags, comments and what stands between them. @param {string} text */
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
      if (!path.length || part.slice(2, -1).trim() !== inner.open.slice(1, -1).split(/\s/)[0]) throw new Error('no XML');
    } else if (/^<[^!?]/.test(part) && !part.endsWith('/>')) {
      const element = { open: part, close: '', parts: [] };
      inner.parts.push(element);
      path.push(element);
    } else inner.parts.push(part);
  }
  if (path.length > 1) throw new Error('no XML');
  return root;
}

/** @param {string|Element} part @return {string} */
const asIs = part => (typeof part === 'string' ? part : part.open + part.parts.map(asIs).join('') + part.close);

/** Where text stands among elements, or white space is wanted, nothing changes. @param {Element} element @param {string} indent @return {string} */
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
 * The same document in the usual form, with the line ends that it has; null if it has errors, or would say something else then.
 * @param {'json'|'yaml'|'xml'} format @param {string} text
 */
export function formatDocument(format, text) {
  try {
    const tidy = BY_FORMAT[format](text);
    // numbers that JavaScript can't hold, and keys that are there twice, would be lost
    return strip(tidy) === strip(text) ? tidy.replace(/\r?\n/g, lineEnd(text)) : null;
  } catch {
    return null;
  }
}
