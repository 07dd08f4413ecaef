// Where the API is. Workers know it too, and nothing else of this page.

// This file is at as-of-VERSION/js/api. A proxy may serve all of it below a path of its own.
export const API_ROOT = new URL('../../../api/v1', import.meta.url).href;

/** @param {string} cluster another one */
export const clusterPath = cluster => `/clusters/${encodeURIComponent(cluster)}`;

/** That of another cluster is called CLUSTER/NAMESPACE: no namespace has a slash in its name. @param {string} ns */
export function namespacePath(ns) {
  const [name, cluster] = ns.split('/').reverse();
  return `${cluster ? clusterPath(cluster) : ''}/namespaces/${encodeURIComponent(name)}`;
}

/** The changes of a namespace as they happen; the browser resumes the stream where it broke off. @param {string} ns */
export const openEventStream = ns => new EventSource(`${API_ROOT}${namespacePath(ns)}/events`);
