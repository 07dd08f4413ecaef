/** @import { Result } from '../api/types.js' */
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';

const POLL_S = 3;
const NAMES_SHOWN = 10;

/** Returns the names of the subscribers, lease holders and client port sessions. Only the latter have a connection. */
async function runningClients() {
  /** @type {[Result<'listInstances'>, Result<'listSessions'>]} */
  const [{ instances }, { sessions }] = await Promise.all([api.instances(), api.sessions()]);
  const active = sessions.filter(session => session.connection || session.ephemeralCount > 0);
  return [...new Set([...instances.map(one => one.instance), ...active.map(one => one.application || one.id)])].sort();
}

/** Lists the running clients that lose access when authentication is enabled. Its form requires an acknowledgment. */
export function ClientsWarning() {
  const { answer: names, error } = usePolled(runningClients, POLL_S);
  if (error) return html`<p class="banner warn">${t('first.affected.unknown', { reason: error.message })}</p>`;
  if (!names?.length) return null;
  const listed = names.slice(0, NAMES_SHOWN).join(', ') + (names.length > NAMES_SHOWN ? ', …' : '');
  return html`<div class="banner warn" id="http-clients">
    <span>${t('first.affected', { n: formatNumber(names.length), names: listed })}</span>
    <label class="choice"><input type="checkbox" name="disconnect" required />${t('first.affected.accept')}</label>
  </div>`;
}
