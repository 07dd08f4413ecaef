// A button that opens a menu or a small form.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import { Icon } from './icon.js';

/**
 * @param icon,label,text button content; `label` is the accessible name
 * @param items menu items {name, icon, act, danger, disabled}; otherwise `children` are shown until dismissed
 */
export function Popup({ id, icon, label, text, items, children }) {
  const [open, setOpen] = useState(false);
  const box = useRef(/** @type {any} */ (null));
  useEffect(() => {
    if (!open) return undefined;
    const sheet = box.current.querySelector('.sheet');
    // open to the right near the window's left edge
    if (sheet.getBoundingClientRect().left < 0) Object.assign(sheet.style, { left: 0, right: 'auto' });
    // ignore programmatic focus changes
    const away = event => { if (!box.current?.contains(event.target) && (event.type !== 'keyup' || event.key === 'Tab')) setOpen(false); };
    for (const sign of ['pointerdown', 'keyup']) document.addEventListener(sign, away);
    if (items) box.current.querySelector('[role=menuitem]:not(:disabled)')?.focus();
    return () => { for (const sign of ['pointerdown', 'keyup']) document.removeEventListener(sign, away); };
  }, [open]);
  const onKeyDown = event => {
    if (!open) return;
    if (event.key === 'Escape') {
      event.stopPropagation();
      setOpen(false);
      box.current.querySelector('button').focus();
    }
    const step = items && { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const all = [...box.current.querySelectorAll('[role=menuitem]:not(:disabled)')];
    all.at((all.indexOf(document.activeElement) + step) % all.length)?.focus();
  };
  return html`<span class="popup" ref=${box} onKeyDown=${onKeyDown}>
    <button type="button" id=${id} class="plain" aria-haspopup=${items ? 'menu' : 'dialog'} aria-expanded=${String(open)} aria-label=${text ? undefined : label}
      title=${label} onClick=${() => setOpen(!open)}>${icon && html`<${Icon} name=${icon} />`}${text}</button>
    ${open && (items
      ? html`<span class="sheet" role="menu" aria-label=${label}>${items.filter(Boolean).map(item => html`
          <button type="button" role="menuitem" id=${item.id} class=${item.danger ? 'danger' : ''} disabled=${item.disabled}
            onClick=${() => { setOpen(false); item.act(); }}><${Icon} name=${item.icon} />${item.name}</button>`)}</span>`
      : html`<span class="sheet" role="dialog" aria-label=${label}><span class="fields">${children}</span></span>`)}
  </span>`;
}
