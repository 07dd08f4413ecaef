// Asks the server for the user's permissions, so that the UI offers only permitted actions.
import * as api from '../api.js';
import { me } from '../identity.js';
import { usePolled } from './requests.js';

/** @typedef {import('../logic/access.js').Decision} Decision */

/** @type {Decision} */
const YES = { allowed: true, some: true, because: '' };
/** Used while loading. @type {Decision} */
const NOT_YET = { allowed: false, some: false, because: '' };

const SECONDS = 60;

/** @param {string} verb @param {string} target resource, in rule syntax @return {Decision} */
export function usePermission(verb, target) {
  const free = !me.value?.signInRequired;
  const { answer, error } = usePolled(free ? null : () => api.explain(verb, target), SECONDS, [verb, target, me.value?.name]);
  if (free || error) return YES; // on error, offer the action; the server still enforces permissions
  return answer ?? NOT_YET;
}
