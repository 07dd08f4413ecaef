// The history of gray releases, as shown in the activity feed, the release list and the version list.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { describeAudience } from '../logic/audience.js';
import { escapeInvisible } from '../logic/invisible.js';

/** A start, change, abort or promotion, with its targets. */
export function GrayEvent({ event }) {
  // The gray release of a rollout starts without targets.
  const audiences = event.rollout ? [event.action !== 'started' && event.audience] : [event.previousAudience, event.audience];
  return html`<span class="badge warn flat">${event.rollout ? t(`rollout.gray.${event.action === 'aborted' && event.author === 'server' ? 'ended' : event.action}`, { n: event.rollout }) : t(`gray.event.${event.action}`, { n: event.number })}</span>${' '}
    ${escapeInvisible(audiences.filter(Boolean).map(audience => describeAudience(audience) || t('audience.all')).join(' → '))}`;
}

/** Merges gray release events into a list of releases or versions, newest first. Events are marked by their `action`. */
export const withGrayEvents = (entries, events) => [...entries, ...events].sort((a, b) => Number(BigInt(b.zxid ?? 0) - BigInt(a.zxid ?? 0)));
