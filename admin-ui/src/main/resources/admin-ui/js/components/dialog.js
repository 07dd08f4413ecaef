import { html, useEffect, useRef } from '../../vendor/ui.js';

/**
 * Where somebody begins to type: the first field that is empty, of those with which he signs if there are any. If all are filled, the
 * last, chosen as a whole so that his words take the place of ours; never his name, which is remembered.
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

/** Gives the focus back to who had it, once the dialog has left the page and nothing else has taken it. @param {any} element */
const restoreFocus = element => setTimeout(() => {
  if (document.activeElement === document.body && !document.querySelector('dialog[open]')) element?.focus();
});

/** A modal dialog that is open while it is in the page; Escape closes it. */
export function Dialog({ title, small, onClose, children }) {
  const dialog = useRef(/** @type {any} */ (null));
  useEffect(() => {
    const before = document.activeElement;
    dialog.current.showModal();
    initialFocus(dialog.current)?.focus();
    return () => { restoreFocus(before); };
  }, []);
  return html`<dialog ref=${dialog} class=${small ? 'small' : ''} aria-label=${title} onClose=${onClose}>
    <h2>${title}</h2>
    ${children}
  </dialog>`;
}
