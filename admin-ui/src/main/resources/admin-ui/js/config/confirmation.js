// The confirmation of a change: its differences, validation and recipients, and the ways to publish it.
import { html, useEffect, useState } from '../../vendor/ui.js';
import { partsOf, Problem } from '../api.js';
import { AuthorField } from '../components/author-field.js';
import { usePermission } from '../hooks/permission.js';
import { formatNumber, t } from '../i18n.js';
import { needsDiff } from '../logic/plan.js';
import { AudiencePicker } from './audience-picker.js';
import { DeletionWarning, LateChanges, useConcurrentChange, ValueWarnings, WorkWarnings } from './change-warnings.js';
import { closeChange } from './change.js';
import { useConfirmation } from './confirmation-state.js';
import { colorOf, namespaceOf, namespaces } from './namespaces.js';
import { PartialReadWarning } from './partial-read.js';
import { PlanTable } from './plan-table.js';
import { listsProperties } from './property-changes.js';
import { Acknowledge, Recipients, RecipientWarnings } from './recipients.js';
import { PlanPreview, PlanWarnings } from './rollout-plan.js';
import { describePlan } from './rollout-summary.js';
import { FindingList } from './validation.js';

/** @import { Step } from '../logic/plan.js' */
/** @import { Change } from './change.js' */
/** @import { Result } from './submit-change.js' */
/** @typedef {{change: Change, state: ReturnType<typeof useConfirmation>}} Props */

const LABELS = {
  approve: 'drafts.approve',
  propose: 'publish.propose',
  schedule: 'rollout.schedule',
  rollout: 'rollout.start',
  gray: 'publish.first',
  delete: 'remove.now',
  publish: 'publish.now',
};

/** @param {Props} props */
function Differences({ change: { ns, editable, selectable }, state }) {
  const { steps, differing, chosen } = state;
  /** @param {Step['kind']} kind */
  const count = kind => formatNumber(chosen.filter(step => step.kind === kind).length);
  const summary = t('carry.text', { to: ns, changed: count('changed'), fresh: count('new'), gone: count('gone') });
  const open = differing.find(
    step => (step.late || (differing.length === 1 && !listsProperties(step))) && needsDiff(step),
  );
  return html`<p><strong class="ns" data-color=${colorOf(ns)}>${summary}</strong></p>
    <div class="scroll"><${PlanTable} ns=${ns} steps=${editable ? steps : differing} open=${open?.key}
      left=${state.left} onLeft=${selectable && state.setLeft} onEdit=${editable && state.replaceSteps} /></div>`;
}

/** @param {Props} props */
function Targets({ state: { policy, route, recipients, preview, update } }) {
  const { fresh, choice, planForm, stepsOnly, plan } = route;
  if (fresh) {
    return (
      policy &&
      html`<${AudiencePicker} choice=${choice} planForm=${planForm} stepsOnly=${stepsOnly} onChange=${update}
      recipients=${recipients} preview=${preview} />`
    );
  }
  return html`${
    plan &&
    html`<div class="audience" id="stored-plan"><p>${describePlan(plan)}</p>
      <${PlanPreview} preview=${{ ...preview, error: null }} /></div>`
  }
    <${Recipients} of=${recipients} />`;
}

/** @param {{error: Error}} props */
function Failure({ error }) {
  const findings = error instanceof Problem && 'findings' in error.body && error.body.findings;
  return html`<div class="banner bad" role="alert">
    ${findings ? html`${t('change.invalid')}<${FindingList} findings=${findings} withKeys />` : error.message}</div>`;
}

/** Why the plan cannot start, which does not prevent a review request. @param {{error: Error, proposes: boolean}} props */
const PlanError = ({ error, proposes }) => html`<p class="banner ${proposes ? 'warn' : 'bad'}" role="alert">
  ${proposes ? t('rollout.notNow', { reason: error.message }) : error.message}</p>`;

/** The consequences that need no acknowledgment. @param {Props} props */
function Notices({ change: { ns, note, warnings = [] }, state: { chosen, route } }) {
  const [releases, setReleases] = useState(1);
  useEffect(() => {
    let isCurrent = true;
    partsOf(ns, chosen).then(
      parts => isCurrent && setReleases(parts.length),
      () => {}, // Publishing repeats the request, and reports its failure.
    );
    return () => {
      isCurrent = false;
    };
  }, [ns, chosen]);
  const split = releases > 1 && !route.plan && !route.first;
  const createsNamespace = !ns.includes('/') && namespaces.value && !namespaceOf(ns);
  return html`
    ${createsNamespace && html`<p class="banner warn">${t('change.newNamespace', { ns })}</p>`}
    ${warnings.map(warning => html`<p class="banner warn">${warning}</p>`)}
    ${split && html`<p class="banner plain">${t('import.releases', { n: formatNumber(releases) })}</p>`}
    ${note && html`<p class="banner plain">${note}</p>`}`;
}

