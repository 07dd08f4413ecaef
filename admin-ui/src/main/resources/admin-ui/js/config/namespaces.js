// The namespace list, and the drafts, gray releases and formats of a namespace.
import { html, signal, useEffect } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { link, toast } from '../state.js';

/** @typedef {{name: string, color?: string, description?: string, review?: boolean}} Namespace */

/** Null until loaded. */
export const namespaces = signal(/** @type {Namespace[]|null} */ (null));

export const loadNamespaces = () => api.namespaces()
  .then(answer => { namespaces.value = answer.namespaces; })
  .catch(e => toast(e.message, 'bad'));

export function useNamespaces() {
  useEffect(() => { loadNamespaces(); }, []);
  return namespaces.value;
}

/**
 * A remote cluster. Its `namespaces` are named CLUSTER/NAMESPACE; `who` is the user's identity there, or `error` is set.
 * @typedef {{name: string, address: string, namespaces: Namespace[], who?: any, error?: any}} Cluster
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

/** Polls the drafts, gray releases, active rollouts and formats of a namespace. `refresh` reloads them immediately. */
export function useNamespaceState(ns) {
  const ask = async () => {
    const [{ drafts }, { gray }, rollouts, formats] = await Promise.all([api.drafts(ns), api.grayReleases(ns), api.rollouts(ns), api.formats(ns)]);
    return { drafts, gray, rollouts: rollouts.filter(rollout => rollout.active), formats };
  };
  const { answer, refresh } = usePolled(ns ? ask : null, POLL_S, [ns]);
  return { drafts: answer?.drafts ?? [], gray: answer?.gray ?? [], rollouts: answer?.rollouts ?? [], formats: answer?.formats ?? null, refresh };
}

/** @typedef {ReturnType<typeof useNamespaceState>} NamespaceState */

/** Returns the draft and the gray releases of a key. @param {NamespaceState} nsState @param {string} key */
export const flagsOf = (nsState, key) => ({
  draft: nsState.drafts.find(draft => draft.key === key),
  gray: nsState.gray.filter(release => release.keys.some(one => one.key === key)),
});

/** Returns the active rollouts that include a key. @param {NamespaceState} nsState @param {string} key */
export const rolloutsOf = (nsState, key) => nsState.rollouts.filter(rollout => rollout.keys.some(one => one.key === key));
