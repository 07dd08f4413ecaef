// Lock and election endpoints.
import { authorHeaders, call, callAsAdmin, json, query, readAll } from './transport.js';

export const locks = (order, limit, places, after) => call('GET', `/locks${query({ order, limit, places, after })}`);
/**
 * Loads all locks for a search. The lock with the fencing token `token`, if given, comes first and has its whole queue.
 * @param {Parameters<typeof readAll>[3]} [options]
 */
export async function findLocks(token, order, places, options) {
  const [page, exact] = await Promise.all([readAll('/locks', { order, places }, 'locks', options), token ? call('GET', `/locks?token=${token}&limit=100&places=1000`) : { locks: [] }]);
  return { ...page, locks: [...exact.locks, ...page.locks.filter(one => !exact.locks.some(({ path }) => path === one.path))] };
}

export const lock = path => call('GET', `/locks?path=${encodeURIComponent(path)}&places=1000`);
/** @param {{path: string, entry: string, token: string, reason: string, waiterOnly: boolean}} request `waiterOnly` fails if the entry holds the lock */
export const forceRelease = (request, author) => {
  const { headers, body } = json(request);
  return callAsAdmin('POST', '/locks/forced-releases', { headers: { ...headers, ...authorHeaders(author, '') }, body });
};
/** @param filters the query parameters; empty ones are omitted */
export const lockHistory = filters => call('GET', `/locks/history?${new URLSearchParams(Object.entries(filters).filter(([, value]) => value))}`);
export const deadlocks = () => call('GET', '/locks/deadlocks');
export const forcedReleases = () => call('GET', '/locks/forced-releases?limit=1000');
