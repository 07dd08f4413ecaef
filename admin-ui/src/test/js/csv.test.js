import assert from 'node:assert/strict';
import test from 'node:test';
import { toCsv, toJsonLines, sortableTime } from '../../main/resources/admin-ui/js/logic/csv.js';

test('CSV is UTF-8, quoted, and safe from formula injection', () => {
  assert.equal(toCsv([['Who', 'To what'], ['李雷', 'a "b", c'], ['=1+2', '+49'], ['-1', '@SUM(A1)'], ['a=b', 'line\nbreak']]),
    '\ufeffWho,To what\r\n李雷,"a ""b"", c"\r\n\'=1+2,\'+49\r\n\'-1,\'@SUM(A1)\r\na=b,"line\nbreak"\r\n');
  assert.equal(toCsv([['=HYPERLINK("http://x";"y")', '\t=1']]), '\ufeff"\'=HYPERLINK(""http://x"";""y"")",\'\t=1\r\n');
});

test('formatted times sort lexically', () => {
  assert.equal(sortableTime(new Date('2026-03-09T08:07:06').getTime()), '2026-03-09 08:07:06');
});

test('JSON Lines has one record per line', () => {
  assert.equal(toJsonLines([{ who: 'ann\n' }, { who: 'ben' }]), '{"who":"ann\\n"}\n{"who":"ben"}\n');
});
