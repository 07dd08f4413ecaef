import assert from 'node:assert/strict';
import test from 'node:test';
import { audienceOf, choiceOf, describeAudience, isBlank, NOTHING_CHOSEN } from '../../main/resources/admin-ui/js/logic/audience.js';
import { blame } from '../../main/resources/admin-ui/js/logic/blame.js';
import { heldVersion, labelsOf } from '../../main/resources/admin-ui/js/logic/delivery.js';
import { formatOf } from '../../main/resources/admin-ui/js/logic/formats.js';
import { formatDocument } from '../../main/resources/admin-ui/js/logic/format-document.js';
import { changedFirst, stepOf } from '../../main/resources/admin-ui/js/logic/plan.js';
import { ownerOf } from '../../main/resources/admin-ui/js/logic/znode.js';

const text = (/** @type {string} */ value) => ({ value, encoding: 'utf-8' });

test('converts between the audience form and the API', () => {
  const rule = audienceOf({ percent: '10', labels: { zone: 'a', stage: '' }, addresses: '10.0.0.1, 10.1.0.0/16', instances: [] });
  assert.deepEqual(rule, { percent: 10, labels: { zone: 'a' }, addresses: ['10.0.0.1', '10.1.0.0/16'], instances: [] });
  assert.equal(describeAudience(rule), '10%, zone=a, 10.0.0.1, 10.1.0.0/16');
  assert.deepEqual(audienceOf(choiceOf(rule)), rule);
  assert.deepEqual(audienceOf(choiceOf({ instances: ['pod-2'] })).instances, ['pod-2']);
});

test('an audience without a restriction is blank', () => {
  assert.ok(isBlank(audienceOf(NOTHING_CHOSEN)));
  assert.ok(isBlank(audienceOf({ ...NOTHING_CHOSEN, percent: '100', labels: { zone: '' } })));
  assert.ok(!isBlank({ instances: ['pod-2'] }) && !isBlank({ percent: 10 }));
});

test('attributes each line to a version', () => {
  const lines = blame([{ version: 1, text: 'a\nb\nc\n' }, { version: 2, text: 'a\nB\nc\n' }, { version: 4, text: 'new\na\nB\n' }]);
  assert.deepEqual(lines.map(one => `${one.version}${one.line}`), ['4new\n', '1a\n', '2B\n']);
  assert.ok(lines.every(one => !one.orEarlier));
});

test('names no author for a line that may predate the oldest loaded version', () => {
  const lines = blame([{ version: 7, text: 'a\n' }, { version: 8, text: 'a\nb\n' }]);
  assert.deepEqual(lines.map(one => one.orEarlier), [true, false]);
});

test('finds the version that an instance has from its zxid', () => {
  const revisions = [{ version: 3, zxid: '30' }, { version: 2, zxid: '20' }];
  assert.equal(heldVersion(revisions, '29'), 2);
  assert.equal(heldVersion(revisions, '30'), 3);
  assert.equal(heldVersion(revisions, '9'), null);
});

test('lists label names and values', () => {
  const client = (/** @type {Record<string, string>} */ labels) =>
    ({ labels, state: /** @type {const} */ ('applied'), zxid: '1', application: '', instance: '', address: '' });
  assert.deepEqual(labelsOf([client({ zone: 'b' }), client({ zone: 'a', stage: 'x' }), client({ zone: 'b' })]), [['stage', ['x']], ['zone', ['a', 'b']]]);
});

test('format settings take precedence over the extension', () => {
  assert.equal(formatOf('app.yml'), 'yaml');
  assert.equal(formatOf('pool.max'), 'text');
  const formats = { keys: { 'app*': { format: 'json' }, 'app/x*': { format: 'toml' }, 'app.yml': { format: 'any' } } };
  assert.equal(formatOf('app/x1', formats), 'toml');
  assert.equal(formatOf('app/y', formats), 'json');
  assert.equal(formatOf('app.yml', formats), 'text');
});

test('formats a document only if its meaning is preserved', () => {
  assert.equal(formatDocument('json', '{"a":[1,"x  y"]}'), '{\n  "a": [\n    1,\n    "x  y"\n  ]\n}\n');
  assert.equal(formatDocument('json', '{"a":12345678901234567890}'), null); // exceeds the precision of a JavaScript number
  assert.equal(formatDocument('json', '{"a":1,"a":2}'), null); // duplicate key
  assert.equal(formatDocument('json', '{"a":'), null);
});

test('formatting YAML and XML preserves comments, numbers, text and line endings', () => {
  assert.equal(formatDocument('yaml', '# top\r\na:   1.10 # why\r\nb:\r\n    - {c:  12345678901234567890}\r\n'),
    '# top\r\na: 1.10 # why\r\nb:\r\n  - { c: 12345678901234567890 }\r\n');
  assert.equal(formatDocument('yaml', 's: |\n   keep\n     this\n---\nt:  *none\n'), null); // unresolved reference
  assert.equal(formatDocument('yaml', 's: |\n   keep\n     this\n---\nt:  on\n'), 's: |\n  keep\n    this\n---\nt: on\n');
  assert.equal(formatDocument('xml', '<?xml version="1.0"?><a b="1>2"><c/><!-- x --><d>text <b>x</b></d><e>  <f/></e></a>'),
    '<?xml version="1.0"?>\n<a b="1>2">\n  <c/>\n  <!-- x -->\n  <d>text <b>x</b></d>\n  <e>\n    <f/>\n  </e>\n</a>\n');
  assert.equal(formatDocument('xml', '<a xml:space="preserve"> <b/> </a>\n'), '<a xml:space="preserve"> <b/> </a>\n');
  for (const wrong of ['<a><b></a>', '<a></a></b>', '<a>', 'a < b']) assert.equal(formatDocument('xml', wrong), null);
});

test('rejects unterminated XML in linear time', () => {
  // a quadratic parser would take hours
  for (const begun of ['<!--a', '<![CDATA[', '<?a ', '<!a [', '<a b="', '<a ']) assert.equal(formatDocument('xml', begun.repeat(300_000)), null);
});

test('a plan lists changed keys first', () => {
  const plan = changedFirst([stepOf('a', { ...text('1'), version: 3 }, text('1')), stepOf('c', null, text('3')), stepOf('b', { ...text('2'), version: 1 }, text('9'))]);
  assert.deepEqual(plan.map(step => `${step.kind} ${step.key} ${step.before?.version}`), ['changed b 1', 'new c undefined', 'same a 3']);
});

test('maps a znode to its key or lock', () => {
  assert.deepEqual(ownerOf('/config/orders/db/url'), { kind: 'key', name: 'orders/db/url', place: ['config', 'orders', 'db/url'] });
  assert.deepEqual(ownerOf('/locks/orders/17/_c_25017594-lock-0000000000'), { kind: 'lock', name: 'orders/17', place: ['locks', '/locks/orders/17'] });
  assert.equal(ownerOf('/app/x'), null);
});
