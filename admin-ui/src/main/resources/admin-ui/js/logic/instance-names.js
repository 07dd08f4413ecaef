// Display names of application instances.

/** @typedef {{id: string, application?: string|null, address?: string|null}} Session */

/** Clients without a configured name default to PID@HOST. @param {string|undefined} name */
const isUnnamed = name => !name || /^\d+@/.test(name);

/** Returns the configured name, or an empty string for a default name. @param {string|undefined} name */
export const givenName = name => (isUnnamed(name) ? '' : name ?? '');

/** Strips the port. @param {string|null|undefined} address in the server's format */
export const hostOf = address => (address ?? '').replace(/^\//, '').replace(/:\d+$/, '');

/**
 * Combines the configured name, application and host. Falls back to the default name.
 * @param {string|undefined} name
 * @param {Session|undefined} session
 */
export function instanceLabel(name, session) {
  const application = givenName(session?.application ?? '');
  const names = [givenName(name), name?.startsWith(`${application}@`) ? '' : application].filter(Boolean);
  const known = names.length ? names : [name || session?.application || session?.id || ''];
  return [...new Set([...known, hostOf(session?.address)])].filter(Boolean).join(' · ');
}

/**
 * Replaces the owner of each queue entry with its display name.
 * @template {{owner?: string, session: string}} T
 * @param {T[]} entries
 * @param {Map<string, Session>} sessions
 * @return {(T & {owner: string})[]}
 */
export const withOwnerLabels = (entries, sessions) => entries.map(entry => ({ ...entry, owner: instanceLabel(entry.owner, sessions.get(entry.session)) || entry.session }));

/**
 * Shortens each client's name to its first part, if the results are unique.
 * @param {{owner?: string, session: string}[]} clients
 */
export function shortNames(clients) {
  const whole = clients.map(one => one.owner || one.session);
  const short = whole.map(name => name.split(' · ')[0]);
  return new Set(short).size === short.length ? short : whole;
}
