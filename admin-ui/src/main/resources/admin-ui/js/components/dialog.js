import { html, useEffect, useRef } from '../../vendor/ui.js';
import { KeyName } from './key-name.js';

/**
 * Selects the field to focus: the first empty one, preferring the author and comment fields. If both are filled, the comment is selected
 * so that typing replaces the suggested text and not the remembered author.
 * @param {HTMLElement} dialog
 */
function initialFocus(dialog) {
  const signed = dialog.querySelectorAll('.signature input');
  const fields = /** @type {HTMLInputElement[]} */ ([...(signed.length ? signed : dialog.querySelectorAll('input'))]);
  const empty = fields.find(field => !field.value);
  if (empty || !signed.length) return empty ?? fields[0];
  fields.at(-1)?.select();
  return fields.at(-1);
}

/** Restores the previous focus after the dialog is removed, unless another element has taken it. @param {any} element */
const restoreFocus = element => setTimeout(() => {
  if (document.activeElement === document.body && !document.querySelector('dialog[open]')) element?.focus();
});

/** A modal dialog that is open while mounted. Escape closes it. */
export function Dialog({ title, small, onClose, children }) {
  const dialog = useRef(/** @type {any} */ (null));
  useEffect(() => {
    const before = document.activeElement;
    dialog.current.showModal();
    initialFocus(dialog.current)?.focus({ preventScroll: true });
    return () => { restoreFocus(before); };
  }, []);
  return html`<dialog ref=${dialog} class=${small ? 'small' : ''} aria-label=${title} onClose=${onClose}>
    <h2><${KeyName} name=${title} /></h2>
    ${children}
  </dialog>`;
}
