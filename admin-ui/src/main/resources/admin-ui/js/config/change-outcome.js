// What the instances did with a change that the server has accepted.
import { html, useEffect, useRef } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ListState } from '../components/list.js';
import { OutdatedWarning } from '../components/outdated.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { totalCount } from '../logic/delivery.js';
import { closeChange, confirmChange, rollbackOf } from './change.js';
import { DeliveryProgress, InstanceTable, useDelivery } from './delivery.js';
import { GrayReleasePanel } from './gray-release.js';
import { RolloutPanel } from './rollout.js';

const GRAY_POLL_S = 1;
/** The tone and the message for the server's verdict. Any other verdict is a warning. */
const OUTCOMES = { applied: ['ok', 'applied'], pending: ['plain', 'pending'], 'no-instances': ['warn', 'nobody'] };

function Release({ change: { ns, steps }, result }) {
  const { answer: report, error } = useDelivery(ns, result.zxid);
  const all = report ? totalCount(report) : 0;
  const [tone, state] = report?.refused ? ['bad', 'rejected'] : OUTCOMES[report ? report.verdict : 'pending'] ?? ['warn', 'partly'];
  const only = steps.length === 1 && steps[0].after ? { name: steps[0].key, value: steps[0].after } : {};
  return html`<p class="banner ${tone} outcome" role="status">${t(`change.outcome.${state}`, { ns, n: formatNumber(report?.refused ?? 0), all: formatNumber(all) })}
      ${(state === 'rejected' || report?.offline > 0) && result.number && html`<button type="button" name="undo" onClick=${() => confirmChange(rollbackOf(ns, result.number))}>${t('releases.undo')}</button>`}</p>
    <${ListState} answer=${report} error=${error} optional />
    ${report && html`<${DeliveryProgress} ns=${ns} ...${only} counts=${report} latency=${report.latencyMicros} /><${InstanceTable} clients=${report.clients} />`}`;
}

function Gray({ ns, number }) {
  const { answer, refresh } = usePolled(() => api.grayReleases(ns), GRAY_POLL_S);
  const release = answer?.gray.find(one => one.number === number);
  return release ? html`<${GrayReleasePanel} ns=${ns} release=${release} all=${answer.gray} onChanged=${refresh} onAborted=${closeChange} />` : html`<p>${t('gray.name', { n: number })}</p>`;
}

/** @param {{change: import('./change.js').Change, result: import('./submit-change.js').Result}} props */
export function Outcome({ change, result }) {
  const close = useRef(/** @type {any} */ (null));
  useEffect(() => close.current.focus({ preventScroll: true }), []); // so that Enter closes the dialog
  return html`<div class="change-form" id="arriving"><div class="fill change-body" tabindex="0" role="group" aria-label=${t('tab.delivery')}>${
    result.rollout ? html`<${RolloutPanel} expanded ns=${change.ns} summary=${{ number: result.rollout }} />`
      : result.gray ? html`<${Gray} ns=${change.ns} number=${result.gray} />` : html`<${Release} change=${change} result=${result} />`}</div>
    ${!result.rollout && html`<${OutdatedWarning} />`}
    <div class="actions"><button type="button" id="arrived" ref=${close} onClick=${closeChange}>${t('close')}</button>
      ${result.rollout && html`<span class="quiet">${t('rollout.continues')}</span>`}</div></div>`;
}
