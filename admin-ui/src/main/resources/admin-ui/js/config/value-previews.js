// Loads the values for the key table.
import { useEffect, useMemo, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { isAudited } from './read-audit.js';

/** Lists do not load larger values. */
export const PREVIEW_BYTES_MAX = 16_384;
/** Keeps typing in the filter from starting requests for each letter. */
const DEBOUNCE_MS = 100;
const RETRY_MS = 5000;

/**
 * Loads the values of the visible keys, once per version. Loads nothing if reads are audited.
 * @param {string} ns @param {any[]} visible key metadata
 * @return {{audited: boolean, error: Error|null, valueOf: (one: any) => any}}
 */
export function useValuePreviews(ns, visible) {
  const values = useMemo(() => new Map(), [ns]);
  const [state, setState] = useState({ audited: false, error: /** @type {Error|null} */ (null) });
  const isCurrent = one => values.get(one.key)?.timeMs >= one.timeMs && values.get(one.key).version >= one.version;
  useEffect(() => {
    let stopped = false;
    const load = async () => {
      if (await isAudited(ns)) return setState({ audited: true, error: null });
      const found = await api.valuesOf(ns, visible.filter(one => one.bytes <= PREVIEW_BYTES_MAX && !isCurrent(one)).map(one => one.key));
      if (stopped) return undefined;
      for (const [key, entry] of found) values.set(key, entry);
      return setState({ audited: false, error: null });
    };
    const attempt = () => load().catch(error => {
      if (stopped) return;
      setState({ audited: false, error });
      timer = setTimeout(attempt, RETRY_MS);
    });
    let timer = setTimeout(attempt, values.size ? DEBOUNCE_MS : 0);
    return () => { stopped = true; clearTimeout(timer); };
  }, [values, visible.map(one => `${one.key} ${one.version} ${one.timeMs}`).join()]);
  // the previous version stays visible while the next one loads, so that an open input is not removed
  return { ...state, valueOf: one => values.get(one.key) };
}
