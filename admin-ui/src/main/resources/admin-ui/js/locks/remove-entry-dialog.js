// Force-releases a lock or removes a waiter. A reason is required.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { author, toast } from '../state.js';
import { useSubmit } from '../hooks/requests.js';
import { AuthorField } from '../components/author-field.js';
import { Dialog } from '../components/dialog.js';

export function RemoveEntryDialog({ lock, entry, held, onClose, onDone }) {
  const [reason, setReason] = useState('');
  const { submit, busy, error } = useSubmit(async () => {
    await api.forceRelease(lock.path, entry.entry, entry.token, reason, author.value);
    toast(t('locks.take.done', { name: lock.name }));
  }, onDone);
  return html`<${Dialog} small title=${t('locks.take.title', { name: lock.name })} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t(held ? 'locks.take.held' : 'locks.take.waits', { owner: entry.owner || entry.session })}</p>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <label class="field"><span>${t('locks.take.reason')}</span>
        <input name="reason" required maxlength="500" value=${reason} onInput=${e => setReason(e.target.value)} /></label>
      <${AuthorField} />
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="danger" type="submit" disabled=${busy}>${t('locks.take')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
