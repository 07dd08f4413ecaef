// Prompts for the admin key when an operation requires it.
import { html, signal } from '../../vendor/ui.js';
import { authPrompts } from '../api.js';
import { t } from '../i18n.js';
import { Dialog } from './dialog.js';

/** @typedef {{id: number, wrong: boolean, file?: string, answer: (key: string) => void, refuse: (e: Error) => void}} Question */
const question = signal(/** @type {Question|null} */ (null));
let questions = 0;

authPrompts.forKey = (wrong, file) => new Promise((answer, refuse) => {
  question.value = { id: ++questions, wrong, file, answer, refuse };
});

/** Renders the pending prompt, if any. It may overlay the dialog of the waiting operation. */
export function AdminKeyPrompt() {
  const asked = question.value;
  return asked && html`<${AdminKeyDialog} key=${asked.id} asked=${asked} />`;
}

/** Uses `method="dialog"` so that closing restores the previous focus. */
function AdminKeyDialog({ asked }) {
  const close = () => {
    asked.refuse(new Error(t('admin.none'))); // no-op if already resolved
    if (question.value === asked) question.value = null;
  };
  return html`<${Dialog} small title=${t('admin.title')} onClose=${close}>
    <form method="dialog" onSubmit=${event => asked.answer(event.target.elements.key.value)}>
      <p>${t('admin.text')}${asked.file && html` ${t('admin.file')} <code>${asked.file}</code>`}</p>
      ${asked.wrong && html`<div class="banner bad" role="alert">${t('admin.wrong')}</div>`}
      <label class="field"><span>${t('admin.key')}</span>
        <input name="key" type="password" required autocomplete="off" /></label>
      <div class="actions">
        <button type="button" onClick=${close}>${t('cancel')}</button>
        <button class="primary" type="submit">${t('admin.go')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
