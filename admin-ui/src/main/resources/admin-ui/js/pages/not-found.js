// Shown for truncated or mistyped URLs.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { link } from '../state.js';

export function NotFoundPage() {
  return html`<div class="page">
    <h1>${t('broken.title')}</h1>
    <p>${t('broken.text')} <code>${location.hash}</code></p>
    <p><a href=${link('cluster')}>${t('broken.go')}</a></p>
  </div>`;
}
