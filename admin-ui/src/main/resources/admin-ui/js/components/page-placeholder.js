import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';

/** Shown while a page is loading, or if loading failed. */
export function PagePlaceholder({ title, error }) {
  return html`<div class="page"><h1>${title}</h1>
    ${error ? html`<div class="banner bad" role="alert">${error.message}</div>` : html`<p class="empty">${t('loading')}</p>`}
  </div>`;
}
