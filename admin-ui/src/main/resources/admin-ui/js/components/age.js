import { html, signal } from '../../vendor/ui.js';
import { formatAge, formatDateTime } from '../i18n.js';

const clock = signal(Date.now());
setInterval(() => { if (!document.hidden) clock.value = Date.now(); }, 1000);
addEventListener('visibilitychange', () => { clock.value = Date.now(); });

/**
 * How long ago a moment was, counting on.
 * @param ms by the server's clock
 * @param now the server's clock when it answered, and `at` the reader's then: his may be wrong
 */
export function Age({ ms, now, at }) {
  const present = now ? now + Math.max(0, clock.value - at) : clock.value;
  return html`<time title=${formatDateTime(ms)}>${formatAge(ms, Math.max(ms, present))}</time>`;
}
