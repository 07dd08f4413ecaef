// Rollout and scheduled release endpoints.
import { call, json } from './transport.js';
import { namespacePath } from './urls.js';

const rolloutsPath = ns => `${namespacePath(ns)}/rollouts`;

/** During a rolling upgrade, a load balancer can route the request to a server that predates rollouts. */
export const rollouts = ns => call('GET', rolloutsPath(ns)).then(answer => answer.rollouts, e => {
  if (e.status === 404) return [];
  throw e;
});

export const rollout = (ns, number) => call('GET', `${rolloutsPath(ns)}/${number}`);
export const startRollout = (ns, request) => call('POST', rolloutsPath(ns), json(request));
export const pauseRollout = (ns, number, author) => call('POST', `${rolloutsPath(ns)}/${number}/pause`, json({ author }));
export const abortRollout = (ns, number, author) => call('POST', `${rolloutsPath(ns)}/${number}/abort`, json({ author }));
/** Resuming can accept a failed step, so it is conditional on the version that the user saw. */
export const resumeRollout = (ns, number, version, author) => call('POST', `${rolloutsPath(ns)}/${number}/resume`, json({ version, author }));
