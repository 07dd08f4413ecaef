// Changes name the version that the reader has seen. Somebody may have been faster.
import { currentValue } from '../hooks/live-values.js';

const CHANGED_SINCE = 'urn:latchkey:problem:changed-since';

/** Whether a change was refused because somebody was faster: of one key, or of several. @param {any} e */
export const isVersionConflict = e => e.status === 412 || e.body?.type === CHANGED_SINCE;

/** Does it, or gives the version that is in the way. */
export async function catchVersionConflict(ns, name, change) {
  try {
    return await change();
  } catch (e) {
    if (!isVersionConflict(e)) throw e;
    return { inTheWay: await currentValue(ns, name) };
  }
}
