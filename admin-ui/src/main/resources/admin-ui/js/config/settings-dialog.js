// Namespace settings.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { Skeleton } from '../components/skeleton.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { formOf, planOf } from '../logic/rollout.js';
import { toast } from '../state.js';
import { loadNamespaces } from './namespaces.js';
import { StepFields } from './rollout-plan.js';

const COLORS = ['', 'red', 'orange', 'yellow', 'green', 'blue', 'purple'];
/** Numeric settings. Zero selects the default, which the placeholder describes. */
const LIMITS = ['releases', 'releaseDays', 'revisions', 'revisionDays', 'nodes', 'bytes'];

function Fields({ settings, plan, onPlan }) {
  const [review, setReview] = useState(Boolean(settings.review));
  const [required, setRequired] = useState(Boolean(settings.rolloutRequired));
  return html`
    <label class="field"><span>${t('settings.description')}</span><input name="description" maxlength="2000" defaultValue=${settings.description} /></label>
    <fieldset><legend>${t('settings.color')}</legend><div class="row">${COLORS.map(color => html`<label class="choice">
      <input type="radio" name="color" value=${color} defaultChecked=${(settings.color ?? '') === color} />
      <span class="ns" data-color=${color || undefined}>${t(`color.${color || 'none'}`)}</span></label>`)}</div></fieldset>
    <label class="choice"><input type="checkbox" name="review" checked=${review} onChange=${e => setReview(e.target.checked)} disabled=${!me.value?.signInRequired && !settings.review} />
      ${t('settings.review')}</label>
    <label class="choice nested"><input type="checkbox" name="overlays" disabled=${!review} defaultChecked=${settings.reviewOverlays || !settings.review} />${t('settings.overlays')}</label>
    ${settings.reviewEndAskedBy && html`<p class="quiet">${t('settings.review.asked', { who: settings.reviewEndAskedBy })}</p>`}
    <label class="choice"><input type="checkbox" name="planned" checked=${plan.stepped} onChange=${e => onPlan({ ...plan, stepped: e.target.checked })} />${t('settings.plan')}</label>
    ${plan.stepped && html`<${StepFields} form=${plan} onChange=${onPlan} />`}
    <label class="choice"><input type="checkbox" name="required" checked=${required} onChange=${e => setRequired(e.target.checked)} />${t('settings.required')}</label>
    <label class="choice nested"><input type="checkbox" name="rolloutOverlays" disabled=${!required} defaultChecked=${settings.rolloutOverlays ?? true} />${t('settings.required.overlays')}</label>
    ${!required && settings.rolloutRequiredBecauseOf && html`<p class="quiet">${t('settings.required.inherited', { ns: settings.rolloutRequiredBecauseOf })}</p>`}
    <label class="choice"><input type="checkbox" name="auditReads" defaultChecked=${settings.auditReads} />${t('settings.auditReads')}</label>
    <details><summary>${t('settings.limits')}</summary><div class="question">${LIMITS.map(name => html`<label class="field"><span>${t(`settings.${name}`)}</span>
      <input name=${name} type="number" min="0" defaultValue=${settings[name] || ''} placeholder=${t(`settings.${name}.none`)} /></label>`)}</div></details>`;
}

export function SettingsDialog({ ns, onClose }) {
  const [settings, setSettings] = useState(/** @type {any} */ (null));
  const [refusal, setRefusal] = useState(/** @type {Error|null} */ (null));
  const [edited, setEdited] = useState(/** @type {any} */ (null));
  const plan = edited ?? formOf(settings?.rolloutPlan);
  useEffect(() => { api.settings(ns).then(setSettings, setRefusal); }, []);
  const { submit, busy, error } = useSubmit(async event => {
    const fields = event.target.elements;
    const now = await api.saveSettings(ns, {
      version: settings.version,
      description: fields.description.value.trim(), color: fields.color.value, review: fields.review.checked, reviewOverlays: fields.overlays.checked,
      auditReads: fields.auditReads.checked, rolloutRequired: fields.required.checked, ...(edited && { rolloutPlan: planOf(edited) ?? null }),
      rolloutOverlays: fields.rolloutOverlays.checked,
      ...Object.fromEntries(LIMITS.map(name => [name, Number(fields[name].value)])),
    });
    await loadNamespaces();
    toast(t(now.reviewEndAskedBy ? 'settings.kept.review' : 'settings.kept', { ns }));
  }, onClose);
  const trouble = error ?? refusal;
  return html`<${Dialog} small title=${t('settings.title', { ns })} onClose=${onClose}><form onSubmit=${submit}>
    ${settings ? html`<${Fields} settings=${settings} plan=${plan} onPlan=${setEdited} />` : !refusal && html`<${Skeleton} rows=${4} />`}
    ${trouble && html`<div class="banner bad" role="alert">${trouble.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy || !settings}>${t('access.save')}</button></div></form></${Dialog}>`;
}
