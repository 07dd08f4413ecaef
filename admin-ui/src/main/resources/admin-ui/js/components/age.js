import { html, signal } from '../../vendor/ui.js';
import { formatAge, formatDateTime } from '../i18n.js';

export const clock = signal(Date.now());
setInterval(() => { if (!document.hidden) clock.value = Date.now(); }, 1000);
addEventListener('visibilitychange', () => { clock.value = Date.now(); });

/**
 * A relative time that updates every second.
 * @param ms timestamp on the server's clock
 * @param now server time of the response; with `at`, the browser time of the response, it compensates for clock skew
 */
export function Age({ ms, now, at }) {
  const present = now ? now + Math.max(0, clock.value - at) : clock.value;
  return html`<time title=${formatDateTime(ms)}>${formatAge(ms, Math.max(ms, present))}</time>`;
}
