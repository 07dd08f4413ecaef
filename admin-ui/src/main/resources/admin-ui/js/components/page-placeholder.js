import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';

/** A page that has no answer yet, or a refusal instead. */
export function PagePlaceholder({ title, error }) {
  return html`<div class="page"><h1>${title}</h1>
    ${error ? html`<div class="banner bad" role="alert">${error.message}</div>` : html`<p class="empty">${t('loading')}</p>`}
  </div>`;
}
