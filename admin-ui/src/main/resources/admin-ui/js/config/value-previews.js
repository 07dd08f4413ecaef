// Value previews for the key table.
import { html, signal, useEffect, useMemo } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { preview, PREVIEW_BYTES_MAX, fetchRanges } from '../logic/preview.js';
import { isAudited } from './read-audit.js';

const markOf = one => `${one.version} ${one.timeMs}`;

/**
 * Loads the values of the listed keys, once per version. Loads nothing if reads are audited.
 * @param {any[]|undefined} keys key metadata in server order
 * @param {string|undefined} start the key that precedes them
 */
export function useValuePreviews(ns, keys, start) {
  // signals re-render only the cells, not the whole table
  const known = useMemo(() => ({ audited: signal(false), values: new Map(), count: signal(0) }), [ns]);
  useEffect(() => {
    let gone = false;
    const ask = async () => {
      known.audited.value = await isAudited(ns);
      const marks = new Map(keys?.map(one => [one.key, markOf(one)]));
      const isNew = one => one.bytes <= PREVIEW_BYTES_MAX && known.values.get(one.key)?.mark !== markOf(one);
      for (const run of known.audited.value ? [] : fetchRanges(keys ?? [], start ?? '', isNew)) {
        if (gone) return;
        const { entries } = await api.valuesAfter(ns, run);
        for (const entry of entries) known.values.set(entry.key, { mark: marks.get(entry.key), ...preview(entry) });
        known.count.value++;
      }
    };
    ask().catch(() => {}); // the table's own polling retries and reports errors
    return () => { gone = true; };
  }, [keys, known]);
  return known;
}

/** @param one key metadata @param known the result of `useValuePreviews` */
export function ValuePreview({ one, known }) {
  const size = one.bytes === undefined ? '' : t('key.size', { n: formatNumber(one.bytes) });
  const { text, word } = (known.count.value && known.values.get(one.key)) || {};
  const told = known.audited.value ? t('brief.audited') : one.bytes > PREVIEW_BYTES_MAX ? t('brief.large', { n: formatNumber(one.bytes) }) : word && t(`brief.${word}`);
  return html`<td class="brief cut" title=${size}>${told ? html`<span class="quiet">${told}</span>` : html`<bdi class="mono">${text}</bdi>`}</td>`;
}
