// The confirmation of every change to values: its differences, validation and recipients, and the ways to publish it that the namespace allows.
// Each write is conditional on the displayed versions.
import { html, useEffect, useMemo, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { AuthorField } from '../components/author-field.js';
import { Dialog } from '../components/dialog.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { audienceOf } from '../logic/audience.js';
import { ABSENT, isText } from '../logic/draft.js';
import { formatOf } from '../logic/formats.js';
import { hasConflictMarkers } from '../logic/merge.js';
import { splitIntoReleases, stepOf } from '../logic/plan.js';
import { formOf, isScheduled, planOf } from '../logic/rollout.js';
import { author, toast } from '../state.js';
import { subscribe } from '../stream/subscribe.js';
import { AudiencePicker } from './audience-picker.js';
import { Outcome } from './change-outcome.js';
import { closeChange, stepsTo } from './change.js';
import { colorOf, namespaceOf, namespaces } from './namespaces.js';
import { PlanTable } from './plan-table.js';
import { Acknowledge, Recipients, useRecipients } from './recipients.js';
import { PlanPreview, usePlanPreview } from './rollout-plan.js';
import { describePlan, rolloutName } from './rollout-summary.js';
import { publish, saveDrafts } from './submit-change.js';
import { FindingList, useFindings } from './validation.js';

/** @typedef {import('./change.js').Change} Change */

/** Not polled more often, so that a draft cannot replace the displayed one just before the user confirms. */
const POLICY_S = 3600;

async function loadPolicy(ns) {
  const [settings, { drafts }] = await Promise.all([api.settings(ns).catch(api.orIfAbsent({})), api.drafts(ns).catch(api.orIfAbsent({ drafts: [] }))]);
  const inherited = Boolean(settings.rolloutRequiredBecauseOf);
  return {
    review: Boolean(settings.review || settings.reviewedBecauseOf), required: inherited || Boolean(settings.rolloutRequired),
    plan: inherited ? settings.inheritedRolloutPlan : settings.rolloutPlan, drafts,
    uncovered: Boolean(settings.rolloutWarning) && !settings.rolloutRequired && !settings.rolloutPlan,
  };
}

/** Returns the latest concurrent change to one of the keys, if it has not been loaded into the steps. */
function useConcurrentChange(ns, steps) {
  const [found, setFound] = useState(/** @type {any} */ (null));
  useEffect(() => {
    setFound(null);
    const keys = new Set(steps.map(step => step.key));
    return ns.includes('/') ? undefined : subscribe(ns, events => setFound(old => events.findLast(event => keys.has(event.key)) ?? old));
  }, [steps]);
  return found;
}

/** Problems with the values that only the browser looks for. */
const ValueWarnings = ({ steps }) => html`
  ${steps.some(({ key, after }) => after && !isText(after) && formatOf(key) !== 'text') && html`<div class="banner warn" role="alert">${t('publish.bytes')}</div>`}
  ${steps.some(({ after }) => after && isText(after) && hasConflictMarkers(after.value))
    && html`<${Acknowledge} name="marked" text=${t('publish.marked')} label=${t('publish.marked.go')} />`}`;

/** @param {{change: Change, rollouts: any[], onResult: (result: any) => void}} props */
function Confirmation({ change, rollouts, onResult }) {
  const { ns, restore, stored } = change;
  const [steps, setSteps] = useState(change.steps);
  const [left, setLeft] = useState(/** @type {string[]} */ ([]));
  const [form, setForm] = useState(change.form ?? {});
  const [override, setOverride] = useState(false);
  const update = part => {
    setForm({ ...form, ...part });
    change.onForm?.({ ...form, ...part });
  };
  const { answer: policy, error: policyError, refresh } = usePolled(() => loadPolicy(ns), POLICY_S);
  const administers = usePermission('administer', `config:${ns}`).allowed || ns.includes('/'); // a remote cluster checks permissions on write
  const differing = useMemo(() => steps.filter(step => step.kind !== 'same'), [steps]);
  const chosen = useMemo(() => differing.filter(step => !left.includes(step.key)), [differing, left]);
  const keys = chosen.map(step => step.key);

  const fresh = !restore && !stored;
  const proposes = !stored && policy?.review && !override;
  const rolloutRequired = !restore && policy?.required;
  const stepsOnly = fresh && rolloutRequired && !override;
  const entered = form.plan ?? { ...formOf(policy?.plan), stepped: !form.choice && Boolean(policy?.plan || policy?.required) };
  const planForm = stepsOnly ? { ...entered, stepped: true } : entered;
  const choice = stepsOnly ? null : form.choice;
  const first = stored ? stored.audience : choice ? { ...audienceOf(choice), priority: form.saved?.first?.priority } : undefined;
  const plan = fresh ? planOf(planForm) : policy && stored?.plan?.(policy, override);

  const recipients = useRecipients(ns, keys, { audience: first, except: stored?.gray });
  const preview = usePlanPreview(ns, keys, plan, override);
  const validation = useFindings(ns, differing);
  const findings = validation.findings.filter(finding => keys.includes(finding.key));
  const invalid = validation.enforced && findings.length > 0 && (fresh || proposes);
  const blocked = policy && stored?.needsOverride?.(policy) && !override;
  const late = chosen.filter(step => step.late);
  const concurrent = useConcurrentChange(ns, steps);
  const replaced = stored ? [] : policy?.drafts.filter(draft => keys.includes(draft.key)) ?? [];
  /** Another user's later draft must not be removed. */
  const fromDraft = replaced.length > 0 && replaced[0].timeMs <= form.saved?.timeMs;

  /** Returns a result if the server already has the values, as it does when the response to an earlier attempt was lost. */
  const rebase = async () => {
    const current = await stepsTo(ns, steps.map(step => [step.key, step.after]));
    const sent = current.filter(step => keys.includes(step.key));
    if (sent.every(step => step.kind === 'same')) {
      const changes = /** @type {any[]} */ (sent.flatMap(step => step.before ?? [])).sort((a, b) => Number(BigInt(b.zxid) - BigInt(a.zxid)));
      return { ...changes[0], changes };
    }
    if (change.onConflict) change.onConflict(current[0].before ?? ABSENT);
    else setSteps(current.map((step, i) => ({ ...step, late: steps[i].late || step.before?.version !== steps[i].before?.version })));
    return null;
  };
  const send = async asDraft => {
    const signed = { author: author.value, comment: form.comment ?? '', ...(override && { override }) };
    const saved = (asDraft || fromDraft) && await saveDrafts(ns, signed, chosen, { first, plan, replaced }).finally(refresh);
    if (asDraft) return saved;
    try {
      if (!saved) return await (stored?.send(signed, chosen, plan) ?? restore?.(signed, chosen) ?? publish(ns, signed, chosen, { first, plan }));
      // The server publishes and removes a draft in one transaction, which is why the edits were saved to it.
      const [{ key, version }] = saved.drafts;
      update({ saved: saved.drafts[0] });
      return await api.publishRelease(ns, { ...signed, drafts: [{ key, version }], rollout: false });
    } catch (e) {
      if (!api.isVersionConflict(e) || (stored && !stored.conditional)) throw e;
      return rebase();
    }
  };
  const { submit, busy, error } = useSubmit(async event => {
    const result = await send(proposes || event.submitter?.name === 'draft');
    if (result) change.onDone?.(result);
    return result;
  }, result => {
    if (!result) return;
    const quiet = stored?.approves ? 'drafts.done.approve' : result.drafts ? policy?.review ? 'carry.proposed' : 'carry.drafted'
      : !result.rollout && !result.gray && (!result.zxid || (recipients.known && !recipients.subscribers.length)) && 'carry.done';
    if (quiet) toast(t(quiet, { n: formatNumber(keys.length), to: ns }));
    onResult(quiet ? null : result);
  });

  const ready = !busy && policy && keys.length > 0 && validation.known && recipients.ready && (!fresh || (plan !== null && preview.ready));
  const count = kind => formatNumber(chosen.filter(step => step.kind === kind).length);
  const releases = useMemo(() => splitIntoReleases(chosen).length, [chosen]);
  const deletes = fresh && keys.length > 0 && chosen.every(step => !step.after);
  const label = stored?.label ?? t(proposes ? 'publish.propose' : plan?.at ? 'rollout.schedule' : plan || (fresh && planForm.stepped) ? 'rollout.start' : first ? 'publish.first' : deletes ? 'remove.now' : 'publish.now', { ns });
  const failure = /** @type {any} */ (error ?? policyError);
  return html`<form class="change-form" onSubmit=${submit}><div class="part change-body">
      <p><strong class="ns" data-color=${colorOf(ns)}>${t('carry.text', { to: ns, changed: count('changed'), fresh: count('new'), gone: count('gone') })}</strong></p>
      ${releases > 1 && !plan && !first && html`<p class="banner plain">${t('import.releases', { n: formatNumber(releases) })}</p>`}
      <div class="scroll"><${PlanTable} key=${late[0]?.key} steps=${change.editable ? steps : differing} open=${(differing.length === 1 ? differing : late)[0]?.key} left=${left} onLeft=${change.selectable && setLeft}
        onEdit=${change.editable && ((key, after) => setSteps(steps.map(step => (step.key === key ? stepOf(key, step.before, after) : step))))} /></div>
      <${ValueWarnings} steps=${chosen} />
      ${fresh ? policy && html`<${AudiencePicker} choice=${choice} planForm=${planForm} stepsOnly=${stepsOnly} recipients=${recipients} preview=${preview} onChange=${update} />`
        : html`${plan && html`<div class="audience" id="stored-plan"><p>${describePlan(plan)}</p><${PlanPreview} preview=${{ ...preview, error: null }} /></div>`}<${Recipients} of=${recipients} />`}
      ${!plan?.at && rollouts.filter(rollout => isScheduled(rollout) && rollout.number !== stored?.rollout && rollout.keys.some(({ key }) => keys.includes(key)))
        .map(rollout => html`<p class="banner warn">${t('rollout.cancels', { name: rolloutName(rollout) })}</p>`)}
      ${replaced.length > 0 && html`<p class="banner plain" id="over">${t(fromDraft ? 'publish.fromDraft' : 'publish.over', {
        author: [...new Set(replaced.map(draft => draft.author))].join(', '), keys: replaced.map(draft => draft.key).join(', ') })}</p>`}
      ${!ns.includes('/') && namespaces.value && !namespaceOf(ns) && html`<p class="banner warn">${t('change.newNamespace', { ns })}</p>`}
      ${change.note && html`<p class="banner plain">${change.note}</p>`}
    </div>
    ${findings.length > 0 && html`<div class="banner ${invalid ? 'bad' : 'warn'}" id="findings" role="alert" tabindex="0">${invalid && t('change.invalid')}<${FindingList} findings=${findings} withKeys /></div>`}
    ${stored && left.length > 0 && html`<${Acknowledge} name="partial" text=${t('drafts.partial', { keys: left.join(', ') })} />`}
    ${late.length > 0 && html`<${Acknowledge} key=${late.map(step => step.before?.version).join()} name="overwrite" label=${t('change.overwrite')} text=${t('change.late', {
      keys: late.slice(0, 5).map(step => step.key).join(', '), authors: [...new Set(late.map(step => step.before?.author || t('change.unknownAuthor')))].join(', ') })} />`}
    ${concurrent && !busy && html`<div class="banner warn" role="alert">${t('publish.meanwhile', { n: concurrent.version, key: concurrent.key })}</div>`}
    ${failure && html`<div class="banner bad" role="alert">${failure.body?.findings ? html`${t('change.invalid')}<${FindingList} findings=${failure.body.findings} withKeys />` : failure.message}</div>`}
    ${!stored?.approves && html`
      ${!restore && policy?.uncovered && html`<p class="banner warn" id="uncovered">${t('publish.uncovered')}</p>`}
      ${((policy?.review && stored?.needsOverride?.(policy) !== false) || rolloutRequired) && html`<p class="banner plain" id="policy">${policy.review && t('publish.review')} ${rolloutRequired && t('publish.rollout')}
        ${administers ? html`<label class="choice"><input type="checkbox" name="override" checked=${override} onChange=${e => setOverride(e.target.checked)} />
          ${t(policy.review ? 'publish.override' : 'publish.override.rollout')}</label>` : blocked && t('publish.override.denied')}</p>`}
      <div class="signature"><${AuthorField} /><label class="field"><span>${t('sign.comment')}</span>
        <input name="comment" maxlength="500" required=${override} value=${form.comment ?? ''} onInput=${e => update({ comment: e.target.value })} /></label></div>`}
    <div class="actions">
      <button id="publish-now" class=${deletes && !proposes ? 'danger' : 'primary'} type="submit" disabled=${!ready || invalid || blocked}>${label}</button>
      ${!stored && !proposes && html`<button type="submit" name="draft" disabled=${!ready}>${t('publish.draft')}</button>`}
      <button type="button" onClick=${closeChange}>${t('cancel')}</button></div>
  </form>`;
}

/** @param {{change: Change, rollouts: any[], onChanged: () => void}} props `rollouts`: those of the displayed namespace */
export function ChangeDialog({ change, rollouts, onChanged }) {
  const [result, setResult] = useState(/** @type {any} */ (null));
  useEffect(() => onChanged, [result]); // the page reloads its state after the result and after closing
  return html`<${Dialog} title=${change.title} onClose=${closeChange}>${result ? html`<${Outcome} change=${change} result=${result} />`
    : html`<${Confirmation} change=${change} rollouts=${rollouts.filter(rollout => rollout.namespace === change.ns)} onResult=${done => (done ? setResult(done) : closeChange())} />`}</${Dialog}>`;
}
