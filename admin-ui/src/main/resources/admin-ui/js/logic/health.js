// Derives the health badge from the cluster status. The worst known condition wins.

/** @typedef {{serverId: number, kind: string, role: string, state: string, address?: string, clients?: string|null, readOnly?: boolean}} Server */
/** @typedef {{serverId: number, serving: boolean, readOnly: boolean, role: string, servers: Server[], attention?: string[]}} Status */
/** @typedef {{level: 'ok'|'warn'|'bad'|'flat', word: string, values: Record<string, string|number>}} Verdict */

/** @param {Verdict['level']} level @param {string} word @param {Verdict['values']} values @return {Verdict} */
const known = (level, word, values = {}) => ({ level, word, values });
/** Message parameters that list the servers. @param {Server[]} servers */
const those = servers => ({ n: servers.length, ids: servers.map(s => s.serverId).join(', ') });

/** Whether a note reports a certain or possible deadlock. @param {string} note */
export const isDeadlock = note => /^(possible )?deadlock:/.test(note);

/** The API reports a server without a leader as synchronizing, although it has nothing to catch up with. @param {Server} server */
export const stateOf = server => (server.state === 'synchronizing' && server.role === 'LOOKING' ? 'leaderless' : server.state);

/** Returns the server's warnings, except for deadlocks and those that repeat `memberProblems`. @param {Status} status */
export const otherWarnings = status => (status.attention ?? []).filter(note => !isDeadlock(note)
  && !status.servers.some(s => s.state === 'down' && note.startsWith(`server ${s.serverId} `)));

/** Returns the problems of cluster members, worst first. @param {Status} status @return {Verdict[]} */
export function memberProblems(status) {
  const members = status.servers.filter(s => s.kind !== 'NONE');
  const down = members.filter(s => s.state === 'down');
  const behind = members.filter(s => stateOf(s) === 'synchronizing');
  const full = members.filter(s => s.readOnly);
  return [
    ...(down.length ? [known('warn', 'down', those(down))] : []),
    ...(behind.length ? [known('warn', 'behind', those(behind))] : []),
    ...(full.length ? [known('warn', 'disks', those(full))] : []),
  ];
}

/**
 * @param {Status|null} status the last status received
 * @param {(Error & {status?: number})|null} failure the error of the latest request, if it failed
 * @return {Verdict} its `word` is a message key
 */
export function clusterHealth(status, failure) {
  if (failure?.status === 403) return known('flat', 'hidden');
  if (failure) return known('bad', 'unreachable');
  if (!status) return known('warn', 'asking');
  if (!status.serving) return known('bad', 'looking');
  if (status.readOnly) return known('bad', 'disk');
  const noted = status.attention?.length ?? 0;
  const deadlocks = status.attention?.filter(isDeadlock) ?? [];
  const certain = deadlocks.filter(note => note.startsWith('deadlock:')).length;
  return memberProblems(status)[0] ?? (certain ? known('warn', 'deadlocks', { n: certain })
    : deadlocks.length ? known('warn', 'possibleDeadlocks', { n: deadlocks.length }) : noted ? known('warn', 'attention', { n: noted }) : known('ok', 'serving', { id: status.serverId }));
}
