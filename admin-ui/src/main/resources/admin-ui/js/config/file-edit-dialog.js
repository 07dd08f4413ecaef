// Edits a file among the edits of the key table. Each keystroke is recorded, so closing the dialog loses nothing.
import { html, useEffect, useMemo, useRef } from '../../vendor/ui.js';
import { Dialog } from '../components/dialog.js';
import { ValueEditor } from '../editor/value-editor.js';
import { t } from '../i18n.js';
import { formatOf, schemaOf } from '../logic/formats.js';
import { withValue } from '../logic/plan.js';
import { openFile, rowEdits, stage } from './row-edits.js';
import { EditorFindings, useFindings } from './validation.js';

/** @import { CodeEditor } from '../editor/code-editor.js' */
/** @import { Content } from '../logic/content.js' */
/** @import { Formats } from '../logic/formats.js' */
/** @import { Step } from '../logic/plan.js' */

const close = () => {
  openFile.value = null;
};

/** @param {{ns: string, initial: Step, formats: Formats|null}} props */
export function FileEditDialog({ ns, initial, formats }) {
  const { key } = initial;
  const step = rowEdits.value.get(key);
  const editor = useRef(/** @type {CodeEditor|null} */ (null));
  const { findings } = useFindings(
    ns,
    useMemo(() => (step ? [step] : []), [step]),
  );
  useEffect(() => editor.current?.focus(), []);
  /** @param {string} value */
  const onText = value => stage([withValue(initial, { value, encoding: 'utf-8' })]);
  /** @param {Content} content */
  const onContent = content => {
    stage([withValue(initial, content)]);
    if (editor.current) editor.current.value = content.value;
  };
  const lastKey = useRef('');
  /** In the editor, the first Escape lets Tab move the focus, and only the second closes the dialog. @param {KeyboardEvent} event */
  const onKeyDown = event => {
    if (event.target === editor.current && event.key === 'Escape' && lastKey.current !== 'Escape')
      event.preventDefault();
    lastKey.current = event.key;
  };
  return html`<${Dialog} title=${t('edits.edit', { key })} onClose=${close}>
    <div class="file-edit" onKeyDown=${onKeyDown}>
    <${ValueEditor} name=${key} draft=${step?.after ?? initial.before} editor=${editor} fixed=${false} mayWrite
      format=${formatOf(key, formats)} schema=${schemaOf(key, formats)} onText=${onText} onContent=${onContent}>
      <${EditorFindings} findings=${findings} editor=${editor} /></${ValueEditor}>
    <div class="actions"><span class="quiet">${t('edits.kept')}</span>
      <button type="button" id="file-done" class="primary" onClick=${close}>${t('edits.done')}</button></div>
  </div></${Dialog}>`;
}
