// Splits one file into keys on the server, and opens the confirmation.
import { html, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { toBase64 } from '../logic/content.js';
import { changedFirst } from '../logic/plan.js';
import { toast } from '../state.js';
import { confirmChange } from './change.js';
import { importDescriptions } from './descriptions.js';

/** @import { Body, Schema } from '../api/types.js' */

const BYTES_MAX = 1_000_000;
const FORMATS = ['properties', 'yaml', 'json', 'env'];
const SCALAR_MODES = ['strict', 'spring', 'literal'];

/** @param {string} ns @param {FormData} form */
async function planSplit(ns, form) {
  const text = /** @type {string} */ (form.get('text'));
  const file = text ? new File([text], 'text') : /** @type {File} */ (form.get('file'));
  if (file.size > BYTES_MAX) throw new Error(t('import.large', { n: formatNumber(BYTES_MAX) }));
  // Browsers cannot read a file that was modified after it was chosen.
  const bytes = await file.arrayBuffer().catch(cause => {
    throw new Error(t('split.modified'), { cause });
  });
  /** @type {{key: string}[]} */
  const current = await api.keys(ns).catch(api.orIfAbsent([]));
  const { keys, warnings } = await api.splitFile(ns, {
    fileName: file.name,
    contentBase64: toBase64(new Uint8Array(bytes)),
    format: /** @type {Schema<'FileFormat'>|''} */ (form.get('format')) || undefined,
    yamlScalars: /** @type {Body<'splitFile'>['yamlScalars']} */ (form.get('scalars')),
    existingKeys: current.map(entry => entry.key),
  });
  const wanted = new Map(keys.map(({ key, value }) => [key, { value, encoding: 'utf-8' }]));
  return {
    steps: changedFirst(await api.planChanges(ns, wanted)),
    descriptions: Object.fromEntries(keys.map(each => [each.key, each.description])),
    warnings,
  };
}

/** @param {{ns: string, onClose: () => void}} props */
export function SplitDialog({ ns, onClose }) {
  const form = useRef(/** @type {HTMLFormElement|undefined} */ (undefined));
  const picker = useRef(/** @type {HTMLInputElement|undefined} */ (undefined));
  const [text, setText] = useState('');
  /** The text and the file replace each other. @param {{currentTarget: HTMLTextAreaElement}} event */
  const onText = event => {
    if (picker.current) picker.current.value = '';
    setText(event.currentTarget.value);
  };
  const title = t('import.title', { ns });
  /** @param {Awaited<ReturnType<typeof planSplit>>} plan */
  const confirm = ({ steps, descriptions, warnings }) => {
    const same = steps.filter(step => step.kind === 'same').map(step => step.key);
    const note = same.length ? t('import.unchanged', { n: formatNumber(same.length) }) : '';
    /** @param {string[]} sent the keys that the user has not deselected */
    const describe = sent =>
      importDescriptions(ns, Object.fromEntries([...same, ...sent].map(key => [key, descriptions[key]])), false);
    onClose();
    if (same.length === steps.length) describe([]).then(() => toast(note));
    else confirmChange({ ns, title, steps, selectable: true, note, warnings, onDone: (_, sent) => describe(sent) });
  };
  const { submit, busy, error } = useSubmit(() => planSplit(ns, new FormData(form.current)), confirm);
  return html`<${Dialog} small title=${title} onClose=${onClose}><form ref=${form} onSubmit=${submit}>
    <p class="quiet">${t('split.text')}</p>
    <label class="field"><span>${t('split.file')}</span>
      <input id="split-file" name="file" type="file" ref=${picker} required=${!text} onChange=${() => setText('')} /></label>
    <label class="field"><span>${t('split.paste')}</span>
      <textarea name="text" class="mono" rows="5" spellcheck=${false} value=${text} onInput=${onText}></textarea></label>
    <label class="field"><span>${t('split.format')}</span><select name="format" required=${Boolean(text)}>
      <option value="">${t(text ? 'split.format.choose' : 'split.format.auto')}</option>
      ${FORMATS.map(format => html`<option value=${format}>.${format}</option>`)}</select></label>
    <label class="field"><span>${t('split.scalars')}</span><select name="scalars">
      ${SCALAR_MODES.map(mode => html`<option value=${mode}>${t(`split.scalars.${mode}`)}</option>`)}</select></label>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions">
      <button type="submit" id="split-now" class="primary" disabled=${busy}>${t('split.go')}</button>
      <button type="button" onClick=${onClose}>${t('cancel')}</button></div>
  </form></${Dialog}>`;
}
