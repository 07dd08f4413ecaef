// Which version each line of a text came with.
import { diffLines, splitLines } from './merge.js';

/** @typedef {{version: number, text: string}} Told a version of a text */

/**
 * For each line of the newest text the version that wrote it. Lines that are older than the oldest text count as its own.
 * @param {Told[]} texts oldest first, at least one
 * @return {{version: number, line: string}[]}
 */
export function blame(texts) {
  const [first, ...later] = texts;
  let told = splitLines(first.text).map(line => ({ version: first.version, line }));
  for (const { version, text } of later) {
    /** @type {typeof told} */
    const next = [];
    let at = 0;
    for (const change of diffLines(told.map(one => one.line), splitLines(text))) {
      next.push(...told.slice(at, change.from), ...change.lines.map(line => ({ version, line })));
      at = change.to;
    }
    told = [...next, ...told.slice(at)];
  }
  return told;
}
