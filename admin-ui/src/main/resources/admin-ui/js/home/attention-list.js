// The rollouts, rejected values, review requests and schedules of all namespaces.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { isDismissed } from '../config/namespaces.js';
import { DraftState, RolloutCause, rolloutName, RolloutState } from '../config/rollout-summary.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, formatZonedTime, t } from '../i18n.js';
import { isScheduled } from '../logic/rollout.js';
import { link } from '../state.js';
import { keyNames } from './release-summary.js';

const POLL_S = 3;

export const usePendingWork = () => usePolled(() => api.attention(), POLL_S);

const Item = ({ icon, tone, href, name, children }) => html`<li class=${tone}><${Icon} name=${icon} /><a href=${href}>${name}</a>${children}</li>`;

function Rollout({ rollout }) {
  const { namespace, active, keys, outcome, at, step, steps } = rollout;
  return html`<${Item} icon=${isScheduled(rollout) ? 'wait' : 'gray'} tone=${!active ? 'bad' : outcome ? '' : 'plain'} href=${link('config', namespace)} name=${`${namespace}: ${rolloutName(rollout)}`}>
    <${RolloutState} rollout=${rollout} /><span class="mono">${keyNames({ changed: keys.length, keys: keys.map(one => one.key) })}</span>
    <span>${outcome?.cause ? html`<${RolloutCause} event=${outcome} />` : isScheduled(rollout) ? formatZonedTime(Date.parse(at))
      : active && t('rollout.step', { n: Math.max(1, step), all: steps.length })}</span></${Item}>`;
}

/** List items, most urgent first. */
export function PendingWork({ work: { rollouts, rejected, reviews, unknown } }) {
  if (unknown) return html`<li><${Icon} name="warning" /><span>${t('pending.unknown')}</span></li>`;
  const some = matches => rollouts.filter(matches).map(rollout => html`<${Rollout} rollout=${rollout} />`);
  return html`${some(rollout => !rollout.active && !isDismissed(rollout))}
    ${rejected.map(({ namespace, key, instances }) => html`<${Item} icon="refused" tone="bad" href=${`${link('config', namespace, key)}?tab=delivery`} name=${`${namespace}/${key}`}>
      <span>${t('home.rejected', { n: formatNumber(instances) })}</span></${Item}>`)}
    ${some(rollout => rollout.active && !isScheduled(rollout))}
    ${reviews.map(draft => html`<${Item} icon="review" tone=${draft.actions.includes('approve') ? '' : 'plain'} href=${`${link('config', draft.namespace)}?tab=drafts`}
      name=${t('home.review', { ns: draft.namespace, author: draft.author, n: draft.drafts })}><${DraftState} draft=${draft} />${draft.comment && html`<span>“${draft.comment}”</span>`}</${Item}>`)}
    ${rollouts.filter(isScheduled).sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).map(rollout => html`<${Rollout} rollout=${rollout} />`)}`;
}
