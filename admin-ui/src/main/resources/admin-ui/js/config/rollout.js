// The progress or outcome of a rollout or scheduled release, with its controls.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Icon } from '../components/icon.js';
import { Pager, usePage } from '../components/list.js';
import { Skeleton } from '../components/skeleton.js';
import { contentOf } from '../components/value.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { formatNumber, formatRecent, formatZonedTime, t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';
import { naturalSortKey } from '../logic/keys.js';
import { stepOf } from '../logic/plan.js';
import { formatCountdown, isScheduled } from '../logic/rollout.js';
import { author } from '../state.js';
import { confirmChange } from './change.js';
import { Reason } from './delivery.js';
import { ChangeList } from './gray-release.js';
import { namespaceUrl } from './namespaces.js';
import { InstanceNames } from './recipients.js';
import { retryOf } from './retry.js';
import { applicationNames, Coverage, describePlan, RolloutCause, rolloutName, RolloutState, Steps, toneOf } from './rollout-summary.js';

const RUNNING_POLL_S = 1;
const IDLE_POLL_S = 3;
const NAMES_SHOWN = 20;

/** The icon and the delivery state whose color each instance state uses, problems first. */
const STATES = {
  rejected: ['refused', 'refused'], unhealthy: ['error', 'refused'], offline: ['offline', 'offline'], unused: ['warning', 'unconfirmed'],
  pending: ['pending', 'pending'], applied: ['applied', 'applied'], waiting: ['wait', 'pending'],
};
const ORDER = Object.keys(STATES);

const listNames = names => names.slice(0, NAMES_SHOWN).join(', ') + (names.length > NAMES_SHOWN ? `, +${formatNumber(names.length - NAMES_SHOWN)}` : '');

/** Polls a rollout. Until the first response, it returns the summary, so that the controls never depend on that response. */
function useRollout(ns, summary, onChanged) {
  const [state, setState] = useState(summary.state);
  const { answer, error, refresh } = usePolled(() => api.rollout(ns, summary.number), state === 'running' ? RUNNING_POLL_S : IDLE_POLL_S, [ns, summary.number]);
  const rollout = answer ?? summary;
  useEffect(() => {
    if (rollout.state === state) return;
    setState(rollout.state);
    refresh(); // applies the new polling interval
    onChanged?.();
  }, [rollout.state]);
  return { rollout, error, refresh };
}

/** The events and causes for which only the server's untranslated summary has the details. */
const EXPLAINED = new Set(['no-evidence', 'failed', 'cancelled', 'superseded', 'hold-restarted']);

/** What happened, to which instances, and why. `unstarted`: whether the rollout has never started. */
export function RolloutEvent({ event, unstarted = false }) {
  const { type, cause, key = '', instances = [], reason } = event;
  if (unstarted && type === 'paused') return html`<span>${t('rollout.event.held')} <span lang="en">(${escapeInvisible(event.summary)})</span></span>`;
  if (type === 'scheduled' && event.awaiting) return html`<span>${t('rollout.queued')}</span>`;
  const harm = cause && type !== 'resumed' && type !== 'scheduled';
  const halted = event.step ? 'rollout.event.halted' : 'rollout.event.halted.before';
  const values = { step: event.step, n: formatNumber(event.count ?? 0), all: formatNumber(event.total ?? 0), names: instances.join(', '), author: event.author };
  return html`<span>${cause !== 'gate' || !harm ? t(harm && type === 'paused' ? halted : `rollout.event.${type}`, values) : ''}${harm && html` <${RolloutCause} event=${event} />`}${
    type === 'step' && instances.length > 0 && ` ${escapeInvisible(values.names)}${event.count > instances.length ? ', …' : ''}`}${
    (EXPLAINED.has(harm ? cause : type) || (type === 'paused' && !harm && event.author === 'server')) && html` <span lang="en">(${escapeInvisible(event.summary)})</span>`}${
    event.awaiting && ` ${t('rollout.awaiting')}`}${
    reason && html` “<${Reason} name=${key} text=${reason} />”`}</span>`;
}

