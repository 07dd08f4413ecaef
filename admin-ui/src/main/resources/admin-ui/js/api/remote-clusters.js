// Remote cluster endpoints, proxied by this server. The user's permissions in the remote cluster apply.
import { call, json, Problem, remoteTokens, send } from './transport.js';
import { clusterPath } from './urls.js';

export const remoteClusters = () => call('GET', '/clusters');
export const remoteIdentity = cluster => send('GET', `${clusterPath(cluster)}/me`);
export const remoteNamespaces = cluster => send('GET', `${clusterPath(cluster)}/namespaces`);

/** @param {string} cluster @param {string} user empty if `password` is an access token @param {string} password */
export async function signInToCluster(cluster, user, password) {
  const at = clusterPath(cluster);
  remoteTokens.delete(at);
  if (user) {
    await send('POST', `${at}/sign-in`, json({ user, password }));
    return;
  }
  remoteTokens.set(at, password.replace(/[^ -~]/g, '?'));
  if ((await remoteIdentity(cluster)).signedIn) return;
  remoteTokens.delete(at);
  throw new Problem(401, {});
}

export async function signOutOfCluster(cluster) {
  remoteTokens.delete(clusterPath(cluster));
  await send('POST', `${clusterPath(cluster)}/sign-out`, json({}));
}

export async function signOutOfClusters() {
  const { clusters } = await send('GET', '/clusters');
  await Promise.allSettled(clusters.map(one => signOutOfCluster(one.name)));
}
