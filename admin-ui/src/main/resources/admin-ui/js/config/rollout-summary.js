// Descriptions of rollout plans, and of the states of rollouts and drafts.
import { html } from '../../vendor/ui.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { formatNumber, formatZonedTime, t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';
import { UNIT_MS, unitOf } from '../logic/rollout.js';

/** @typedef {import('../logic/rollout.js').Plan} Plan */

const TONES = { running: 'ok', completed: 'ok', scheduled: '', paused: 'warn', 'rolled-back': 'bad' };

const stepLabel = step => (step === 'all' ? t('audience.all') : step === 'gate' ? t('rollout.gate') : step.endsWith('%') ? step : t('rollout.count', { n: formatNumber(Number(step)) }));

/** @param {{number: number, steps?: string[]}} rollout */
export const rolloutName = ({ number, steps }) => t(steps?.length ? 'rollout.name' : 'rollout.name.scheduled', { n: number });

/** States the hold exactly, because a reviewer approves it. */
const holdLabel = ms => t(`rollout.duration.${unitOf(ms)}`, { n: formatNumber(ms / UNIT_MS[unitOf(ms)]) });

/** @param {string[]} names applications */
export const describeExclusions = names => (names.length ? t('rollout.plan.exclude', { names: escapeInvisible(names.join(', ')) }) : '');

/** @param {Plan} plan @param withSteps false if the steps are shown separately */
export const describePlan = ({ steps = [], holdMs = 0, onHarm, exclude = [], allowUnverified, at }, withSteps = true) => [
  at && t('rollout.plan.at', { time: formatZonedTime(Date.parse(at)) }),
  withSteps && steps.map(stepLabel).join(' → '),
  steps.length > 0 && t('rollout.plan.hold', { time: holdLabel(holdMs) }),
  steps.length > 0 && t(`rollout.plan.${onHarm}`),
  describeExclusions(exclude),
  allowUnverified && t('rollout.plan.unverified'),
].filter(Boolean).join(' · ');

export const toneOf = ({ state, unverified }) => (unverified && TONES[state] === 'ok' ? 'warn' : TONES[state] ?? 'warn');

export const RolloutState = ({ rollout }) => html`<span class="badge ${toneOf(rollout)}">${t(`rollout.state.${rollout.state}`)}${rollout.unverified && ` · ${t('rollout.unverified')}`}</span>`;

export const applicationNames = coverage => escapeInvisible(coverage.map(one => one.application || '–').join(', '));

/** Which applications each step waits for, and what the crash of another does. */
export const Coverage = ({ rollout: { coverage = [], step } }) => ['required', 'undecided', 'rollback', 'pause', 'ignore'].map(group => {
  const names = applicationNames(coverage.filter((/** @type {any} */ one) => group === (!one.required ? one.onCrash : step ? 'required' : 'undecided')));
  return names && html`<p key=${group} class="quiet" data-role=${group}>${t(`rollout.coverage.${group}`, { names })}</p>`;
});

/** Why the server paused or ended a rollout. */
export const RolloutCause = ({ event }) => html`<${KeyName} name=${t(`rollout.cause.${event.cause}`, { key: event.key ?? '', names: event.instances.join(', ') })} />`;

export function DraftState({ draft: { outdated, live, declined, approvedBy, approvalsMissing, byProgram, schedule } }) {
  if (schedule === 'missed') return html`<span class="badge wraps bad">${t('drafts.missed')}</span>`;
  const [tone, text] = outdated ? ['bad', t('drafts.outdated', { n: live })] : declined ? ['bad', t('drafts.declined', declined)] : approvedBy ? ['ok', t('drafts.approved', { by: approvedBy })]
    : ['warn', approvalsMissing > 0 && t(byProgram ? 'drafts.waits.program' : 'drafts.waits', { n: approvalsMissing })];
  return html`${text && html`<span class="badge wraps ${tone}">${text}</span>`}
    ${schedule && html`<span class="badge wraps warn">${t('drafts.unscheduled')}</span>`}`;
}

/** The steps of a plan with their progress, and how many instances of each application they reach. */
export function Steps({ rollout: { steps, step = 0, state, active, reach } }) {
  const statusOf = n => (n < step || state === 'completed' ? 'done' : n > step ? 'ahead' : active ? 'current' : 'stopped');
  const icons = { done: 'applied', current: 'right', stopped: 'close' };
  return html`<ol class="steps" aria-label=${t('rollout.steps')}>${steps.map((text, i) => {
    const status = statusOf(i + 1);
    return html`<li key=${i} class=${status} aria-current=${status === 'current' ? 'step' : undefined}>${icons[status] && html`<${Icon} name=${icons[status]} />`}${stepLabel(text)}${
      state && status !== 'current' && html`<span class="unseen">: ${t(`rollout.step.${status}`)}</span>`}
      <span class="reach">${reach?.steps.find(one => one.step === text)?.applications
        .map(one => t('rollout.reach', { name: one.application || '–', n: formatNumber(one.instances), all: formatNumber(one.total) })).join(' · ')}</span></li>`;
  })}</ol>`;
}