function Progress({ rollout: { state, step, selected, applied, total, holdRemainingMs } }) {
  return html`<p class="row">${(step > 0 || selected > 0) && html`<strong>${t('rollout.progress', { n: formatNumber(applied), selected: formatNumber(selected), all: formatNumber(total) })}</strong>`}
    ${state === 'running' && (holdRemainingMs === undefined ? html`<span class="quiet">${t('rollout.waiting')}</span>`
      : html`<span class="countdown" role="timer">${t('rollout.remaining', { time: formatCountdown(holdRemainingMs) })}</span>`)}</p>`;
}

/** Replaces the outcome and the progress until the first step has an instance to start with. */
const AwaitingInstances = ({ ns, rollout: { total, allowUnverified } }) => html`<p class="banner ${total ? 'plain' : 'warn'} outcome" role="status">
  ${total ? t('rollout.connected') : html`${t(allowUnverified ? 'rollout.unobserved.allowed' : 'rollout.nobody')}
    <a href=${`${namespaceUrl(ns)}?tab=clients`}>${t('start.instance')}</a>`}</p>`;

function Instances({ instances }) {
  const page = usePage(instances
    .toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state) || (naturalSortKey(a.instance) < naturalSortKey(b.instance) ? -1 : 1)));
  return html`<ul class="rollout-instances" tabindex="0" aria-label=${t('delivery.clients')}>${page.rows.map(({ application, instance, state, key = '', reason }) => {
    const [icon, color] = STATES[state] ?? STATES.pending;
    return html`<li key=${`${application} ${instance}`} title=${application}><span>${escapeInvisible(instance)}</span> <span class="state ${color}"><${Icon} name=${icon} />${t(`rollout.instance.${state}`)}</span>
      ${reason && html` <span class="small"><${Reason} name=${key} text=${reason} /></span>`}</li>`;
  })}</ul>
  <${Pager} ...${page} />`;
}

/**
 * The unread keys, the clients that the rollout cannot observe, and those that have not confirmed a rollback.
 * This page's event stream is one of the unnamed subscribers, and alone is not worth a mention.
 */
const Caveats = ({ rollout: { active, unobservable = [], anonymous = 0, mayStillHaveValue = [], unread = [] } }) => html`
  ${unread.slice(0, NAMES_SHOWN).map(({ key, reason }) => html`<p class="banner warn">${escapeInvisible(key)}: <${Reason} name=${key} text=${reason} /></p>`)}
  ${active && unobservable.length > 0 && html`<p class="quiet">${t('rollout.unobservable', { names: listNames(unobservable) })}</p>`}
  ${active && anonymous > 1 && html`<p class="quiet">${t('rollout.anonymous', { n: formatNumber(anonymous) })}</p>`}
  ${mayStillHaveValue.length > 0 && html`<p class="banner warn">${t('rollout.stale', { names: listNames(mayStillHaveValue) })}</p>`}`;

const EventLog = ({ events, unstarted }) => html`<ol class="rollout-events" tabindex="0" aria-label=${t('rollout.events')}>${events.map((event, i) => html`<li key=${i}>
  <span class="quiet">${formatRecent(event.timeMs)}</span> <${RolloutEvent} event=${event} unstarted=${unstarted} /></li>`).reverse()}</ol>`;

/** Publishes the values to all instances now, unless the rollout has moved on since it was displayed. @return {import('./change.js').Change} */
const promotionOf = (ns, rollout) => ({
  ns, title: t('rollout.promote.title', { name: rolloutName(rollout) }), form: { comment: rollout.comment },
  steps: rollout.changes.map(({ key, before, after }) => stepOf(key, contentOf(before), contentOf(after))),
  whole: true,
  stored: {
    gray: rollout.gray, rollout: rollout.number, needsOverride: policy => policy.review || policy.required,
    send: async signed => api.release(ns, (await api.controlRollout(ns, rollout.number, 'promote', { ...signed, version: rollout.version })).release),
  },
});

