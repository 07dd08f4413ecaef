/** @import { Schema } from '../api/types.js' */
import { html } from '../../vendor/ui.js';
import { formatRecent, t } from '../i18n.js';

/**
 * When an HTTP lease was last renewed. Sessions are polled slowly, so an age would make a healthy holder look stalled.
 * @param {{session: Schema<'Sessions'>['sessions'][number]}} props
 */
export const LastRenewal = ({ session: { renewal } }) =>
  renewal && html`<div class="quiet small">${t('sessions.renewed', { time: formatRecent(renewal.timeMs) })}</div>`;
