// Seeded property tests: editing, merging, exporting and importing preserve the bytes that the user did not touch.
import assert from 'node:assert/strict';
import test from 'node:test';
import { keysOfZip, zipKeys } from '../../main/resources/admin-ui/js/logic/archive.js';
import { fromBytes } from '../../main/resources/admin-ui/js/logic/content.js';
import { editLayout, fromEditable, toEditable } from '../../main/resources/admin-ui/js/logic/lines.js';
import { merge } from '../../main/resources/admin-ui/js/logic/merge.js';
import { unzipSync } from '../../main/resources/admin-ui/vendor/zip.js';

const RUNS = 2000;
const ENDS = ['\n', '\r\n', '\r'];
const CHARACTERS = ['a', '=', ' ', '\t', '\x01', '\x1b', '\x7f', '\x85', '\xa0', '\u2028', '\uFEFF', '值', '😀'];

let seed = 1;
/** @param {number} n */
function random(n) {
  seed = (seed * 48271) % 2147483647;
  return seed % n;
}
/** @template T @param {T[]} choices */
const pick = choices => choices[random(choices.length)];
/** @template T @param {number} max @param {(i: number) => T} create */
const some = (max, create) => Array.from({ length: random(max + 1) }, (_, i) => create(i));
const anyMark = () => pick(['', '\uFEFF']);
const anyText = () => anyMark() + some(20, () => pick(random(3) ? CHARACTERS : ENDS)).join('');

test('an edit changes only its own range', () => {
  const breaks = (/** @type {string} */ text) => text.split('\n').length - 1;
  for (let run = 0; run < RUNS; run++) {
    const value = anyText();
    const { text, layout } = toEditable(value);
    assert.equal(fromEditable(text, layout), value);

    const from = random(text.length + 1);
    const to = from + random(text.length - from + 1);
    const typed = some(4, () => pick(['x', '\n'])).join('');
    const edited = editLayout(layout, breaks(text.slice(0, from)), breaks(text.slice(from, to)), breaks(typed));
    const result = fromEditable(text.slice(0, from) + typed + text.slice(to), edited);

    /** What each position of the editor stands for. */
    const units = value.slice(layout.mark.length).match(/\r\n|[^]/g) ?? [];
    const [before, after] = [layout.mark + units.slice(0, from).join(''), units.slice(to).join('')];
    const expected = (layout.ends.length ? layout.ends : ['\n']).map(
      end => before + typed.replaceAll('\n', end) + after,
    );
    assert.ok(expected.includes(result), JSON.stringify({ value, from, to, typed, result }));
  }
});

test('a merge takes a one-sided change unmodified', () => {
  for (let run = 0; run < RUNS; run++) {
    const [base, other] = [anyText(), anyText()];
    for (const [theirs, mine] of [
      [other, base],
      [base, other],
      [other, other],
    ]) {
      assert.deepEqual(merge(base, theirs, mine), { text: other, conflicts: 0 });
    }
  }
});

test('a merge of changes to different lines keeps every line whole, with its own end', () => {
  for (let run = 0; run < RUNS; run++) {
    let lines = 0;
    const line = () => `${lines++}${pick(CHARACTERS)}${pick(ENDS)}`;
    const base = [line(), ...some(8, line)];
    // The first side owns the lines before the cut, and the second side the others, including the end of the value.
    const cut = 1 + random(base.length);
    const edit = (/** @type {string[]} */ part) =>
      part.flatMap(old => pick([[old], [old], [], [line()], [line(), old]]));
    const [top, bottom] = [base.slice(0, cut), base.slice(cut)].map(part => part.join(''));
    const newTop = edit(base.slice(0, cut)).join('');
    const newBottom = [...edit(base.slice(cut)), ...some(1, line)].join('').replace(pick([/$/, /\r?\n$|\r$/]), '');
    const mark = anyMark();
    const sides = [mark + newTop + bottom, mark + top + newBottom];
    const [theirs, mine] = random(2) ? sides : sides.reverse();
    assert.deepEqual(merge(mark + top + bottom, theirs, mine), { text: mark + newTop + newBottom, conflicts: 0 });
  }
});

test('a merge keeps appended lines apart from a last line that has lost its end', () => {
  for (let run = 0; run < RUNS; run++) {
    const end = pick(ENDS);
    const top = anyMark() + some(4, i => `${i}${pick(CHARACTERS)}${end}`).join('');
    const appended = `appended${pick(['', ...ENDS])}`;
    const sides = [`${top}changed`, `${top}last${end}${appended}`];
    const [theirs, mine] = random(2) ? sides : sides.reverse();
    assert.deepEqual(merge(`${top}last${end}`, theirs, mine), { text: `${top}changed${end}${appended}`, conflicts: 0 });
  }
});

test('an exported archive can be extracted, and imports as the same keys and bytes', async () => {
  const names = ['db', 'url', 'a\\b', '.git', 'Thumbs.db', 'DEFAULT_GROUP', '__proto__', '值', 'a b', '7'];
  const anyKey = () => [pick(names), ...some(2, () => pick(names))].join('/');
  const anyBytes = () =>
    random(2) ? new TextEncoder().encode(anyText()) : new Uint8Array(some(20, () => random(256)));
  for (let run = 0; run < RUNS / 10; run++) {
    const values = new Map(some(8, () => /** @type {const} */ ([anyKey(), fromBytes(anyBytes())])));
    const archive = new Uint8Array(
      await zipKeys([...values].map(([key, content]) => ({ key, ...content }))).arrayBuffer(),
    );
    assert.deepEqual(keysOfZip(archive), values);
    const paths = Object.keys(unzipSync(archive));
    assert.ok(!paths.some(file => paths.some(path => path.startsWith(`${file}/`))), paths.join());
  }
});
