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

const steps = [{ key: 'key', before: { version: 7 }, after: { value: 'x', encoding: 'utf-8' } }];
const match = () => sent.headers['If-Match'];

/**
 * Writes that must send the expected version (7 here), so that they cannot overwrite a newer one.
 * @type {Record<string, [send: () => Promise<any>, seen: () => any]>}
 */
const VERSIONED = {
  publishRelease: [() => api.publishRelease('ns', { changes: api.toChanges(steps) }), () => `"${sent.body.changes[0].ifVersion}"`],
  undoRelease: [() => api.undoRelease('ns', 3, { versions: api.versionsOf(steps) }), () => `"${sent.body.versions.key}"`],
  saveDrafts: [() => api.saveDrafts('ns', { changes: api.toChanges(steps), versions: { key: 7 } }), () => `"${sent.body.versions.key}"`],
  controlRollout: [() => api.controlRollout('ns', 1, 'resume', { version: 7 }), () => `"${sent.body.version}"`],
  rollback: [() => api.rollback('ns', 'key', 7, { version: 3 }), match],
  decline: [() => api.decline('ns', [{ key: 'key', version: 7 }], 'no'), () => `"${sent.body.drafts[0].version}"`],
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

/** Writes that take versions from their caller or need none, with the reason. */
const EXEMPT = {
  valuesOf: 'modifies no stored data',
  compareProperties: 'modifies no stored data',
  previewRollout: 'modifies no stored data',
  describeKeys: 'ifDescription of each change',
  startGray: 'ifVersion of each change',
  startRollout: 'ifVersion of each change',
  promoteGray: 'versions of the keys',
  restore: 'versions of the keys',
  abortGray: 'reverts to whatever is published',
  createNamespace: 'leaves an existing namespace unchanged',
  deleteNamespace: 'rejected while the namespace has keys',
  openKey: 'modifies no stored data',
  closeKey: 'modifies no stored data',
  splitFile: 'modifies no stored data',
  joinKeys: 'modifies no stored data',
  removeUser: 'applies to any version of the user',
  signOutUser: 'applies to any version of the user',
  removeRole: 'rejected while the role is assigned',
  createToken: 'creates a new token',
  rotateToken: 'the secret of a concurrent rotation gets the overlap too',
  endTokenOverlap: 'applies to all previous secrets',
  revokeToken: 'applies to all secrets of the token',
  signIn: 'affects only the caller',
  signOut: 'affects only the caller',
  signInToCluster: 'affects only the caller',
  signOutOfCluster: 'affects only the caller',
  changePassword: 'sends the old password',
  transferLeadership: 'specifies the new leader',
  endSession: 'session IDs are never reused',
  copyZnode: 'the destination must not exist',
  forceRelease: 'the fencing token of the entry',
};

test('every write sends the expected version', async () => {
  for (const [name, [send, seen]] of Object.entries(VERSIONED)) {
    await send();
    assert.deepEqual([name, sent.method !== 'GET', seen()], [name, true, '"7"']);
  }
});

test('every write is listed in this file', async () => {
  const known = new Set([...Object.keys(VERSIONED), ...Object.keys(EXEMPT)]);
  const forgotten = [];
  for (const [name, ask] of Object.entries(api)) {
    if (typeof ask !== 'function' || known.has(name) || /^[A-Z]/.test(name)) continue;
    sent = { path: '', method: 'GET', headers: {}, body: null };
    try { await ask('a', 'b', 'c'); } catch { /* wrong arguments, so nothing was sent */ }
    if (sent.method !== 'GET') forgotten.push(name);
  }
  assert.deepEqual(forgotten.filter(name => !['call', 'send', 'callAsAdmin'].includes(name)), []);
});
