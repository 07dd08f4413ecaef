// Dialogs that name, copy and delete znodes.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { toast } from '../state.js';

/** Prompts for a name. The znode is created when its data is saved. */
export function NewZnodeDialog({ parent, onClose, onDone }) {
  const submit = event => {
    event.preventDefault();
    onDone(`${parent === '/' ? '' : parent}/${event.target.elements.name.value.trim()}`);
  };
  return html`<${Dialog} small title=${t('tree.new')} onClose=${onClose}><form onSubmit=${submit}>
    <label class="field"><span>${t('tree.name', { parent })}</span><input name="name" required autocomplete="off" /></label>
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit">${t('tree.new.go')}</button></div></form></${Dialog}>`;
}

/** @param below number of descendants */
export function CopyZnodeDialog({ path, below, onClose, onDone }) {
  const { submit, busy, error } = useSubmit(async event => {
    const to = event.target.elements.to.value.trim();
    const { copied } = await api.copyZnode(path, to);
    toast(t('tree.copied', { n: formatNumber(copied), to }));
    return to;
  }, onDone);
  return html`<${Dialog} small title=${t('tree.copy.title', { path })} onClose=${onClose}><form onSubmit=${submit}>
    <p>${t('tree.copy.text', { n: formatNumber(below + 1) })}</p>
    <label class="field"><span>${t('tree.copy.to')}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${path}-copy`} /></label>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy}>${t('tree.copy.go', { n: formatNumber(below + 1) })}</button></div></form></${Dialog}>`;
}

/** @param below number of descendants */
export function DeleteZnodeDialog({ path, stat, below, onClose, onDone }) {
  const [all, setAll] = useState(false);
  // The page keeps polling, but the user decided on the data that it showed when the dialog opened.
  const [version] = useState(stat.version);
  const { submit, busy, error } = useSubmit(async () => {
    await api.removeZnode(path, version, all);
    toast(t('tree.removed', { path }));
  }, onDone);
  return html`<${Dialog} small title=${t('tree.remove', { path })} onClose=${onClose}><form onSubmit=${submit}>
    <p>${t('tree.remove.text')}</p>
    ${stat.numChildren > 0 && html`<label class="choice"><input type="checkbox" name="all" required checked=${all} onChange=${e => setAll(e.target.checked)} />
      ${t('tree.remove.all', { n: formatNumber(below ?? stat.numChildren) })}</label>`}
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="danger" type="submit" disabled=${busy}>${t('access.remove')}</button></div></form></${Dialog}>`;
}
