// Creates the first user, which enables authentication.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { me, signIn } from '../identity.js';
import { link } from '../state.js';
import { ClientsWarning } from './clients-warning.js';
import { Dialog } from './dialog.js';
import { confirmedPassword, NewPasswordFields } from './password-fields.js';

/** Shown while no users exist. */
export function FirstUserBanner() {
  const [open, setOpen] = useState(false);
  if (!me.value || me.value.signInRequired) return null;
  return html`<section class="banner plain" aria-label=${t('first.title')}><span>${t('first.open')}</span>
    <button type="button" id="first-user" onClick=${() => setOpen(true)}>${t('first.make')}</button>
    ${open && html`<${FirstUserDialog} onClose=${() => setOpen(false)} />`}
  </section>`;
}

function FirstUserDialog({ onClose }) {
  const { submit, busy, error } = useSubmit(async event => {
    const name = event.target.elements.user.value.trim();
    const password = confirmedPassword(event.target);
    await api.putUser(name, { password, roles: ['admin'] });
    await signIn(name, password);
    location.hash = link('access');
  }, () => {});
  return html`<${Dialog} small title=${t('first.make')} onClose=${onClose}>
    <form class="tight" onSubmit=${submit}>
      <p>${t('first.then')}</p>
      <ul>${['people', 'http', 'clients', 'back'].map(x => html`<li>${t(`first.${x}`)}</li>`)}</ul>
      <label class="field"><span>${t('signin.name')}</span>
        <input name="user" required maxlength="100" autocomplete="username" autocapitalize="none" spellcheck=${false} /></label>
      <${NewPasswordFields} />
      <${ClientsWarning} />
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('first.go')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
