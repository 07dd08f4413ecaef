// Rollout and scheduled release endpoints.
import { call, json, orIfAbsent, read } from './transport.js';
import { namespacePath } from './urls.js';

const rolloutsPath = ns => `${namespacePath(ns)}/rollouts`;

/** A namespace that does not exist has none. */
export const rollouts = ns => read(rolloutsPath(ns)).then(answer => answer.rollouts, orIfAbsent([]));
export const rollout = (ns, number) => read(`${rolloutsPath(ns)}/${number}`);
export const startRollout = (ns, request) => call('POST', rolloutsPath(ns), json(request));

/** Checks a plan and predicts its reach. The values are validated separately, so they are left empty. */
export const previewRollout = (ns, keys, request) => {
  const { headers, body } = json({ ...request, dryRun: true, changes: keys.map(key => ({ key, value: '' })) });
  return call('POST', rolloutsPath(ns), { headers: { ...headers, 'Latchkey-Check': 'warn' }, body });
};

/** @param {'pause'|'resume'|'abort'|'promote'|'retry'} action @return {Promise<import('./types.js').Result<'getRollout'>>} */
export const controlRollout = (ns, number, action, request) => call('POST', `${rolloutsPath(ns)}/${number}/${action}`, json(request));
