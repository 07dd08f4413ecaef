// Summaries of delivery reports.

/**
 * @typedef {'applied'|'unconfirmed'|'gray'|'pending'|'restart'|'refused'|'overridden'|'offline'} State
 * @typedef {{key: string, release: number, value?: string}} GrayValue a value that an instance received from a gray release
 * @typedef {{state: string, zxid: string, application: string, instance: string, address: string, labels: Record<string, string>,
 *   grayValues?: GrayValue[]}} Client
 */

/** In progress bar order. Newer servers may report additional states. @type {State[]} */
export const STATES = ['applied', 'unconfirmed', 'gray', 'pending', 'restart', 'refused', 'overridden', 'offline'];

/** Whether the client has bound the published value, confirmed or not. @param {{state: string}} client */
export const hasPublished = ({ state }) => state === 'applied' || state === 'unconfirmed';

/** @param {string} state @return {state is State} */
export const isKnownState = state => /** @type {string[]} */ (STATES).includes(state);

/**
 * Returns the non-zero instance count of each state, with unknown states last.
 * @param {Record<string, any>} report a count per state, and `clients`
 * @return {[state: string, n: number][]}
 */
export function countByState(report) {
  /** @type {Map<string, number>} */
  const all = new Map(STATES.map(state => [state, report[state] ?? 0]));
  for (const { state } of /** @type {Client[]} */ (report.clients ?? [])) if (!isKnownState(state)) all.set(state, (all.get(state) ?? 0) + 1);
  return [...all].filter(([, n]) => n > 0);
}

/** @param {Record<string, any>} report */
export const totalCount = report => countByState(report).reduce((sum, [, n]) => sum + n, 0);

/** Maximum length of an inline value. */
const SHORT = 40;

/** @param {{value?: string|null, encoding?: string}|undefined} content @return {string} empty if the value is too long or binary */
export const inlineValue = content => (typeof content?.value === 'string' && content.encoding !== 'base64' && content.value.length <= SHORT && !/[\n\r\0]/.test(content.value)
  ? content.value : '');

/**
 * Groups the instances on a gray value by their effective release, largest group first.
 * @param {Client[]} clients
 * @return {{release: number, n: number, value?: string}[]}
 */
export function groupByGrayRelease(clients) {
  /** @type {Map<number, {release: number, n: number, value?: string}>} */
  const all = new Map();
  for (const { state, grayValues = [] } of clients) {
    if (state !== 'gray' || !grayValues.length) continue;
    // with several keys, there is no single value to show
    const { release, value } = grayValues[0];
    const group = all.get(release) ?? { release, n: 0, value };
    all.set(release, { release, n: group.n + 1, value: grayValues.length === 1 && group.value === value ? value : undefined });
  }
  return [...all.values()].sort((a, b) => b.n - a.n || a.release - b.release);
}

/**
 * Returns the gray releases that share a key with `release` and take precedence over it.
 * @template {{number: number, priority: number, keys: {key: string}[]}} T
 * @param {T} release
 * @param {T[]} all
 * @return {T[]}
 */
export const overridingReleases = (release, all) => all.filter(other => (other.priority - release.priority || other.number - release.number) > 0
  && other.keys.some(({ key }) => release.keys.some(one => one.key === key)));

/**
 * Returns the version of a key as of an instance's last zxid, or null if that predates the history.
 * @param {{zxid: string, version: number}[]} revisions newest first
 * @param {string} zxid
 */
export const heldVersion = (revisions, zxid) => revisions.find(revision => BigInt(revision.zxid) <= BigInt(zxid))?.version ?? null;

/** Returns the clients that subscribe to any of the keys. @template {{prefix: string}} T @param {T[]} clients @param {string[]} keys @return {T[]} */
export const subscribersOf = (clients, keys) => clients.filter(({ prefix }) =>
  keys.some(key => !prefix || key === prefix || key.startsWith(`${prefix}/`)));

/**
 * Returns the label names and values in use, sorted.
 * @param {Client[]} clients
 * @return {[name: string, values: string[]][]}
 */
export function labelsOf(clients) {
  /** @type {Map<string, Set<string>>} */
  const all = new Map();
  for (const client of clients) {
    for (const [name, value] of Object.entries(client.labels)) all.set(name, (all.get(name) ?? new Set()).add(value));
  }
  return [...all].map(([name, values]) => /** @type {[string, string[]]} */ ([name, [...values].sort()])).sort(([a], [b]) => (a < b ? -1 : 1));
}
