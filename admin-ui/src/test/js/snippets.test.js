import assert from 'node:assert/strict';
import test from 'node:test';
import { connectString, snippets } from '../../main/resources/admin-ui/js/logic/snippets.js';

const server = (/** @type {number} */ serverId, /** @type {string} */ address, /** @type {string|null} */ clients) => ({ serverId, address, clients, kind: 'VOTER', role: 'FOLLOWING', state: 'up' });

test('builds the connect string from the advertised client addresses', () => {
  assert.equal(connectString({ serverId: 1, servers: [server(1, 'localhost:1', '2181')] }, { host: 'box', port: 2181 }), 'box:2181');
  assert.equal(connectString(null, { host: 'box', port: 2181 }), 'box:2181');
  assert.equal(connectString({ serverId: 1, servers: [server(1, 'a:2888', null), server(2, 'b:2888', '2182'), server(3, 'c:2888', 'c.example:2183'), server(4, 'd:2888', null)] }, { host: 'a', port: 7 }),
    'a:7,b:2182,c.example:2183');
});

test('quotes names in snippets', () => {
  const code = snippets({ servers: 'a:1', url: 'http://a', ns: 'it\'s', key: 'a "b"' });
  assert.ok(code.Python.includes('view.get("a \\"b\\"", "default")'));
  assert.ok(code.CLI.endsWith('get \'it\'\\\'\'s/a "b"\''));
});
