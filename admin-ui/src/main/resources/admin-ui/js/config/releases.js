// Release history and rollback.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { KeyName } from '../components/key-name.js';
import { ListState, usePolledPage } from '../components/list.js';
import { Skeleton } from '../components/skeleton.js';
import { ValueDiff, versionLabel } from '../components/value-diff.js';
import { ShortChange } from '../components/value.js';
import { cachedChanges } from '../home/release-summary.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { formatNumber, t } from '../i18n.js';
import { ABSENT } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { withRollouts } from '../logic/rollout.js';
import { link, route, setQuery } from '../state.js';
import { confirmChange, rollbackOf } from './change.js';
import { DeliveryProgress, InstanceTable, useDelivery } from './delivery.js';
import { GrayEvent, withGrayEvents } from './gray-events.js';
import { rolloutName, RolloutState } from './rollout-summary.js';
import { RolloutEvent, RolloutPanel } from './rollout.js';

const SHOWN = 50;
const KEYS_SHOWN = 3;
const POLL_S = 5;

const valueOf = side => (side.value === null ? { ...ABSENT, version: side.version } : side);

/** Loads a release with its changes. */
function useRelease(ns, n) {
  const [state, setState] = useState(/** @type {{answer?: any, error?: Error}} */ ({}));
  useEffect(() => {
    let gone = false;
    api.release(ns, n).then(answer => gone || setState({ answer }), error => gone || setState({ error }));
    return () => { gone = true; };
  }, [n]);
  return state;
}

const Changes = ({ changes }) => changes.map(({ key, kind, before, after }) => html`<section key=${key} class="part" aria-label=${key}><h2 class="mono"><${KeyName} name=${key} /></h2>
  ${before.kept && after.kept ? html`<${ValueDiff} name=${key} before=${valueOf(before)} after=${valueOf(after)} labels=${[versionLabel(before), kind === 'DELETE' ? t('publish.deleted') : versionLabel(after)]} />`
    : html`<p class="quiet">${t('releases.gone')}</p>`}</section>`);

/** Shown for the latest release only, because later releases supersede a report. */
function ReleaseDelivery({ ns, zxid }) {
  const { answer: delivery, error } = useDelivery(ns, zxid);
  if (!delivery) return html`<${ListState} error=${error} optional />`;
  return html`<${DeliveryProgress} counts=${delivery} latency=${delivery.latencyMicros} /><${InstanceTable} clients=${delivery.clients} />`;
}

function ReleaseDetails({ ns, n, newest }) {
  const { answer, error } = useRelease(ns, n);
  if (error) return html`<div class="banner bad" role="alert">${error.message}</div>`;
  if (!answer) return html`<${Skeleton} rows=${3} />`;
  return html`<div class="part release">
    ${newest && html`<${ReleaseDelivery} ns=${ns} zxid=${answer.zxid} />`}
    ${n > 1 && html`<p><a href=${`${link('config', ns)}?at=${n - 1}`}>${t('releases.before')}</a></p>`}
    <${Changes} changes=${answer.changes} />
  </div>`;
}

/** The authors and approvers of the drafts in a release, and the user who overrode a policy. */
const Reviewed = ({ release }) => html`${release.approvedBy && html`<div class="quiet">${t('releases.reviewed',
  { authors: (release.draftedBy ?? []).join(', '), approvers: release.approvedBy.join(', ') })}</div>`}${
  release.overriddenBy && html`<div class="quiet">${t(release.reviewBypassed === false ? 'releases.overridden.rollout' : 'releases.overridden', { by: escapeInvisible(release.overriddenBy) })}</div>`}`;

/** The first few keys of a release, with their short values if `release` is given and has no other keys. */
function Keys({ ns, keys, total, release }) {
  const [element, changes] = useLoadWhenVisible(release && total <= KEYS_SHOWN ? () => cachedChanges({ ...release, namespace: ns }) : null);
  return html`<div ref=${element}>${keys.slice(0, KEYS_SHOWN).map(key => {
    const change = changes?.find(one => one.key === key);
    return html`<div><a href=${link('config', ns, key)}><${KeyName} name=${key} /></a> ${change && html`<${ShortChange} name=${key} before=${change.before} after=${change.after} />`}</div>`;
  })}${total > KEYS_SHOWN && html`<span class="quiet">+${formatNumber(total - KEYS_SHOWN)}</span>`}</div>`;
}

const GrayRow = ({ ns, event }) => html`<tr><td></td><td><${Age} ms=${event.timeMs} /></td><td>${event.author}</td>
  <td class="long"><${Keys} ns=${ns} keys=${event.keys} total=${event.changed} /></td><td><${GrayEvent} event=${event} />${event.comment && ` · ${event.comment}`}</td><td></td></tr>`;

