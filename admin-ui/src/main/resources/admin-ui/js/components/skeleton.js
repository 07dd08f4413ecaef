import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';

/** Loading placeholder. */
export const Skeleton = ({ rows = 6 }) => html`<div class="skeleton" role="status"><span class="unseen">${t('loading')}</span>
  ${Array.from({ length: rows }, () => html`<i></i>`)}</div>`;
