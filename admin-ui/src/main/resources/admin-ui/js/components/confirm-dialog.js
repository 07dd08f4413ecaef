// Confirmation dialog that displays the server's error if the action fails.
import { html } from '../../vendor/ui.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { Dialog } from './dialog.js';

/** @param go button label @param act performs the action @param onDone called on success instead of `onClose` */
export function ConfirmDialog({ title, text, go, danger, act, onClose, onDone = onClose, children }) {
  const { submit, busy, error } = useSubmit(act, onDone);
  return html`<${Dialog} small title=${title} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${text}</p>
      ${children}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class=${danger ? 'danger' : 'primary'} type="submit" disabled=${busy}>${go}</button>
      </div>
    </form>
  </${Dialog}>`;
}
