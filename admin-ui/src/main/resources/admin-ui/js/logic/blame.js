// Attributes each line of a text to a version.
import { diffLines } from './diff.js';
import { splitLines } from './lines.js';

/** @typedef {{version: number, text: string}} VersionText */

/**
 * Returns the version that introduced each line of the newest text. If the texts do not start with version 1, the lines of the oldest
 * one are marked `orEarlier`.
 * @param {VersionText[]} texts oldest first, at least one
 * @return {{version: number, line: string, orEarlier: boolean}[]}
 */
export function blame(texts) {
  const [first, ...later] = texts;
  let attributed = splitLines(first.text).map(line => ({ version: first.version, line, orEarlier: first.version > 1 }));
  for (const { version, text } of later) {
    /** @type {typeof attributed} */
    const next = [];
    let at = 0;
    for (const change of diffLines(attributed.map(one => one.line), splitLines(text))) {
      next.push(...attributed.slice(at, change.from), ...change.lines.map(line => ({ version, line, orEarlier: false })));
      at = change.to;
    }
    attributed = [...next, ...attributed.slice(at)];
  }
  return attributed;
}
