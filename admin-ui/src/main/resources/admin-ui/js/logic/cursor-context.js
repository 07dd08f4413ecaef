// Determines the cursor's context in a JSON or YAML document, which may be incomplete.

/** Path step for any array item. */
export const ITEM = Symbol('item');

/** @typedef {(string|typeof ITEM)[]} Path */
/**
 * The range `from` to `to` holds a member name of the object at `path` if `isName`, and otherwise the value at `path`. `names` lists the
 * existing members; `named` is set if a colon follows.
 * @typedef {{path: Path, names: Set<string>, isName: boolean, from: number, to: number, named: boolean}} Place
 */

/** Maximum length of a member name. */
const NAME_MAX = 400;
/** Maximum nesting depth. */
const DEPTH_MAX = 200;

/**
 * @param {string} text
 * @param {number} at position of the opening quote
 * @return {number} the position after the closing quote, or the end of the line
 */
function endOfString(text, at) {
  let i = at + 1;
  while (i < text.length && text[i] !== '"' && text[i] !== '\n') i += text[i] === '\\' ? 2 : 1;
  return Math.min(text.length, text[i] === '"' ? i + 1 : i);
}

/** @param {string} text @param {number} at */
function endOfToken(text, at) {
  if (text[at] === '"') return endOfString(text, at);
  let i = at;
  while (i < text.length && !/[\s{}[\],:"]/.test(text[i])) i++;
  return i;
}

/** @param {string} token a string literal, possibly unterminated */
function nameOf(token) {
  try {
    return String(JSON.parse(token));
  } catch {
    return token.replace(/^"|"$/g, '');
  }
}

/** An object, an array or the document. `inside` is the path of the next value. */
class Frame {
  /** @type {Set<string>} */
  names = new Set();
  name = '';

  /** @param {Path} path @param {'object'|'array'|'document'} kind */
  constructor(path, kind) {
    this.path = path;
    this.kind = kind;
    /** @type {'name'|'colon'|'value'|'comma'} */
    this.expects = kind === 'object' ? 'name' : 'value';
  }

  /** @return {Path} */
  get inside() {
    if (this.kind === 'document') return this.path;
    return [...this.path, this.kind === 'object' ? this.name : ITEM];
  }

  /** @param {string} text @param {number} from @param {number} to @return {Place|null} */
  placeAt(text, from, to) {
    if (this.expects === 'colon' || this.expects === 'comma') return null;
    const isName = this.expects === 'name';
    return { path: isName ? this.path : this.inside, names: this.names, isName, from, to, named: isName && /^\s{0,20}:/.test(text.slice(to, to + 21)) };
  }
}

/** @param {string} text @param {number} pos @return {Place|null} */
export function jsonContext(text, pos) {
  const stack = [new Frame([], 'document')];
  /** @type {Place|null} */
  let place = null;
  for (let i = 0; i <= text.length;) {
    if (stack.length > DEPTH_MAX) return null;
    const top = stack[stack.length - 1];
    const sign = text[i] ?? '\n';
    if (/[^\s{}[\],:]/.test(sign)) {
      const end = endOfToken(text, i);
      const isHere = !place && i <= pos && pos <= end;
      if (isHere) place = top.placeAt(text, i, end);
      if (top.expects === 'name') {
        top.name = nameOf(text.slice(i, end));
        if (!isHere) top.names.add(top.name);
      }
      top.expects = top.expects === 'name' ? 'colon' : 'comma';
      i = end;
      continue;
    }
    if (i === pos) place ??= top.placeAt(text, pos, pos);
    if (sign === '{' || sign === '[') stack.push(new Frame(top.inside, sign === '{' ? 'object' : 'array'));
    else if ((sign === '}' || sign === ']') && stack.length > 1) {
      stack.pop();
      stack[stack.length - 1].expects = 'comma';
    } else if (sign === ':') top.expects = 'value';
    else if (sign === ',') top.expects = top.kind === 'object' ? 'name' : 'value';
    i++;
  }
  return place;
}

/** Tracks YAML nesting by indentation. */
class Outline {
  /** @type {{indent: number, isItem: boolean, path: Path, names: Set<string>}[]} */
  levels = [{ indent: -1, isItem: false, path: [], names: new Set() }];

  /** Returns the parent of a node at a column. List items may have the same indentation as their key. @param {number} column */
  above(column, isItem = false) {
    const at = this.levels.findLastIndex(level => level.indent < column || (isItem && !level.isItem && level.indent === column));
    return { at, ...this.levels[at] };
  }

  /** @param {number} column @param {string|typeof ITEM} step */
  enter(column, step) {
    const isItem = step === ITEM;
    const { at, path } = this.above(column, isItem);
    this.levels = [...this.levels.slice(0, at + 1), { indent: column, isItem, path: [...path, step], names: new Set() }];
  }
}

const KEY = /^("(?:[^"\\]|\\.)*"|'[^']*'|[^\s#&*!|>'"%@`{}[\],](?:[^:#]|:(?=\S))*?)\s*:(?=\s|$)/;
const BLOCK = /^\s*[|>][-+\d]*\s*$/;

/** Strips a trailing comment. @param {string} text */
const bare = text => text.slice(0, /\s#/.exec(text)?.index).trimEnd();

/**
 * Parses a line into the columns of its dashes, the start of its content, and its key.
 * @param {string} line
 * @param {number} begin
 */
function partsOf(line, begin) {
  const dashes = [];
  let column = begin;
  while (line[column] === '-' && /\s|^$/.test(line[column + 1] ?? '')) {
    dashes.push(column++);
    while (line[column] === ' ') column++;
  }
  const [whole = '', quoted = ''] = KEY.exec(line.slice(column, column + NAME_MAX)) ?? [];
  return { dashes, column, name: quoted.replace(/^(["'])(.*)\1$/, '$2'), colon: whole && column + whole.length, nameEnd: column + quoted.length };
}

/**
 * Returns the context within a line, with positions as columns.
 * @param {ReturnType<typeof partsOf>} parts
 * @param {string} line
 * @param {number} at
 * @param {Outline} outline
 * @return {Place|null}
 */
function placeIn({ column, name, colon, nameEnd }, line, at, outline) {
  const { path, names } = outline.above(column);
  if (at < column) return null;
  if (!colon) return { path, names, isName: true, from: column, to: Math.max(at, bare(line).length), named: false };
  if (at < colon) return { path, names, isName: true, from: column, to: nameEnd, named: true };
  const from = colon + (/^\s*/.exec(line.slice(colon, at))?.[0].length ?? 0);
  return from === colon ? null : { path: [...path, name], names, isName: false, from, to: Math.max(at, bare(line).length), named: false };
}

/** Supports block style only. @param {string} text @param {number} pos @return {Place|null} */
export function yamlContext(text, pos) {
  let outline = new Outline();
  /** Lines with greater indentation belong to a block scalar. */
  let block = Infinity;
  /** @type {Place|null} */
  let place = null;
  let start = 0;
  for (const line of text.split('\n')) {
    const at = pos - start;
    const isHere = at >= 0 && at <= line.length;
    const indent = line.search(/[^ ]|$/);
    const says = line.trim() !== '' && line[indent] !== '#';
    if (line.startsWith('---')) outline = new Outline();
    else if (says && indent <= block) {
      const parts = partsOf(line, indent);
      block = parts.colon && BLOCK.test(bare(line.slice(parts.colon))) ? parts.column : Infinity;
      if (outline.levels.length + parts.dashes.length > DEPTH_MAX) return null;
      for (const column of parts.dashes) outline.enter(column, ITEM);
      const found = isHere ? placeIn(parts, line, at, outline) : null;
      if (parts.colon) {
        if (!found?.isName) outline.above(parts.column).names.add(parts.name);
        outline.enter(parts.column, parts.name);
      }
      place ??= shifted(found, start);
    } else if (isHere && !line.trim() && at <= block) {
      const { path, names } = outline.above(at);
      place = { path, names, isName: true, from: pos, to: pos, named: false };
    }
    start += line.length + 1;
  }
  return place;
}

/** @param {Place|null} place @param {number} by */
const shifted = (place, by) => place && { ...place, from: place.from + by, to: place.to + by };
