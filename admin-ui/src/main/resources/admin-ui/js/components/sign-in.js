// The sign-in page. It overlays the current page, which keeps its state.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import { isUserActive } from '../api.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { me, signIn, signInNeeded, ssoAvailable } from '../identity.js';
import { signInErrorKey } from '../logic/access.js';
import { unsavedWork } from '../state.js';
import { Download } from './file-buttons.js';
import { Preferences } from './preferences.js';

/** Lets a user who can no longer sign in download unsaved edits. Hidden after inactivity, because a different person may be present. */
function Unsaved() {
  const [unsaved, setUnsaved] = useState(() => (isUserActive() ? unsavedWork.unsaved : null));
  useEffect(() => {
    const timer = setInterval(() => isUserActive() || setUnsaved(null), 1000);
    return () => clearInterval(timer);
  }, []);
  return unsaved && html`<p class="row" id="unsaved"><span>${t('signin.unsaved', { name: unsaved.name })}</span>
    <${Download} name=${unsaved.name} content=${unsaved.content} /></p>`;
}

export const SignIn = () => signInNeeded.value && html`<${SignInDialog} />`;

/** A full-screen modal dialog, so that other open dialogs stay open behind it. */
function SignInDialog() {
  const dialog = useRef(/** @type {any} */ (null));
  const { submit, busy, error } = useSubmit(event => {
    const { user, password } = event.target.elements;
    return signIn(user.value.trim(), password.value);
  }, () => {});
  const last = me.value?.name ?? '';
  useEffect(() => {
    const shown = dialog.current;
    shown.showModal();
    shown.querySelector(last ? '[name=password]' : '[name=user]').focus();
    return () => shown.close(); // restores the previous focus
  }, []);
  const stay = () => dialog.current?.isConnected && dialog.current.showModal();
  const refusal = error && signInErrorKey(error);
  return html`<dialog ref=${dialog} class="door" aria-labelledby="door" onCancel=${e => e.preventDefault()} onClose=${stay}>
    <header class="row"><span class="brand"><img src="favicon.svg" alt="" />Latchkey</span>
      <span class="spacer"></span><${Preferences} /></header>
    <form class="panel tight" onSubmit=${submit}>
      <h1 id="door">${t('signin.title')}</h1>
      ${me.value && html`<p>${t(last ? 'signin.ended' : 'signin.began')}</p>`}
      ${error && html`<div class="banner bad" role="alert">${refusal ? t(refusal) : error.message}</div>`}
      <label class="field"><span>${t('signin.name')}</span>
        <input name="user" required autocomplete="username" autocapitalize="none" spellcheck=${false} defaultValue=${last} /></label>
      <label class="field"><span>${t('signin.password')}</span>
        <input name="password" type="password" required autocomplete="current-password" /></label>
      <button class="primary" type="submit" disabled=${busy}>${t('signin.go')}</button>
      ${ssoAvailable.value && html`<a href="api/v1/access/provider">${t('signin.provider')}</a>`}
      <p class="quiet">${t('signin.lost')}</p>
      <${Unsaved} />
    </form>
  </dialog>`;
}
