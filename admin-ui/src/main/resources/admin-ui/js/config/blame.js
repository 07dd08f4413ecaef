// Blame view: the author and time of each line.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { Skeleton } from '../components/skeleton.js';
import { useReveal } from '../components/value.js';
import { t } from '../i18n.js';
import { blame } from '../logic/blame.js';
import { isText } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { LINE_END } from '../logic/lines.js';
import { maskSecrets } from '../logic/secrets.js';

/** Maximum number of versions to load. */
const READ_MAX = 50;

/** @param revisions newest first; the lines of the newest are shown */
export function Blame({ ns, name, revisions }) {
  const [attributed, setAttributed] = useState(/** @type {ReturnType<typeof blame>|null} */ (null));
  const [error, setError] = useState(/** @type {Error|null} */ (null));
  const [revealed, reveal] = useReveal(name);
  useEffect(() => {
    let gone = false;
    const read = async () => {
      const texts = [];
      for (const { version } of revisions.slice(0, READ_MAX).reverse()) {
        if (gone) return;
        const revision = await api.revision(ns, name, version);
        texts.push({ version, text: revision.value !== null && isText(revision) ? revision.value : '' });
      }
      if (!gone) setAttributed(blame(texts));
    };
    read().catch(e => gone || setError(e));
    return () => { gone = true; };
  }, [revisions[0].version]);
  if (error) return html`<div class="banner bad" role="alert">${error.message}</div>`;
  if (!attributed) return html`<${Skeleton} />`;
  const by = new Map(revisions.map(revision => [revision.version, revision]));
  const text = attributed.map(({ line }) => line).join('');
  const [masked] = maskSecrets(name, [text]);
  const lines = (revealed ? text : masked).split(LINE_END);
  return html`${masked !== text && html`<p>${reveal}</p>`}<div class="blame" tabindex="0" role="group" aria-label=${t('history.lines')}><table><tbody>${attributed.map(({ version, orEarlier }, i) => {
    const first = i === 0 || attributed[i - 1].version !== version;
    const revision = orEarlier ? undefined : by.get(version);
    return html`<tr class=${first ? 'first' : ''} title=${revision?.comment}><td class="quiet">${first && (orEarlier ? t('history.orEarlier', { version }) : html`${version} ${revision?.author}`)}</td>
      <td class="quiet">${first && revision && html`<${Age} ms=${revision.timeMs} />`}</td><td class="num quiet">${i + 1}</td><td>${escapeInvisible(lines[i] ?? '')}</td></tr>`;
  })}</tbody></table></div>`;
}
