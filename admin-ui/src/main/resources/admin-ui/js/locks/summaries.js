// One-line summaries of locks and deadlocks.
import { html } from '../../vendor/ui.js';
import { formatDuration, formatNumber, t } from '../i18n.js';

function holderText({ lock, holders, now }) {
  if (lock.kind === 'SEMAPHORE') return t('locks.told.permits', { n: formatNumber(lock.held) });
  if (lock.held > 1) return t('locks.told.several', { n: formatNumber(lock.held) });
  const [first] = holders;
  if (!first) return t('locks.told.nobody');
  if (first.mode === 'DELAY') return t(first.minHoldUntilMs ? 'locks.told.minHold' : 'locks.told.lost', { owner: first.owner });
  const values = { owner: first.owner.split(' · ')[0], time: first.heldSinceMs ? formatDuration(now - first.heldSinceMs) : '' };
  return values.time ? t('locks.told.since', values) : t('locks.told.has', values);
}

/** @param holders with display names @param now server time */
export const LockSummary = ({ lock, holders, now }) => html`<h2 id="told" class="verdict">${
  t(lock.waiting ? 'locks.told.waiting' : 'locks.told.alone', { who: holderText({ lock, holders, now }), n: formatNumber(lock.waiting) })}</h2>`;

/** @param {{names: string[]}} props each client waits for the next, and the last for the first */
export const DeadlockSummary = ({ names }) => html`<h2>${names.length === 2 ? t('deadlock.two', { one: names[0], two: names[1] })
  : t('deadlock.circle', { names: [...names, names[0]].join(' → ') })}</h2>`;
