// What the reader may do, so that he is offered no more than that. The server decides, here as for the request itself.
import * as api from '../api.js';
import { me } from '../identity.js';
import { usePolled } from './requests.js';

/** @typedef {import('../logic/access.js').Decision} Decision */

/** @type {Decision} */
const YES = { allowed: true, some: true, because: '' };
/** Until the server has answered. @type {Decision} */
const NOT_YET = { allowed: false, some: false, because: '' };

const SECONDS = 60;

/** @param {string} verb @param {string} target as rules have them @return {Decision} */
export function usePermission(verb, target) {
  const free = !me.value?.signInRequired;
  const { answer, error } = usePolled(free ? null : () => api.explain(verb, target), SECONDS, [verb, target, me.value?.name]);
  if (free || error) return YES; // whoever is refused after that hears why
  return answer ?? NOT_YET;
}
