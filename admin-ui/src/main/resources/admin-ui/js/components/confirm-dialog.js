// A question before something that others may notice; the server's own words if it refuses.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { useSubmit } from '../hooks/requests.js';
import { Dialog } from './dialog.js';

/** @param go what the button says @param act does it @param onDone told afterwards, in place of `onClose` */
export function ConfirmDialog({ title, text, go, danger, act, onClose, onDone = onClose }) {
  const { submit, busy, error } = useSubmit(act, onDone);
  return html`<${Dialog} small title=${title} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${text}</p>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class=${danger ? 'danger' : 'primary'} type="submit" disabled=${busy}>${go}</button>
      </div>
    </form>
  </${Dialog}>`;
}
