// API URLs. The shared worker imports this module, so it must not depend on the DOM.

// This file is served from as-of-VERSION/js/api. The URL is relative because a proxy may add a path prefix.
export const API_ROOT = new URL('../../../api/v1', import.meta.url).href;

/** @param {string} cluster name of a remote cluster */
export const clusterPath = cluster => `/clusters/${encodeURIComponent(cluster)}`;

/** A remote namespace is named CLUSTER/NAMESPACE; namespace names cannot contain a slash. @param {string} ns */
export function namespacePath(ns) {
  const [name, cluster] = ns.split('/').reverse();
  return `${cluster ? clusterPath(cluster) : ''}/namespaces/${encodeURIComponent(name)}`;
}

/** Opens the change stream of a namespace. The browser resumes it after a disconnect. @param {string} ns */
export const openEventStream = ns => new EventSource(`${API_ROOT}${namespacePath(ns)}/events`);
