// Instances of applications, as people know them.

/** @typedef {{id: string, application?: string|null, address?: string|null}} Session */

/** What a client calls itself if nobody has named it: its process and machine. @param {string|undefined} name */
const isUnnamed = name => !name || /^\d+@/.test(name);

/** The name that people gave an instance, if they did. @param {string|undefined} name */
export const givenName = name => (isUnnamed(name) ? '' : name ?? '');

/** What an application is called, whichever instance of it: that of `checkout@pod-9` is `checkout`. @param {string|null|undefined} name */
export const applicationOf = name => (isUnnamed(name ?? '') ? name ?? '' : (name ?? '').replace(/(?<=.)@.*$/s, ''));

/** Without the port. @param {string|null|undefined} address as servers write it */
export const hostOf = address => (address ?? '').replace(/^\//, '').replace(/:\d+$/, '');

/**
 * By the name that it was given, its application and address; by process and machine if it has no name.
 * @param {string|undefined} name @param {Session|undefined} session
 */
export function instanceLabel(name, session) {
  const names = [givenName(name), givenName(session?.application ?? '')].filter(Boolean);
  const known = names.length ? names : [name || session?.application || session?.id || ''];
  return [...new Set([...known, hostOf(session?.address)])].filter(Boolean).join(' · ');
}

/**
 * Entries of queues whose owners are told in this way.
 * @template {{owner?: string, session: string}} T
 * @param {T[]} entries @param {Map<string, Session>} sessions
 * @return {(T & {owner: string})[]}
 */
export const withOwnerLabels = (entries, sessions) => entries.map(entry => ({ ...entry, owner: instanceLabel(entry.owner, sessions.get(entry.session)) || entry.session }));
