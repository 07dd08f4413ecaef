// A value in the key table that can be edited in place.
import { html, useEffect, useLayoutEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { useValues } from '../components/value.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { isPlainLine } from '../logic/draft.js';
import { stepOf, withValue } from '../logic/plan.js';
import { openFile, stage, unstage } from './row-edits.js';

/** @import { Step } from '../logic/plan.js' */

const ROWS_MAX = 8;

/**
 * Records each keystroke as an edit, so that nothing depends on how the field loses the focus. Escape restores the
 * initial step. It is a text area, because an input would replace pasted line breaks with spaces.
 * @param {{initial: Step, lines: number, masked: boolean, onEnd: (byKeyboard: boolean) => void}} props
 */
function RowInput({ initial, lines, masked, onEnd }) {
  const field = useRef(/** @type {HTMLTextAreaElement|null} */ (null));
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  /** @param {KeyboardEvent} event */
  const onKeyDown = event => {
    if (event.isComposing || event.shiftKey || !['Enter', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'Escape') stage([initial]);
    onEnd(true);
  };
  /** @param {{target: HTMLTextAreaElement}} event */
  const onInput = event => stage([withValue(initial, { value: event.target.value, encoding: 'utf-8' })]);
  return html`<textarea ref=${field} rows=${Math.min(ROWS_MAX, lines)} class="mono ${masked ? 'masked' : ''}"
    aria-label=${t('key.editor', { name: initial.key })} defaultValue=${(initial.after ?? initial.before)?.value}
    autocomplete="off" spellcheck=${false} onInput=${onInput} onKeyDown=${onKeyDown}
    onBlur=${() => onEnd(false)}></textarea>`;
}

/**
 * A multi-line or binary value opens in the file editor.
 * @param {{name: string, current?: Step['before'], step?: Step, mayWrite: boolean}} props `step`: its unpublished edit
 */
export function EditableValue({ name, current = null, step, mayWrite }) {
  const shown = step ?? stepOf(name, current, current);
  const content = shown.after ?? shown.before;
  const justAdded = shown.kind === 'new' && !content?.value && !openFile.peek();
  /** The step from which the open input started. */
  const [initial, setInitial] = useState(justAdded ? shown : null);
  const refocus = useRef(false);
  const button = useRef(/** @type {HTMLElement|null} */ (null));
  const { values, reveal, masked } = useValues(name, [shown.before, step?.after]);
  useEffect(() => {
    if (refocus.current) button.current?.focus();
    refocus.current = false;
  }, [initial]);
  /** @param {boolean} byKeyboard */
  const onEnd = byKeyboard => {
    refocus.current ||= byKeyboard;
    setInitial(null);
  };
  if (!mayWrite || !content) return html`<span class="cut">${values[0]}</span>${reveal}`;
  if (initial) {
    const lines = content.value.split('\n').length;
    return html`<${RowInput} initial=${initial} lines=${lines} masked=${masked} onEnd=${onEnd} />`;
  }
  const edit = () => {
    if (isPlainLine(content)) setInitial(shown);
    else openFile.value = shown;
  };
  const undo = t('edits.undo', { key: name });
  return html`<button type="button" ref=${button} class="plain edit-value" title=${t('edits.edit', { key: name })}
      onClick=${edit} onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'F2' && edit()}>
      <span class=${step ? 'new-value' : 'cut'}>${!step ? values[0] : step.after ? values[1] : t('publish.deleted')}</span>
    </button>${reveal}
    ${
      step &&
      html`<button type="button" class="plain" title=${undo} aria-label=${undo} onClick=${() => unstage([step])}>
      <${Icon} name="undo" /></button>`
    }`;
}

/** A value that the table does not load until it is edited. @param {{ns: string, name: string, reason: string, mayWrite: boolean}} props */
export function OmittedValue({ ns, name, reason, mayWrite }) {
  const { submit, error } = useSubmit(
    () => api.value(ns, name),
    (/** @type {Step['before']} */ current) => {
      openFile.value = stepOf(name, current, current);
    },
  );
  const text = html`<span class="quiet cut">${error?.message ?? reason}</span>`;
  if (!mayWrite) return text;
  return html`<button type="button" class="plain edit-value" title=${t('edits.edit', { key: name })}
    onClick=${submit}>${text}</button>`;
}