/** An active rollout is not expandable, because the page already shows its progress. */
function RolloutRow({ ns, rollout, timeMs, mayWrite, onChanged }) {
  const open = !rollout.active && route.value.query.get('rollout') === String(rollout.number);
  const name = rolloutName(rollout);
  return html`<tr class="rollout-row"><td></td><td><${Age} ms=${timeMs} /></td><td>${rollout.author}<${Reviewed} release=${rollout} /></td>
      <td class="long"><${Keys} ns=${ns} keys=${rollout.keys.map(one => one.key)} total=${rollout.keys.length} /></td>
      <td>${name} <${RolloutState} rollout=${rollout} />${rollout.comment && ` · ${rollout.comment}`}
        ${rollout.outcome && rollout.state !== 'completed' && html`<div class="quiet"><${RolloutEvent} event=${rollout.outcome} unstarted=${!rollout.gray} /></div>`}</td>
      <td class="row-actions">${!rollout.active && html`<button type="button" class="plain" aria-expanded=${String(open)} aria-label=${`${t('rollout.details')} ${name}`}
        onClick=${() => setQuery({ rollout: open ? '' : rollout.number }, true)}>${t('rollout.details')}</button>`}</td></tr>
    ${open && html`<tr><td colspan="6"><${RolloutPanel} expanded ns=${ns} summary=${rollout} mayWrite=${mayWrite} onChanged=${onChanged} /></td></tr>`}`;
}

/** Loads the releases, gray release events and rollouts before a release. A cursor has its number and its time. */
async function loadPage(ns, before = { number: undefined, timeMs: Infinity }) {
  const [{ releases, grayEvents = [], next }, rollouts] = await Promise.all([api.releases(ns, SHOWN, before.number), api.rollouts(ns)]);
  const fromMs = next ? releases.at(-1)?.timeMs ?? 0 : 0;
  const rows = withRollouts(withGrayEvents(releases, grayEvents), rollouts, { fromMs, toMs: before.timeMs });
  return { rows, newest: before.number ? null : releases[0], next: next && { number: next, timeMs: fromMs } };
}

export function Releases({ ns, mayWrite }) {
  const list = usePolledPage(before => loadPage(ns, before), POLL_S, [ns]);
  const { answer, refresh } = list;
  const open = Number(route.value.query.get('release'));
  const undo = Number(route.value.query.get('undo'));
  useEffect(() => {
    if (!undo || !mayWrite) return;
    setQuery({ undo: '' }, true);
    confirmChange(rollbackOf(ns, undo, refresh));
  }, [undo, mayWrite]);
  if (!answer?.rows.length) return html`<${ListState} ...${list} empty=${t('releases.none')} />`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${t('tab.releases')}><table id="releases" class="stacked">
    <thead><tr><th scope="col" class="num">${t('releases.number')}</th><th scope="col">${t('releases.when')}</th><th scope="col">${t('releases.who')}</th>
      <th scope="col">${t('releases.keys')}</th><th scope="col">${t('releases.why')}</th><th scope="col"><span class="unseen">${t('releases.see')}</span></th></tr></thead>
    <tbody>${answer.rows.map(release => (release.summary
      ? html`<${RolloutRow} key=${`rollout ${release.summary.number}`} ns=${ns} rollout=${release.summary} timeMs=${release.timeMs} mayWrite=${mayWrite} onChanged=${refresh} />`
      : release.action ? html`<${GrayRow} key=${`gray ${release.number} ${release.zxid}`} ns=${ns} event=${release} />` : html`<tr key=${release.number}>
        <th scope="row" class="num">${release.number}</th><td><${Age} ms=${release.timeMs} /></td><td>${release.author}<${Reviewed} release=${release} /></td>
        <td class="long"><${Keys} ns=${ns} keys=${release.changes.map(change => change.key)} total=${release.changed} release=${release} /></td>
        <td>${release.kind !== 'CHANGE' && html`<span class="badge flat">${t(`release.${release.kind}`)}</span> `}${release.comment}</td>
        <td class="row-actions">${mayWrite && html`<button type="button" class="plain undo" aria-label=${`${t('releases.undo')} ${release.number}`} onClick=${() => confirmChange(rollbackOf(ns, release.number, refresh))}>${t('releases.undo')}</button>`}
          <button type="button" class="plain" aria-expanded=${String(open === release.number)} aria-label=${`${t('releases.see')} ${release.number}`}
          onClick=${() => setQuery({ release: open === release.number ? '' : release.number }, true)}>${t('releases.see')}</button></td></tr>
      ${open === release.number && html`<tr key="open"><td colspan="6"><${ReleaseDetails} ns=${ns} n=${release.number} newest=${release === answer.newest} /></td></tr>`}`))}</tbody>
  </table></div>
  <${ListState} ...${list} />`;
}
