// Cluster, session and znode endpoints.
import { signal } from '../../vendor/ui.js';
import { authorHeaders, call, callAsAdmin, json, query, readAll, TIMEOUT_MS } from './transport.js';

export const cluster = () => call('GET', '/cluster', { silentMs: TIMEOUT_MS });
/** The client ports of this server. A port is negative if it is disabled. @return {Promise<import('./types.js').Result<'getPorts'>>} */
export const ports = () => call('GET', '/ports');
/** Recent events, as observed by this server. */
export const timeline = (limit, until, after) => call('GET', `/cluster/timeline${query({ limit, until, after })}`);
export const metrics = () => call('GET', '/cluster/figures');
/** Makes a request conditional on the membership version. */
const ifMatch = version => ({ 'If-Match': `"${version}"` });
export const removeMember = (id, version) => callAsAdmin('DELETE', `/cluster/members/${id}`, { headers: ifMatch(version) });
export const putMember = (id, version, member) => {
  const { headers, body } = json(member);
  return callAsAdmin('PUT', `/cluster/members/${id}`, { headers: { ...headers, ...ifMatch(version) }, body });
};
export const transferLeadership = serverId => callAsAdmin('POST', '/cluster/leader', json({ serverId: Number(serverId) }));
/** Lists the sessions of the whole cluster, with their connection details flattened. A lease's IPv6 address gets brackets, because it has no port. */
export async function sessions() {
  const answer = await readAll('/sessions', {}, 'sessions');
  return { ...answer, sessions: answer.sessions.map(session => ({ ...session, address: session.renewal?.address.replace(/.*:.*/, '[$&]') ?? session.address, ...session.connection })) };
}
export const instances = () => readAll('/instances', {}, 'instances');
/** Lists the sessions and, in the same form, the instances that subscribe over HTTP. */
export async function clients() {
  const [answer, http] = await Promise.all([sessions(), instances()]);
  return { total: answer.total + http.total, sessions: [...answer.sessions, ...http.instances.map(one => ({ ...one, id: one.instance, user: one.identity || undefined, ephemerals: [] }))] };
}

export const endSession = (id, reason) => callAsAdmin('DELETE', `/sessions/${id}`, { headers: authorHeaders('', reason) });

/** Whether an administrator has chosen to override ACLs on the Znodes page. The server audits each such request. */
export const overridingAcls = signal(false);

/** @param {string} method @param {string} path @param {import('./transport.js').Options} options */
const callTree = (method, path, { headers, body } = {}) =>
  callAsAdmin(method, path, { headers: { ...headers, ...(overridingAcls.peek() ? { 'Latchkey-Override-Acl': 'true' } : {}) }, body });

const at = (path, more = {}) => `/tree${query({ path, ...more })}`;
export const znode = (path, after) => callTree('GET', at(path, { after }));
export const watches = path => call('GET', `/tree/watches${query({ path })}`);
/** @param {string} path @param {Uint8Array<ArrayBuffer>} data @param {number} [version] expected data version; omit to create the znode */
export const writeZnode = (path, data, version) => callTree('PUT', at(path, { version }), {
  headers: { 'Content-Type': 'application/octet-stream' }, body: data,
});
/** Copies a whole subtree. */
export const copyZnode = (from, to) => callTree('POST', '/tree/copy', json({ from, to }));
export const removeZnode = (path, version, all) => callTree('DELETE', at(path, { version, ...(all ? { all: 'true' } : {}) }));
