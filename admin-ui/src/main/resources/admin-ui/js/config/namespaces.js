// Namespaces: which there are, how they are marked, and what waits in one of them beside what is published.
import { html, signal, useEffect } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { link, toast } from '../state.js';

/** @typedef {{name: string, color?: string, description?: string, review?: boolean}} Namespace */

/** Null until the server has told them. */
export const namespaces = signal(/** @type {Namespace[]|null} */ (null));

export const loadNamespaces = () => api.namespaces()
  .then(answer => { namespaces.value = answer.namespaces; })
  .catch(e => toast(e.message, 'bad'));

export function useNamespaces() {
  useEffect(() => { loadNamespaces(); }, []);
  return namespaces.value;
}

/** Another cluster: its `namespaces` as they are called here, CLUSTER/NAMESPACE; who the reader is there, or why nobody can tell. @typedef {{name: string, address: string, namespaces: Namespace[], who?: any, error?: any}} Cluster */
export const remoteClusters = signal(/** @type {Cluster[]} */ ([]));

/** @param {string} name @return {Namespace|undefined} */
export const namespaceOf = name => [...(namespaces.value ?? []), ...remoteClusters.value.flatMap(cluster => cluster.namespaces)].find(ns => ns.name === name);
export const colorOf = name => namespaceOf(name)?.color || undefined;

/** The page of a namespace or key, which may be one of another cluster. @param {string} ns @param {string[]} key */
export function namespaceUrl(ns, ...key) {
  const [name, cluster] = ns.split('/').reverse();
  return (cluster ? `${remoteClusters.value.find(one => one.name === cluster)?.address}/` : '') + link('config', name, ...key);
}

/** The name of a namespace, in its colour, as a way there. */
export const NamespaceLink = ({ ns }) => html`<a class="ns" data-color=${colorOf(ns)} href=${namespaceUrl(ns)}>${ns}</a>`;

const STORED = 'latchkey.namespace';
export const lastNamespace = () => localStorage.getItem(STORED) ?? '';
export const rememberNamespace = name => localStorage.setItem(STORED, name);

const POLL_S = 5;

/** Drafts and gray releases of a namespace, and how its keys are read; `again` asks at once. */
export function useNamespaceState(ns) {
  const ask = async () => {
    const [{ drafts }, { gray }, formats] = await Promise.all([api.drafts(ns), api.grayReleases(ns), api.formats(ns)]);
    return { drafts, gray, formats };
  };
  const { answer, refresh } = usePolled(ns ? ask : null, POLL_S, [ns]);
  return { drafts: answer?.drafts ?? [], gray: answer?.gray ?? [], formats: answer?.formats ?? null, refresh };
}

/** @typedef {ReturnType<typeof useNamespaceState>} NamespaceState */

/** What stands beside the published value of a key. @param {NamespaceState} nsState @param {string} key */
export const flagsOf = (nsState, key) => ({
  draft: nsState.drafts.find(draft => draft.key === key),
  gray: nsState.gray.filter(release => release.keys.some(one => one.key === key)),
});
