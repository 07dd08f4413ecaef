// Authentication and authorization endpoints.
import { call, callAsAdmin, forgetAdminKey, json, send, TIMEOUT_MS } from './transport.js';

export const me = () => send('GET', '/access/me', { silentMs: TIMEOUT_MS });
export const signIn = async (user, password) => {
  const answer = await send('POST', '/access/sign-in', json({ user, password }));
  forgetAdminKey();
  return answer;
};
export const signOut = () => send('POST', '/access/sign-out', json({}));
export const changePassword = (old, fresh) => send('PUT', '/access/me/password', json({ old, new: fresh }));

const inAccess = (kind, name) => `/access/${kind}/${encodeURIComponent(name)}`;

export const users = () => call('GET', '/access/users');
export const putUser = (name, user) => callAsAdmin('PUT', inAccess('users', name), json(user));
/** @param {string} name @param {boolean} [withTokens] whether to revoke the user's application tokens; required if there are any */
export const removeUser = (name, withTokens) => call('DELETE', inAccess('users', name) + (withTokens === undefined ? '' : `?withTokens=${withTokens}`));
/** @param {string} name @param {{withTokens?: boolean, disable: boolean}} more */
export const signOutUser = (name, more) => call('POST', `${inAccess('users', name)}/sign-out`, json(more));
export const roles = () => call('GET', '/access/roles');
/** @param {string} name @param {string[]} rules @param {number} [version] expected version of the role; 0 if it must not exist */
export const putRole = (name, rules, version) => call('PUT', inAccess('roles', name), json({ rules, version }));
export const removeRole = name => call('DELETE', inAccess('roles', name));
/** @param {Record<string, string>} only filters; if empty, all tokens are returned */
export const tokens = only => call('GET', `/access/tokens?${new URLSearchParams(only)}`);
export const createToken = token => call('POST', '/access/tokens', json(token));
export const rotateToken = (id, rotation) => call('POST', `${inAccess('tokens', id)}/rotate`, json(rotation));
export const endTokenOverlap = id => call('DELETE', `${inAccess('tokens', id)}/overlap`);
export const revokeToken = (id, withTokens = false) => call('DELETE', inAccess('tokens', id) + (withTokens ? '?withTokens=true' : ''));
/** Checks a permission of `who`, or of the current user. */
export const explain = (verb, target, who) =>
  call('GET', `/access/explain?${new URLSearchParams({ verb, target, ...(who ? { who } : {}) })}`);
/** @param {Record<string, string|number>} filter empty and zero values are omitted */
export const audit = filter =>
  call('GET', `/access/audit?${new URLSearchParams(Object.entries(filter).filter(([, value]) => value).map(([name, value]) => [name, String(value)]))}`);
