// The description of a key on its page, and the dialog that edits it.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { Icon } from '../components/icon.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { oneLine } from '../logic/descriptions.js';
import { escapeInvisible } from '../logic/invisible.js';
import { useDescriptions } from './descriptions.js';

/**
 * After a concurrent update, it keeps the user's text and shows the other, which a second attempt replaces.
 * @param {{ns: string, name: string, initial: string, onClose: () => void}} props
 */
function DescriptionDialog({ ns, name, initial, onClose }) {
  const [text, setText] = useState(initial);
  const [seen, setSeen] = useState(initial);
  const save = async () => {
    try {
      await api.describeKeys(ns, [{ key: name, description: oneLine(text), ifDescription: seen }]);
    } catch (failure) {
      if (!api.isVersionConflict(failure)) throw failure;
      const theirs = (await api.descriptions(ns, name)).get(name) ?? '';
      setSeen(theirs);
      throw new Error(t('description.conflict', { text: escapeInvisible(theirs) }), { cause: failure });
    }
  };
  const { submit, busy, error } = useSubmit(save, onClose);
  /** @param {{currentTarget: HTMLInputElement}} event */
  const type = event => setText(event.currentTarget.value);
  return html`<${Dialog} small title=${t('description.title', { name: escapeInvisible(name) })} onClose=${onClose}>
    <form onSubmit=${submit}>
      <label class="field"><span>${t('settings.description')}</span>
        <input name="description" autocomplete="off" value=${text} onInput=${type} /></label>
      <p class="quiet">${t('description.hint')}</p>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('description.save')}</button>
      </div>
    </form>
  </${Dialog}>`;
}

/** @param {{ns: string, name: string, mayWrite: boolean, exists: boolean}} props `exists` includes pending keys */
export function KeyDescription({ ns, name, mayWrite, exists }) {
  const { answer, refresh } = useDescriptions(ns, name);
  const [editing, setEditing] = useState(false);
  const text = answer?.get(name) ?? '';
  const close = () => {
    setEditing(false);
    refresh();
  };
  if (!text && !editing && !(mayWrite && exists)) return null;
  const button = html`<button type="button" class="plain" id="describe" disabled=${!answer}
    onClick=${() => setEditing(true)}><${Icon} name="edit" />${t(text ? 'description.edit' : 'description.add')}</button>`;
  return html`<p id="description">${text && html`<bdi>${escapeInvisible(text)}</bdi>`} ${mayWrite && button}</p>
    ${editing && html`<${DescriptionDialog} ns=${ns} name=${name} initial=${text} onClose=${close} />`}`;
}
