import assert from 'node:assert/strict';
import test from 'node:test';

/** The last request. @type {{path: string, method: string, headers: Record<string, string>, body: any}} */
let sent;

const server = async (/** @type {string} */ path, /** @type {any} */ { method, headers, body }) => {
  sent = { path, method, headers, body: typeof body === 'string' ? JSON.parse(body) : body };
  return new Response('{"sessions": [], "keys": [], "entries": []}', { headers: { 'content-type': 'application/json' } });
};

Object.assign(globalThis, { fetch: server, localStorage: { getItem: () => 'en' }, addEventListener: () => {} });
const api = await import(`${'../../main/resources/admin-ui/js'}/api.js`);

const text = { value: 'x', encoding: 'utf-8' };
const match = () => sent.headers['If-Match'];

/**
 * What each change of the page says of the version that its reader has seen: 7. Nothing newer is overwritten unseen.
 * @type {Record<string, [send: () => Promise<any>, seen: () => any]>}
 */
const CARRY = {
  publish: [() => api.publish('ns', 'key', text, 7, 'ann', ''), match],
  remove: [() => api.remove('ns', 'key', 7, 'ann', ''), match],
  rollback: [() => api.rollback('ns', 'key', 3, 7, 'ann', ''), match],
  saveDraft: [() => api.saveDraft('ns', 'key', text, { base: 2, over: 7, author: 'ann', comment: '' }), match],
  discardDraft: [() => api.discardDraft('ns', 'key', 7), match],
  approve: [() => api.approve('ns', [{ key: 'key', version: 7 }]), () => `"${sent.body.drafts[0].version}"`],
  changeAudience: [() => api.changeAudience('ns', 1, 7, { percent: 10 }), () => `"${sent.body.version}"`],
  saveSettings: [() => api.saveSettings('ns', { version: 7 }), () => `"${sent.body.version}"`],
  putUser: [() => api.putUser('ann', { version: 7 }), () => `"${sent.body.version}"`],
  putRole: [() => api.putRole('team', [], 7), () => `"${sent.body.version}"`],
  putMember: [() => api.putMember(4, 7, {}), match],
  removeMember: [() => api.removeMember(4, 7), match],
  writeZnode: [() => api.writeZnode('/a', new Uint8Array(), 7), () => `"${new URLSearchParams(sent.path.split('?')[1]).get('version')}"`],
  removeZnode: [() => api.removeZnode('/a', 7, false), () => `"${new URLSearchParams(sent.path.split('?')[1]).get('version')}"`],
};

/** Those whose caller gives the versions in what he wishes, and those that replace nothing newer, each with the reason. */
const OTHERS = {
  publishRelease: 'ifVersion of each change, version of each draft',
  startGray: 'ifVersion of each change',
  promoteGray: 'versions of the keys',
  restore: 'versions of the keys',
  undoRelease: 'the release knows which versions it made',
  abortGray: 'all have again what is published, whatever that is',
  createNamespace: 'one that is there stays as it is',
  deleteNamespace: 'refused while there are keys',
  openKey: 'changes nothing that is kept',
  closeKey: 'changes nothing that is kept',
  removeUser: 'whoever it is now is to go',
  signOutUser: 'whoever it is now is to go',
  removeRole: 'refused while somebody has the role',
  createToken: 'makes a new one',
  revokeToken: 'a token never changes',
  signIn: 'changes nothing of others',
  signOut: 'changes nothing of others',
  signInToCluster: 'changes nothing of others',
  signOutOfCluster: 'changes nothing of others',
  changePassword: 'names the old password',
  transferLeadership: 'names who is to lead, whoever does now',
  endSession: 'a session is never another one',
  copyZnode: 'only to where nothing is',
  forceRelease: 'the token of the hold',
};

test('each change says which version its reader has seen', async () => {
  for (const [name, [send, seen]] of Object.entries(CARRY)) {
    await send();
    assert.deepEqual([name, sent.method !== 'GET', seen()], [name, true, '"7"']);
  }
});

test('no change is forgotten here', async () => {
  const known = new Set([...Object.keys(CARRY), ...Object.keys(OTHERS)]);
  const forgotten = [];
  for (const [name, ask] of Object.entries(api)) {
    if (typeof ask !== 'function' || known.has(name) || /^[A-Z]/.test(name)) continue;
    sent = { path: '', method: 'GET', headers: {}, body: null };
    try { await ask('a', 'b', 'c'); } catch { /* it needs other arguments, and has sent nothing */ }
    if (sent.method !== 'GET') forgotten.push(name);
  }
  assert.deepEqual(forgotten.filter(name => !['call', 'send', 'callAsAdmin'].includes(name)), []);
});
