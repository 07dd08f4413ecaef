// Summaries of delivery reports.
import { sortNaturally } from './keys.js';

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

/**
 * Groups the instances on a gray value by their effective release, largest group first.
 * @param {Client[]} clients
 * @return {{release: number, n: number}[]}
 */
export function groupByGrayRelease(clients) {
  /** @type {Map<number, {release: number, n: number}>} */
  const all = new Map();
  for (const { state, grayValues = [] } of clients) {
    if (state !== 'gray' || !grayValues.length) continue;
    const { release } = grayValues[0];
    all.set(release, { release, n: (all.get(release)?.n ?? 0) + 1 });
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
 * @param {{labels: Record<string, string>}[]} clients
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

/** @typedef {{instance: string, address: string, prefix: string}} Subscription */

/**
 * Returns the subscribers that receive a release. An instance does not receive it if gray releases override all of the keys that it subscribes to.
 * @template {Subscription} T
 * @param {T[]} subscribers @param {string[]} keys @param {{keys: {key: string}[], clients: Subscription[]}[]} gray
 */
export const recipientsOf = (subscribers, keys, gray) => subscribers.filter(client => {
  const overridden = gray.filter(release => release.clients.some(one => one.instance === client.instance && one.address === client.address))
    .flatMap(release => release.keys.map(({ key }) => key));
  return subscribersOf([client], keys.filter(key => !overridden.includes(key))).length > 0;
});

/** Returns the distinct instance names of each application, sorted. @param {{application: string, instance: string}[]} clients @return {[string, string[]][]} */
export const byApplication = clients => [...new Set(clients.map(client => client.application))].sort()
  .map(application => [application, sortNaturally([...new Set(clients.filter(client => client.application === application).map(client => client.instance))])]);
