// The holds that ended last. Most locks are held too briefly to appear among the locks in use.
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';

/** @import { Result } from '../api/types.js' */
/** @typedef {Result<'listLockHistory'>} History */

const SHOWN = 10;
/** The server reads every history file of the requested period, so only the end of the history is polled often. */
const ALL_SECONDS = 60;
const RECENT_SECONDS = 3;
const RECENT_MS = 2 * ALL_SECONDS * 1000;

/** @type {(filters: {fromMs?: number}) => Promise<History>} */
const load = api.lockHistory;

/**
 * Returns the latest holds that the user may read, which are absent until they are loaded.
 * @param {number} clockOffsetMs the server's time minus the browser's
 */
export function useLatestHolds(clockOffsetMs) {
  const all = usePolled(() => load({}), ALL_SECONDS);
  const recent = usePolled(() => load({ fromMs: Date.now() + clockOffsetMs - RECENT_MS }), RECENT_SECONDS);
  if (!all.answer) return { error: all.error, refresh: all.refresh };
  const ended = [all, recent].flatMap(({ answer }) => answer?.holds ?? []).filter(hold => hold.outcome !== 'HELD');
  const holds = [...new Map(ended.map(hold => [hold.token + hold.path, hold])).values()]
    .sort((a, b) => (b.endMs ?? 0) - (a.endMs ?? 0))
    .slice(0, SHOWN);
  return { holds };
}
