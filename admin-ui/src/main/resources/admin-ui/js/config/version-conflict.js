// Detects writes that failed because of a concurrent update.
import { currentValue } from '../hooks/live-values.js';

const CHANGED_SINCE = 'urn:latchkey:problem:changed-since';

/** Whether an error is a version conflict, on one key or several. @param {any} e */
export const isVersionConflict = e => e.status === 412 || e.body?.type === CHANGED_SINCE;

/** Runs a change. On a version conflict, returns the current version as `inTheWay`. */
export async function catchVersionConflict(ns, name, change) {
  try {
    return await change();
  } catch (e) {
    if (!isVersionConflict(e)) throw e;
    return { inTheWay: await currentValue(ns, name) };
  }
}
