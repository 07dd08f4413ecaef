// Dialogs that name a namespace or a key.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { hasKey } from '../logic/keys.js';
import { addRow, rowEdits } from './row-edits.js';

/** @param act validates the name or creates the resource */
function NameDialog({ title, label, hint, act, initial = '', onClose, onMade, children }) {
  const [name, setName] = useState(initial);
  const { submit, busy, error, forget } = useSubmit(() => act(name.trim()), () => { onClose(); onMade(name.trim()); });
  return html`<${Dialog} small title=${title} onClose=${onClose}>
    <form onSubmit=${submit}>
      <label class="field"><span>${label}</span>
        <input name="name" required autocomplete="off" value=${name} aria-invalid=${String(Boolean(error))}
          onInput=${e => { setName(e.target.value); forget(); }} /></label>
      <p class="quiet">${hint}</p>
      ${children}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t(initial ? 'key.rename' : 'create')}</button>
      </div>
    </form>
  </${Dialog}>`;
}

export function NewNamespaceDialog({ onClose, onMade }) {
  return html`<${NameDialog} title=${t('namespace.new')} label=${t('namespace.name')} hint=${t('namespace.hint')}
    act=${api.createNamespace} onClose=${onClose} onMade=${onMade} />`;
}

/**
 * Prompts for an unused key name. The key is created when it is published.
 * @param renamed the key that it replaces, if any
 * @param besideTable whether the key can join the edits of the key table, which it always does if there are any
 */
export function NewKeyDialog({ names, renamed, besideTable, onClose, onMade }) {
  const editing = rowEdits.value.size > 0;
  const [asRow, setAsRow] = useState(editing);
  const act = async name => {
    if (/^\/|\/\/|\/$|^\.{1,2}$|(^|\/)\.{1,2}(\/|$)/.test(name)) throw new Error(t('key.bad'));
    if ((names && hasKey(names, name)) || rowEdits.value.has(name)) throw new Error(t('key.taken'));
  };
  return html`<${NameDialog} title=${renamed ? t('key.rename.title', { name: renamed }) : t('key.new')} initial=${renamed} label=${t('key.name')} hint=${t('key.hint')} act=${act}
    onClose=${onClose} onMade=${asRow ? addRow : onMade}>${besideTable && html`<label class="choice">
      <input type="checkbox" name="row" checked=${asRow} disabled=${editing} onChange=${() => setAsRow(!asRow)} />${t('edits.join')}</label>`}</${NameDialog}>`;
}