function describeResume({ step, coverage }) {
  const names = applicationNames(coverage?.filter(one => one.blocking) ?? []);
  return names ? t('rollout.accept.excuses', { names }) : t(step ? 'rollout.accept.text' : 'rollout.accept.first');
}

function Controls({ ns, rollout, onDone }) {
  const [aborting, setAborting] = useState(false);
  /** The automatically paused rollout, as it was when the user chose to resume it. */
  const [accepting, setAccepting] = useState(/** @type {any} */ (null));
  const resume = seen => api.controlRollout(ns, seen.number, 'resume', { version: seen.version, author: author.value });
  const paused = rollout.state === 'paused';
  const scheduled = isScheduled(rollout);
  const toggle = useSubmit(() => (paused ? resume(rollout) : api.controlRollout(ns, rollout.number, 'pause', { author: author.value })), onDone);
  const close = () => { setAborting(false); setAccepting(null); };
  const done = () => { close(); onDone(); };
  const name = rolloutName(rollout);
  // Resuming against the evidence excuses instances, so it requires confirmation.
  const onToggle = paused && rollout.outcome?.cause && !['failed', 'gate'].includes(rollout.outcome.cause) ? () => setAccepting(rollout) : toggle.submit;
  return html`${toggle.error && html`<span class="banner bad" role="alert">${toggle.error.message}</span>`}
    <button type="button" name="promote" disabled=${!rollout.changes} onClick=${() => confirmChange(promotionOf(ns, rollout))}>${t('rollout.promote')}</button>
    ${rollout.state !== 'scheduled' && html`<button type="button" name="pause" aria-disabled=${String(toggle.busy)} onClick=${onToggle}>${t(!paused ? 'rollout.pause' : rollout.outcome?.cause === 'gate' ? 'rollout.continue' : 'rollout.resume')}</button>`}
    <button type="button" name="abort" class="danger" onClick=${() => setAborting(true)}>${t('rollout.abort')}</button>
    ${aborting && html`<${ConfirmDialog} danger title=${t('rollout.abort.title', { name })} go=${t('rollout.abort')} onClose=${close} onDone=${done}
      act=${() => api.controlRollout(ns, rollout.number, 'abort', { author: author.value })} text=${t(scheduled ? 'rollout.abort.scheduled' : 'gray.abort.text')}>
      ${rollout.changes && html`<${ChangeList} changes=${rollout.changes} reverse=${!scheduled} />`}
      <${InstanceNames} clients=${(rollout.instances ?? []).filter(one => one.selected)} /></${ConfirmDialog}>`}
    ${accepting && html`<${ConfirmDialog} title=${t('rollout.accept.title', { name })} go=${t('rollout.resume')} act=${() => resume(accepting)} onClose=${close} onDone=${done}
      text=${describeResume(accepting)}>
      <p class="banner warn"><${RolloutEvent} event=${accepting.outcome} /></p></${ConfirmDialog}>`}`;
}

/** When a rollout ends, its buttons disappear. If the focus was in the panel, it moves to the header instead of the document. */
function useFocusAfterEnd(active) {
  const header = useRef(/** @type {any} */ (null));
  const used = useRef(false);
  useEffect(() => {
    if (!active && used.current && document.activeElement === document.body) header.current.focus();
  }, [active]);
  return { ref: header, onFocusIn: () => { used.current = true; } };
}

/**
 * @param summary the rollout as it was listed, or only its number
 * @param onChanged called when its state changes
 * @param onDismiss offered after the rollout has ended
 * @param expanded whether a schedule shows more than one line
 * @param compact whether any other rollout also starts as one line
 */