/** @param {Props} props */
function Warnings({ change, state }) {
  const { ns, stored } = change;
  const { chosen, left, findings, decision, error } = state;
  const late = chosen.filter(step => step.late);
  const lateVersions = late.map(step => `${step.key} ${step.before?.version}`).join();
  const concurrent = useConcurrentChange(ns, state.steps);
  const update = concurrent && t('publish.meanwhile', { n: concurrent.version, key: concurrent.key });
  const planError = state.route.fresh && state.preview.error;
  const partial = stored && left.length > 0 && t('drafts.partial', { keys: left.join(', ') });
  const interrupted = state.storedCount > 0 && t('change.interrupted', { n: formatNumber(state.storedCount) });
  return html`
    ${
      findings.length > 0 &&
      html`<div class="banner ${decision.invalid ? 'bad' : 'warn'}" id="findings" role="alert" tabindex="0">
      ${decision.invalid && t('change.invalid')}<${FindingList} findings=${findings} withKeys /></div>`
    }
    <div class="change-warnings" tabindex="0" role="group" aria-label=${t('change.warnings')}>
      ${change.whole && !ns.includes('/') && html`<${PartialReadWarning} ns=${ns} message=${t('change.partial', { ns })} />`}
      <${ValueWarnings} steps=${chosen} />
      ${!ns.includes('/') && html`<${DeletionWarning} ns=${ns} steps=${chosen} />`}
      ${partial && html`<${Acknowledge} name="partial" text=${partial} />`}
      ${
        late.length > 0 &&
        html`<${LateChanges} key=${lateVersions} ns=${ns} late=${late} canMerge=${state.route.fresh}
        onMerged=${state.replaceSteps} />`
      }
      <${WorkWarnings} warnings=${state.warnings} />
      <${PlanWarnings} preview=${state.preview} confirms=${state.route.fresh} />
      <${RecipientWarnings} of=${state.recipients} />
      <${Notices} change=${change} state=${state} />
    </div>
    ${planError && html`<${PlanError} error=${planError} proposes=${decision.action === 'propose'} />`}
    ${update && !state.busy && html`<div class="banner warn" role="alert">${update}</div>`}
    ${interrupted && html`<div class="banner warn" role="alert">${interrupted}</div>`}
    ${error && html`<${Failure} error=${error} />`}`;
}

/** What the namespace requires, and how to bypass it. @param {Props} props */
function Requirements({ change: { ns }, state: { policy, decision, override, setOverride, canaryRefused } }) {
  // A remote cluster checks permissions on write.
  const administers = usePermission('administer', `config:${ns}`).allowed || ns.includes('/');
  if (!policy) return null;
  const bypass = html`<label class="choice">
    <input type="checkbox" name="override" checked=${override} onChange=${() => setOverride(!override)} />
    ${t(canaryRefused ? 'publish.override.canary' : policy.review ? 'publish.override' : 'publish.override.rollout')}</label>`;
  return html`
    ${
      (decision.offersOverride || canaryRefused) &&
      html`<p class="banner plain" id="policy">
      ${policy.review && t('publish.review')} ${decision.rolloutRequired && t('publish.rollout')}
      ${administers ? bypass : (decision.blocked || canaryRefused) && t('publish.override.denied')}</p>`
    }`;
}

/** @param {Props} props */
function Signature({ state: { form, update, override } }) {
  /** @param {{target: HTMLInputElement}} event */
  const onInput = event => update({ comment: event.target.value });
  return html`<div class="signature"><${AuthorField} /><label class="field"><span>${t('sign.comment')}</span>
    <input name="comment" maxlength="500" required=${override} value=${form.comment ?? ''} onInput=${onInput} />
  </label></div>`;
}

/** @param {{change: Change, onResult: (result: Result|null) => void}} props */
export function Confirmation({ change, onResult }) {
  const { ns, stored } = change;
  const state = useConfirmation(change, onResult);
  const { action, canSubmit, canDraft, offersDraft } = state.decision;
  const props = { change, state };
  return html`<form class="change-form" onSubmit=${state.submit}>
    <div class="part change-body"><${Differences} ...${props} /></div>
    <div class="part change-targets"><${Targets} ...${props} /></div>
    <${Warnings} ...${props} />
    ${action !== 'approve' && html`<${Requirements} ...${props} /><${Signature} ...${props} />`}
    <div class="actions">
      <button id="publish-now" class=${action === 'delete' ? 'danger' : 'primary'} type="submit"
        disabled=${state.busy || !canSubmit}>${stored?.label ?? t(LABELS[action], { ns })}</button>
      ${offersDraft && html`<button type="submit" name="draft" disabled=${state.busy || !canDraft}>${t('publish.draft')}</button>`}
      <button type="button" onClick=${closeChange}>${t('cancel')}</button>
    </div>
  </form>`;
}
