// What the lists of locks have in common.
import { html } from '../../vendor/ui.js';
import { formatRecent, t } from '../i18n.js';
import { Age } from '../components/age.js';

export const LockKind = ({ lock }) => {
  if (lock.kind === 'ELECTION') return html` <span class="badge flat">${t('locks.election')}</span>`;
  return lock.kind === 'OTHER' ? html` <span class="badge flat">${t('locks.other')}</span>` : null;
};

/** @param names keys of the dictionaries, behind `locks.` @param last of the column with the buttons */
export const TableHead = ({ names, last }) => html`<thead><tr>
  ${names.map(x => html`<th scope="col">${t(`locks.${x}`)}</th>`)}
  ${last && html`<th scope="col"><span class="unseen">${last}</span></th>`}</tr></thead>`;

/**
 * Since when somebody holds a lock. A server that has started since only knows that it was before.
 * @param answer of the server, with its clock @param at the reader's clock then
 */
export function HeldSince({ entry, answer, at }) {
  if (entry.heldSinceMs) return html`<${Age} ms=${entry.heldSinceMs} now=${answer.nowMs} at=${at} />`;
  return answer.knownSinceMs ? html`<span class="whole">${t('locks.before', { time: formatRecent(answer.knownSinceMs) })}</span>` : '–';
}
