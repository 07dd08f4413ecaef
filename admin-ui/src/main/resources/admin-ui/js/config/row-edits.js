// Values that are edited in the key table and published together.
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from '../../vendor/ui.js';
import { useValues } from '../components/value.js';
import { useLeaveGuard, useSaveShortcut } from '../hooks/unsaved-edits.js';
import { formatNumber, t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { stepOf } from '../logic/plan.js';
import { link } from '../state.js';
import { confirmChange } from './change.js';

/** The unpublished edits of a namespace, by key. Each is based on the version that the user saw when editing began. */
export function useRowEdits(ns) {
  const [steps, setSteps] = useState(/** @type {Map<string, import('../logic/plan.js').Step>} */ (new Map()));
  const asFile = useMemo(() => (steps.size ? { value: [...steps].map(([key, { after }]) => `${key}=${after?.value}\n`).join(''), encoding: 'utf-8' } : null), [steps]);
  useLeaveGuard(`${ns}.txt`, asFile);
  const set = (key, before, value) => setSteps(old => {
    const next = new Map(old);
    if (value === before.value) next.delete(key);
    else next.set(key, stepOf(key, before, { value, encoding: 'utf-8' }));
    return next;
  });
  return { steps, set, clear: () => setSteps(new Map()) };
}

/** Publishes all edits as one release, or discards them. */
export function RowEditsBar({ ns, edits }) {
  const n = formatNumber(edits.steps.size);
  const publish = () => confirmChange({ ns, title: t('edits.title', { n, ns }), steps: [...edits.steps.values()], onDone: edits.clear });
  useSaveShortcut(() => edits.steps.size > 0 && publish());
  return edits.steps.size > 0 && html`<div class="banner warn" id="edits" role="status">${t('edits.count', { n })}<span class="spacer"></span>
    <button type="button" id="discard-edits" onClick=${edits.clear}>${t('key.revert')}</button>
    <button type="button" id="publish-edits" class="primary" title="Ctrl-S" onClick=${publish}>${t('key.publish', { ns })}</button></div>`;
}

/**
 * Records each keystroke as an edit, so that nothing depends on how the field loses the focus. Escape restores the initial text. It is a text
 * area, because an input would replace pasted line breaks with spaces.
 */
function RowInput({ name, initial, masked, onInput, onEnd }) {
  const field = useRef(/** @type {any} */ (null));
  const [text] = useState(initial);
  useLayoutEffect(() => { field.current.focus(); field.current.select(); }, []);
  const onKeyDown = event => {
    if (event.isComposing || event.shiftKey || !['Enter', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'Escape') onInput(text);
    onEnd(true);
  };
  return html`<textarea ref=${field} rows=${Math.min(8, initial.split('\n').length)} class="mono ${masked ? 'masked' : ''}" aria-label=${t('key.editor', { name })} defaultValue=${text} autocomplete="off" spellcheck=${false}
    onInput=${e => onInput(e.target.value)} onKeyDown=${onKeyDown} onBlur=${() => onEnd(false)}></textarea>`;
}

/** A value that is edited in place. A multi-line value opens in the editor instead, unless that would discard other edits. Only the editor preserves CR. */
export function EditableValue({ ns, current, edits, mayWrite }) {
  const { key } = current;
  const step = edits.steps.get(key);
  /** The version on which the open input is based. */
  const [base, setBase] = useState(/** @type {any} */ (null));
  const refocus = useRef(false);
  const button = useRef(/** @type {any} */ (null));
  const { values, reveal, masked } = useValues(key, [step?.before ?? current, step?.after]);
  useEffect(() => {
    if (refocus.current) button.current?.focus();
    refocus.current = false;
  }, [base]);
  if (base) {
    return html`<${RowInput} name=${key} initial=${(step?.after ?? base).value} masked=${masked} onInput=${value => edits.set(key, base, value)}
      onEnd=${byKeyboard => { refocus.current ||= byKeyboard; setBase(null); }} />`;
  }
  if (!mayWrite || !isText(current)) return html`<span class="cut">${values[0]}</span>${reveal}`;
  const edit = () => {
    if (!step && (edits.steps.size ? /\r/ : /[\r\n]/).test(current.value)) location.hash = `${link('config', ns, key)}?edit=1`;
    else setBase(step?.before ?? current);
  };
  return html`<button type="button" ref=${button} class="plain edit-value" title=${t('edits.edit', { key })} onClick=${edit} onKeyDown=${e => e.key === 'F2' && edit()}>
    <span class="cut">${values[0]}${step && html` → ${values[1]}`}</span></button>${reveal}`;
}
