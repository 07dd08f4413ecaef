// Force-releases a lock or removes a waiter. A reason is required.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { AuthorField } from '../components/author-field.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { author, toast } from '../state.js';

/** The message key, after `locks.`, of what removing the entry does. */
export const actionOn = (entry, held) => (held ? 'take' : entry.closesSession ? 'close' : 'dequeue');

export function RemoveEntryDialog({ lock, entry, held, onClose, onDone }) {
  const [reason, setReason] = useState('');
  const action = actionOn(entry, held);
  const names = { name: lock.name, owner: entry.owner || entry.session };
  const { submit, busy, error } = useSubmit(async () => {
    const { otherHolders, sessionClosed } = await api.forceRelease({ path: lock.path, entry: entry.entry, token: entry.token, reason, waiterOnly: !held }, author.value);
    const done = held && otherHolders ? t('locks.take.left', { ...names, n: otherHolders }) : t(`locks.${action}.done`, names);
    toast(held && sessionClosed ? `${done} ${t('locks.close.done', names)}` : done);
  }, onDone);
  return html`<${Dialog} small title=${t(`locks.${action}.title`, names)} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t(`locks.${action}.text`, names)}</p>
      ${held && entry.closesSession && html`<p>${t('locks.close.text', names)}</p>`}
      ${held && lock.holders.some(other => other.token !== entry.token) && html`<p>${t('locks.take.one', names)}</p>`}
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
