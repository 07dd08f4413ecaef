import assert from 'node:assert/strict';
import test from 'node:test';

/** Serves the keys m and z, and renames z to a after the first page. @param {string} path */
async function server(path) {
  const parameters = new URLSearchParams(path.split('?')[1]);
  const rest = { entries: parameters.get('at') === '7' ? [{ key: 'z' }] : [] };
  const page = parameters.get('after') ? rest : { entries: [{ key: 'm' }], next: 'm', zxid: '7' };
  return new Response(JSON.stringify(page), { headers: { 'content-type': 'application/json' } });
}

Object.assign(globalThis, { fetch: server, localStorage: { getItem: () => 'en' }, addEventListener: () => {} });
/** @type {{values: (ns: string) => Promise<object[]>}} */
const api = await import(`${'../../main/resources/admin-ui/js'}/api.js`);

await test('all pages of a namespace are read as of the first', async () => {
  assert.deepEqual(await api.values('shop'), [{ key: 'm' }, { key: 'z' }]);
});
