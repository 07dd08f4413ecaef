// Checks a permission and shows the rule that determined the result.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';

const VERBS = ['read', 'write', 'lock', 'administer', 'backup'];

export function PermissionCheck() {
  const [decision, setDecision] = useState(/** @type {any} */ (null));
  const { submit, busy, error } = useSubmit(event => {
    const { who, verb, target } = event.target.elements;
    setDecision(null);
    return api.explain(verb.value, target.value.trim(), who.value.trim());
  }, setDecision);
  return html`
    <h2>${t('access.why')}</h2>
    <form class="question" onSubmit=${submit} onInput=${() => setDecision(null)}>
      <label class="field"><span>${t('why.who')}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${t('why.verb')}</span>
        <select name="verb">${VERBS.map(verb => html`<option value=${verb}>${t(`why.${verb}`)}</option>`)}</select></label>
      <label class="field"><span>${t('why.target')}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${busy}>${t('why.ask')}</button>
    </form>
    <p class="quiet">${t('why.hint')}</p>
    <div role="status">${error ? html`<div class="banner bad">${error.message}</div>` : decision && html`
      <div class="banner ${decision.allowed ? 'ok' : 'bad'}"><strong>${t(decision.allowed ? 'why.yes' : 'why.no')}</strong>
        <span>${decision.because}</span></div>`}</div>`;
}
