// Force-releases a lock or removes a waiter. A reason is required.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { AuthorField } from '../components/author-field.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { author, toast } from '../state.js';

export function RemoveEntryDialog({ lock, entry, held, onClose, onDone }) {
  const [reason, setReason] = useState('');
  const action = held ? 'take' : 'dequeue';
  const names = { name: lock.name, owner: entry.owner || entry.session };
  const { submit, busy, error } = useSubmit(async () => {
    await api.forceRelease({ path: lock.path, entry: entry.entry, token: entry.token, reason, waiterOnly: !held }, author.value);
    toast(t(`locks.${action}.done`, names));
  }, onDone);
  return html`<${Dialog} small title=${t(`locks.${action}.title`, names)} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t(`locks.${action}.text`, names)}</p>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <label class="field"><span>${t('locks.take.reason')}</span>
        <input name="reason" required maxlength="500" value=${reason} onInput=${e => setReason(e.target.value)} /></label>
      <${AuthorField} />
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="danger" type="submit" disabled=${busy}>${t(`locks.${action}`)}</button>
      </div>
    </form>
  </${Dialog}>`;
}
