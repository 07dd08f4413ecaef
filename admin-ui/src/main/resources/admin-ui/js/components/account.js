// Account dialog: current user, password change and sign-out.
import { html, useState } from '../../vendor/ui.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { changePassword, me, signOut } from '../identity.js';
import { passwordErrorKey } from '../logic/access.js';
import { toast, unsavedWork } from '../state.js';
import { Dialog } from './dialog.js';
import { confirmedPassword, NewPasswordFields } from './password-fields.js';

export function Account() {
  const [open, setOpen] = useState(false);
  const name = me.value?.name;
  if (!name) return null;
  return html`<button id="account" class="plain" aria-haspopup="dialog" onClick=${() => setOpen(true)}>
      <span class="quiet">${t('account.as')}</span> ${name} ▾</button>
    ${open && html`<${AccountDialog} name=${name} onClose=${() => setOpen(false)} />`}`;
}

/** Signs out, after confirmation if there are unsaved edits. */
export async function confirmSignOut() {
  if (unsavedWork.guard && !unsavedWork.guard()) return;
  unsavedWork.guard = null;
  await signOut();
}

function AccountDialog({ name, onClose }) {
  const { submit, busy, error } = useSubmit(async event => {
    const fresh = confirmedPassword(event.target);
    await changePassword(event.target.elements.old.value, fresh);
    toast(t('account.changed'));
  }, onClose);
  const out = useSubmit(confirmSignOut, () => {});
  const refusal = error && passwordErrorKey(error);
  return html`<${Dialog} small title=${name} onClose=${onClose}>
    <div class="row"><span>${t('account.roles')}</span>
      ${(me.value?.roles ?? []).map(role => html`<span class="badge flat">${role}</span>`)}
      <span class="spacer"></span>
      <button type="button" id="sign-out" disabled=${out.busy} onClick=${out.submit}>${t('account.leave')}</button></div>
    ${out.error && html`<div class="banner bad" role="alert">${out.error.message}</div>`}
    <form class="tight" onSubmit=${submit}>
      <h3>${t('account.password')}</h3>
      <p class="quiet">${t('account.ends')}</p>
      <input name="user" autocomplete="username" value=${name} readonly hidden />
      <label class="field"><span>${t('account.old')}</span>
        <input name="old" type="password" required autocomplete="current-password" /></label>
      <${NewPasswordFields} />
      ${error && html`<div class="banner bad" role="alert">${refusal ? t(refusal) : error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('account.change')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
