// The beginnings of the values in a list of keys.
import { html, signal, useEffect, useMemo } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { preview, PREVIEW_BYTES_MAX, fetchRanges } from '../logic/preview.js';
import { isAudited } from './read-audit.js';

const markOf = one => `${one.version} ${one.timeMs}`;

/**
 * What is known of the values on a page, by key: each is asked for once, and again when it has changed. Where the audit trail tells
 * who reads values, a list reads none.
 * @param {any[]|undefined} keys as the server tells them @param {string|undefined} start the key before them
 */
export function useValuePreviews(ns, keys, start) {
  // a signal draws the cells anew, and not the whole table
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
    ask().catch(() => {}); // the list asks again soon, and tells what fails
    return () => { gone = true; };
  }, [keys, known]);
  return known;
}

/** @param one of the list @param known what `useBriefs` has found */
export function ValuePreview({ one, known }) {
  const size = one.bytes === undefined ? '' : t('key.size', { n: formatNumber(one.bytes) });
  const { text, word } = (known.count.value && known.values.get(one.key)) || {};
  const told = known.audited.value ? t('brief.audited') : one.bytes > PREVIEW_BYTES_MAX ? t('brief.large', { n: formatNumber(one.bytes) }) : word && t(`brief.${word}`);
  return html`<td class="brief cut" title=${size}>${told ? html`<span class="quiet">${told}</span>` : html`<bdi class="mono">${text}</bdi>`}</td>`;
}
