// Components shared by the lock tables.
import { html } from '../../vendor/ui.js';
import { Age, clock } from '../components/age.js';
import { formatDuration, formatRecent, t } from '../i18n.js';

const KINDS = { ELECTION: 'locks.election', SEMAPHORE: 'locks.semaphore', OTHER: 'locks.other' };

export const LockKind = ({ lock }) => lock.kind in KINDS && html` <span class="badge flat">${t(KINDS[lock.kind])}</span>`;

/** @param names message keys, without the `locks.` prefix @param last heading of the actions column */
export const TableHead = ({ names, last }) => html`<thead><tr>
  ${names.map(x => html`<th scope="col">${t(`locks.${x}`)}</th>`)}
  ${last && html`<th scope="col"><span class="unseen">${last}</span></th>`}</tr></thead>`;

/**
 * When a lock was granted. A server that started after the grant knows only an upper bound.
 * @param answer the response, which includes the server time
 * @param at browser time of the response
 */
export function HeldSince({ entry, answer, at }) {
  if (entry.heldSinceMs) return html`<${Age} ms=${entry.heldSinceMs} now=${answer.nowMs} at=${at} />`;
  return answer.knownSinceMs ? html`<span class="whole">${t('locks.before', { time: formatRecent(answer.knownSinceMs) })}</span>` : '–';
}

/** The remaining time of an entry's minimum hold, if it has one. */
export function MinHold({ entry, answer, at }) {
  const left = entry.minHoldUntilMs ? entry.minHoldUntilMs - answer.nowMs - Math.max(0, clock.value - at) : 0;
  return left > 0 ? html` <span class="badge flat">${t('locks.minHold', { time: formatDuration(left) })}</span>` : null;
}

/** A fencing token in decimal. The tooltip has the hexadecimal form that the Java client prints. */
export const TokenCell = ({ token }) => html`<td class="mono" data-label=${t('locks.token')} title=${token && `0x${BigInt(token).toString(16)}`}>${token}</td>`;
