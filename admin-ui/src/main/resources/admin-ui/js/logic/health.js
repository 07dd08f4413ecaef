// Derives the state of the servers from the cluster status.
/** @import { Schema } from '../api/types.js' */

/** @typedef {Pick<Schema<'Server'>, 'serverId'|'kind'|'role'|'state'|'readOnly'|'behindSeconds'|'diskHangs'>} Server */
/** @typedef {Pick<Schema<'Cluster'>, 'serving'|'readOnly'|'attention'|'warnings'> & {servers: Server[]}} Status */
/** `word` completes a `health.` message key. @typedef {{level: 'ok'|'warn'|'bad'|'flat', word: string, values: Record<string, string|number>}} Verdict */

/** @param {Verdict['level']} level @param {string} word @param {Verdict['values']} values @return {Verdict} */
export const verdictOf = (level, word, values = {}) => ({ level, word, values });

/**
 * The API reports a server without a leader as synchronizing, although it has nothing to catch up with, and a serving
 * server as up, even if it falls behind.
 * @param {Server} server
 */
export function stateOf({ state, role, behindSeconds, diskHangs }) {
  if (state === 'synchronizing' && role === 'LOOKING') return 'leaderless';
  return state === 'up' && (behindSeconds || diskHangs) ? 'synchronizing' : state;
}

/** Returns the problems of cluster members, worst first. @param {Status} status @return {Verdict[]} */
export function memberProblems(status) {
  const members = status.servers.filter(server => server.kind !== 'NONE');
  return Object.entries({
    down: members.filter(server => server.state === 'down'),
    behind: members.filter(server => stateOf(server) === 'synchronizing'),
    disks: members.filter(server => server.readOnly),
  })
    .filter(([, servers]) => servers.length)
    .map(([word, servers]) =>
      verdictOf('warn', word, { n: servers.length, ids: servers.map(server => server.serverId).join(', ') }),
    );
}

/**
 * Returns the worst condition of the servers.
 * @param {Status|null} status the last status received
 * @param {(Error & {status?: number})|null} failure the error of the latest request, if it failed
 * @return {Verdict}
 */
export function clusterHealth(status, failure) {
  if (failure?.status === 403) return verdictOf('flat', 'hidden');
  if (failure) return verdictOf('bad', 'unreachable');
  if (!status) return verdictOf('flat', 'asking');
  if (!status.serving) return verdictOf('bad', 'looking');
  if (status.readOnly) return verdictOf('bad', 'disk');
  return memberProblems(status)[0] ?? verdictOf('ok', 'serving');
}
