import { html } from '../../vendor/ui.js';
import { attention, useAttentionPolling } from '../attention.js';
import { t } from '../i18n.js';
import { summarize } from '../logic/attention.js';
import { health, link } from '../state.js';

/** Summarizes the list on Home, and links to it. */
export function HealthBadge() {
  useAttentionPolling();
  const { level, word, values } = summarize(health.value, attention.value);
  const text = t(`health.${word}`, values);
  return html`<span role="status"><a id="health" class="badge ${level}" href=${link('home')} title=${text}>
    <span class="said">${text}</span></a></span>`;
}
