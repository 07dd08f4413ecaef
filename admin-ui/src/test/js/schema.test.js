import assert from 'node:assert/strict';
import test from 'node:test';
import { jsonContext, yamlContext, ITEM } from '../../main/resources/admin-ui/js/logic/cursor-context.js';
import { membersAt, valuesAt } from '../../main/resources/admin-ui/js/logic/schema.js';

/** Returns the context at the | in a text. */
const at = (/** @type {typeof jsonContext} */ find, /** @type {string} */ text) => {
  const place = find(text.replace('|', ''), text.indexOf('|'));
  return place && [place.path.map(step => (step === ITEM ? '[]' : String(step))).join('.'), place.isName ? 'name' : 'value',
    text.replace('|', '').slice(place.from, place.to), [...place.names].join()];
};

test('finds the cursor context in JSON', () => {
  assert.deepEqual(at(jsonContext, '{"a": 1, "b|"}'), ['', 'name', '"b"', 'a']);
  assert.deepEqual(at(jsonContext, '{|\n "a": 1, "b": 2}'), ['', 'name', '', 'a,b']);
  assert.deepEqual(at(jsonContext, '{"s": {"po|\n "t": 2}, "u": 1}'), ['s', 'name', '"po', '']);
  assert.deepEqual(at(jsonContext, '{"s": {"level": |}}'), ['s.level', 'value', '', 'level']);
  assert.deepEqual(at(jsonContext, '{"s": [{"level": "in|fo"}]}'), ['s.[].level', 'value', '"info"', 'level']);
  assert.deepEqual(at(jsonContext, '["a", |]'), ['[]', 'value', '', '']);
  assert.deepEqual(at(jsonContext, '|'), ['', 'value', '', '']);
  for (const nothing of ['{"a" |', '{"a": 1 | }', '{"a": {} |, "b": 1}']) assert.equal(at(jsonContext, nothing), null);
});

test('finds the cursor context in YAML', () => {
  const text = 'server:\n  port: 1\n  # remark\n  log: &\ntext: |\n  server:\n';
  assert.deepEqual(at(yamlContext, 'server:\n  port: 1\n  |\n  log: x\n'), ['server', 'name', '', 'port,log']);
  assert.deepEqual(at(yamlContext, 'server:\n  port: 1\n|\nother: 1'), ['', 'name', '', 'server,other']);
  assert.deepEqual(at(yamlContext, 'server:\n  po|'), ['server', 'name', 'po', '']);
  assert.deepEqual(at(yamlContext, 'server:\n  po|rt: 1'), ['server', 'name', 'port', '']);
  assert.deepEqual(at(yamlContext, 'server:\n  level: in| # why\n'), ['server.level', 'value', 'in', 'level']);
  assert.deepEqual(at(yamlContext, 'server:\n  level: |\n'), ['server.level', 'value', '', 'level']);
  assert.deepEqual(at(yamlContext, 'all:\n- name: a\n  |\n- name: b\n'), ['all.[]', 'name', '', 'name']);
  assert.deepEqual(at(yamlContext, 'all:\n  - na|\n'), ['all.[]', 'name', 'na', '']);
  assert.deepEqual(at(yamlContext, 'a: 1\n---\n|'), ['', 'name', '', '']);
  assert.equal(at(yamlContext, `${text.replace('|', '>')}  a|`), null); // inside a block scalar
  assert.equal(at(yamlContext, 'a:|'), null);
  assert.equal(at(yamlContext, '# a|'), null);
});

test('looks up members and values in a schema', () => {
  const schema = {
    type: 'object', required: ['level'],
    properties: {
      port: { $ref: '#/$defs/port' }, level: { enum: ['info', 'warn'], description: 'How much is logged' },
      all: { type: 'array', items: { anyOf: [{ properties: { on: { type: 'boolean' } } }, { $ref: '#' }] } },
    },
    additionalProperties: { properties: { other: { const: 3 } } },
    $defs: { port: { type: 'integer', default: 8080, title: 'Where it listens' } },
  };
  assert.deepEqual(membersAt(schema, []).map(one => `${one.name} ${one.type} ${one.about}`), ['level enum How much is logged', 'port integer Where it listens', 'all array ']);
  assert.deepEqual(membersAt(schema, ['all', ITEM]).map(one => one.name), ['level', 'on', 'port', 'all']);
  assert.deepEqual(valuesAt(schema, ['level']).map(one => one.value), ['info', 'warn']);
  assert.deepEqual(valuesAt(schema, ['all', ITEM, 'on']).map(one => one.value), [true, false]);
  assert.deepEqual(valuesAt(schema, ['all', ITEM, 'all', ITEM, 'port']).map(one => one.value), [8080]);
  assert.deepEqual(valuesAt(schema, ['x', 'other']).map(one => one.value), [3]);
  assert.deepEqual(membersAt({ $ref: '#/nowhere' }, ['constructor']), []);
});
