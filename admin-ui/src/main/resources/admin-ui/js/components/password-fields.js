import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';

/** New password and confirmation. The values are not copied to component state. */
export const NewPasswordFields = () => html`
  <label class="field"><span>${t('password.new')}</span>
    <input name="password" type="password" required minlength="8" maxlength="1000" autocomplete="new-password" /></label>
  <label class="field"><span>${t('password.again')}</span>
    <input name="again" type="password" required autocomplete="new-password" /></label>`;

/** @param {any} form */
export function confirmedPassword(form) {
  const { password, again } = form.elements;
  if (password.value !== again.value) throw new Error(t('password.differs'));
  return password.value;
}
