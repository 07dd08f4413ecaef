import * as api from '../api.js';

const ASKED_AGAIN_MS = 60_000;
const known = new Map();

/** Whether reads in a namespace are audited. If so, lists must not load values. @return {Promise<boolean>} */
export function isAudited(ns) {
  if (!known.has(ns)) {
    known.set(ns, api.settings(ns).then(settings => Boolean(settings.auditReads)));
    setTimeout(() => known.delete(ns), ASKED_AGAIN_MS);
  }
  return known.get(ns);
}
