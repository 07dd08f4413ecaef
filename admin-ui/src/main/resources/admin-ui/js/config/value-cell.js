import { html } from '../../vendor/ui.js';
import { formatNumber, t } from '../i18n.js';

/**
 * A single-line value in a table cell, preceded by its actions.
 * @param {{of: string, entry: any, excerpt: [string, string, string]|null, differs: boolean, children?: any}} props `of`: column name,
 *   shown on narrow screens; `excerpt`: null for binary values
 */
export function ValueCell({ of, entry, excerpt, differs, children }) {
  if (!entry) return html`<td class="side-value quiet" data-ns=${of}>–</td>`;
  if (!excerpt) return html`<td class="side-value" data-ns=${of}>${children}${t('key.size', { n: formatNumber(entry.bytes) })}</td>`;
  const [before, part, after] = excerpt;
  return html`<td class="side-value mono cut" data-ns=${of}>${children}${before}${differs ? html`<mark>${part}</mark>` : part}${after}</td>`;
}
