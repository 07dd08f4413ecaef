// Loads the descriptions of keys, and stores those of imported, copied and renamed keys.
import { signal, useEffect, useRef } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { LENGTH_MAX, planDescriptions } from '../logic/descriptions.js';
import { toast } from '../state.js';

/** Changing a description causes no event. */
const POLL_S = 30;

/** Counts the changes that this page has made. */
const changeCount = signal(0);

/** Polls the descriptions of a namespace, or of one key. @param {string} ns @param {string} [key] */
export function useDescriptions(ns, key) {
  const polled = usePolled(() => api.descriptions(ns, key), POLL_S, [ns, key]);
  const count = changeCount.value;
  const seen = useRef(count);
  useEffect(() => {
    if (seen.current !== count) polled.refresh();
    seen.current = count;
  });
  return polled;
}

/**
 * Reports every text that it does not store in full. The values are already stored, so it never rejects.
 * @param {string} ns @param {() => Promise<[key: string, text: string][]>} load @param {boolean} overwrite
 */
async function store(ns, load, overwrite) {
  try {
    const wanted = await load();
    if (!wanted.length) return;
    const { changes, truncated, kept } = planDescriptions(wanted, await api.descriptions(ns), overwrite);
    await api.describeKeys(ns, changes);
    changeCount.value++;
    if (truncated.length)
      toast(
        t('description.truncated', { n: truncated.length, key: truncated[0], max: formatNumber(LENGTH_MAX) }),
        'bad',
      );
    if (kept.length) toast(t('description.kept', { n: kept.length, key: kept[0] }));
  } catch (error) {
    toast(t('description.failed', { reason: /** @type {Error} */ (error).message }), 'bad');
  }
}

/** @param {string} ns @param {Record<string, string>} texts by key; each key must be published or pending @param {boolean} overwrite */
export const importDescriptions = (ns, texts, overwrite) =>
  store(ns, async () => Object.entries(texts).filter(([, text]) => text), overwrite);

/** @param {string} from @param {string} to @param {string[]} keys */
export function copyDescriptions(from, to, keys) {
  const copied = new Set(keys);
  return store(to, async () => [...(await api.descriptions(from))].filter(([key]) => copied.has(key)), true);
}

/** The old name keeps its description, in case the rename is declined or rolled back. @param {string} ns @param {string} from @param {string} to */
export const describeRenamedKey = (ns, from, to) =>
  store(ns, async () => [[to, (await api.descriptions(ns, from)).get(from) ?? '']], true);