export function RolloutPanel({ ns, summary, mayWrite = true, expanded = false, compact = false, onChanged, onDismiss }) {
  const { rollout, error, refresh } = useRollout(ns, summary, onChanged);
  const { state, active, steps, outcome } = rollout;
  const [open, setOpen] = useState(expanded);
  const focus = useFocusAfterEnd(active);
  if (!state) return error ? html`<p class="banner bad" role="alert">${error.message}</p>` : html`<${Skeleton} />`;
  const names = escapeInvisible(listNames(rollout.keys.map(one => one.key)));
  const name = rolloutName(rollout);
  const collapsible = compact || state === 'scheduled';
  const started = active && !isScheduled(rollout);
  const awaiting = started && !rollout.step && (outcome ? rollout.lacksInstances : rollout.total === 0);
  return html`<div class="rollout" data-state=${state}>
    <div class="row rollout-header ${started ? 'pinned' : ''}" role="group" aria-label=${name} tabindex="-1" ...${focus}>
      <span class="row" role="status"><strong>${name}</strong> <${RolloutState} rollout=${rollout} />${started && rollout.step > 0 && html` <span>${t('rollout.step', { n: rollout.step, all: steps.length })}</span>`}</span>
      ${collapsible ? html`<span class="cut schedule-line"><span class="mono">${names}</span> <span class="quiet">${awaiting && (outcome || rollout.total > 0) ? t(rollout.total > 0 ? 'rollout.connected' : 'rollout.nobody') : state !== 'scheduled' ? outcome?.cause && html`<${RolloutCause} event=${outcome} />` : rollout.waiting ? t('rollout.queued') : formatZonedTime(Date.parse(rollout.at))}</span></span>
        <button type="button" name="details" class="plain" aria-expanded=${String(open)} onClick=${() => setOpen(!open)}>${t('rollout.details')}</button>` : html`<span class="spacer"></span>`}
      ${rollout.retryable && rollout.changes && mayWrite && [false, true].map(edit => html`<button type="button" name=${edit ? 'edit' : 'retry'}
        onClick=${() => confirmChange(retryOf(ns, rollout, edit))}>${t(edit ? 'rollout.retry.edit' : 'rollout.retry')}</button>`)}
      ${active && mayWrite && html`<${Controls} ns=${ns} rollout=${rollout} onDone=${refresh} />`}
      ${!active && onDismiss && html`<button type="button" name="dismiss" onClick=${onDismiss}>${t('close')}</button>`}
    </div>
    <div class="rollout-body" hidden=${collapsible && !open && !error}>
      ${error && html`<p class="banner bad" role="alert">${t('rollout.outdated', { reason: error.message })}</p>`}
      ${awaiting && html`<${AwaitingInstances} ns=${ns} rollout=${rollout} />`}
      ${outcome && !awaiting && html`<p class="banner ${toneOf(rollout)} outcome" role="status"><${RolloutEvent} event=${outcome} unstarted=${!rollout.gray} />
        ${rollout.release > 0 && html`<a href=${`${namespaceUrl(ns)}?tab=releases&release=${rollout.release}`}>${t('rollout.release', { n: rollout.release })}</a>`}</p>`}
      ${rollout.changes?.length ? html`<${ChangeList} changes=${rollout.changes} />` : html`<p class="mono">${names}</p>`}
      <p class="quiet">${describePlan(rollout, false)} · ${rollout.author} · <${Age} ms=${rollout.timeMs} />${rollout.comment && ` · “${rollout.comment}”`}</p>
      ${steps.length > 0 && html`<${Steps} rollout=${rollout} />`}
      ${started && !awaiting && rollout.instances && html`<${Progress} rollout=${rollout} />${rollout.instances.length > 0 && html`<${Instances} instances=${rollout.instances} />`}`}
      <${Coverage} rollout=${rollout} />
      <${Caveats} rollout=${rollout} />
      ${rollout.events && html`<details><summary>${t('rollout.events')}</summary><${EventLog} events=${rollout.events} unstarted=${!rollout.gray} /></details>`}
    </div>
  </div>`;
}
