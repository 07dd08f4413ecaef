// The namespace list, and the drafts, gray releases and formats of a namespace.
import { html, signal, useEffect } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { link, toast } from '../state.js';

/** @typedef {{name: string, color?: string, description?: string, review?: boolean}} Namespace */

/** Null until loaded. */
export const namespaces = signal(/** @type {Namespace[]|null} */ (null));

/** Why the last load has failed. */
export const namespacesError = signal(/** @type {Error|null} */ (null));

export const loadNamespaces = () => api.namespaces()
  .then(answer => { namespaces.value = answer.namespaces; namespacesError.value = null; })
  .catch(e => { namespacesError.value = e; toast(e.message, 'bad'); });

export function useNamespaces() {
  useEffect(() => { loadNamespaces(); }, []);
  return namespaces.value;
}

/**
 * A remote cluster. Its `namespaces` are named CLUSTER/NAMESPACE; `identity` is the user's identity there, or `error` is set.
 * @typedef {{name: string, address: string, namespaces: Namespace[], identity?: any, error?: any}} Cluster
 */
export const remoteClusters = signal(/** @type {Cluster[]} */ ([]));

/** @param {string} name @return {Namespace|undefined} */
export const namespaceOf = name => [...(namespaces.value ?? []), ...remoteClusters.value.flatMap(cluster => cluster.namespaces)].find(ns => ns.name === name);
export const colorOf = name => namespaceOf(name)?.color || undefined;

/** Returns the URL of a namespace or key, which may be in a remote cluster. @param {string} ns @param {string[]} key */
export function namespaceUrl(ns, ...key) {
  const [name, cluster] = ns.split('/').reverse();
  return (cluster ? `${remoteClusters.value.find(one => one.name === cluster)?.address}/` : '') + link('config', name, ...key);
}

export const NamespaceLink = ({ ns }) => html`<a class="ns" data-color=${colorOf(ns)} href=${namespaceUrl(ns)}>${ns}</a>`;

const STORED = 'latchkey.namespace';
export const lastNamespace = () => localStorage.getItem(STORED) ?? '';
export const rememberNamespace = name => localStorage.setItem(STORED, name);

const POLL_S = 5;

const NONE = /** @type {any[]} */ ([]);

/** Polls the drafts, gray releases, active or failed rollouts, rejected values and formats of a namespace. `refresh` reloads them immediately. */
export function useNamespaceState(ns) {
  const load = async () => {
    const [drafts, gray, attention, formats] = await Promise.all([api.drafts(ns), api.grayReleases(ns), api.attention(ns), api.formats(ns).catch(e => { if (e.status !== 403) throw e; })]);
    return { ...drafts, ...gray, ...attention, formats };
  };
  const { answer, error, refresh } = usePolled(ns ? load : null, POLL_S, [ns]);
  return {
    drafts: answer?.drafts ?? NONE, gray: answer?.gray ?? NONE, rollouts: answer?.rollouts ?? NONE, rejected: answer?.rejected ?? NONE,
    crashes: answer?.crashes ?? NONE, formats: answer?.formats ?? null, answer: answer ?? (!ns && namespaces.value), error: error ?? namespacesError.value, refresh,
  };
}

/** @typedef {ReturnType<typeof useNamespaceState>} NamespaceState */

/** Returns what is pending or wrong for a key. @param {NamespaceState} nsState @param {string} key */
export function flagsOf(nsState, key) {
  const includes = change => change.keys.some(one => one.key === key);
  return {
    draft: nsState.drafts.find(draft => draft.key === key),
    gray: nsState.gray.filter(release => !release.rollout && includes(release)),
    rollouts: nsState.rollouts.filter(includes),
    crashed: nsState.crashes.find(crash => crash.keys.includes(key))?.instances ?? 0,
    rejected: nsState.rejected.find(one => one.key === key)?.instances ?? 0,
  };
}

const DISMISSED = 'latchkey.dismissed';
const DISMISSED_MAX = 200;
/** The ended rollouts that were closed in this browser. */
const dismissed = signal(localStorage.getItem(DISMISSED)?.split('\n') ?? []);
const idOf = ({ namespace, number, timeMs }) => `${namespace} ${number} ${timeMs}`;
export const isDismissed = rollout => dismissed.value.includes(idOf(rollout));

export function dismiss(rollout) {
  dismissed.value = [...dismissed.value, idOf(rollout)].slice(-DISMISSED_MAX);
  localStorage.setItem(DISMISSED, dismissed.value.join('\n'));
}
