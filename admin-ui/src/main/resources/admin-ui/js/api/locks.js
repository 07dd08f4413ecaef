// Lock and election endpoints.
import { callAsAdmin, call, json, authorHeaders } from './transport.js';

export const locks = (order, limit, places) => call('GET', `/locks?order=${order}&limit=${limit}&places=${places}`);
export const lock = path => call('GET', `/locks?path=${encodeURIComponent(path)}&places=1000`);
export const forceRelease = (path, entry, token, reason, author) => {
  const { headers, body } = json({ path, entry, token, reason });
  return callAsAdmin('POST', '/locks/forced-releases', { headers: { ...headers, ...authorHeaders(author, '') }, body });
};
export const deadlocks = () => call('GET', '/locks/deadlocks');
export const forcedReleases = () => call('GET', '/locks/forced-releases?limit=20');
