// Anonymous access to the client port: its status, and the dialogs that disable and restore it.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { me } from '../identity.js';
import { ANONYMOUS, areDefaultAnonymousRules, clientPortState, WHEN_OPEN } from '../logic/access.js';
import { cluster, link, toast } from '../state.js';

const SECONDS = 60;
const CLIENTS_SECONDS = 5;

const Rules = ({ rules }) => html`<ul class="rules mono">${rules.map(rule => html`<li>${rule}</li>`)}</ul>`;

/**
 * Warns administrators while anonymous clients have full write access. The banner loads after the page, so it is at the bottom to avoid a
 * layout shift.
 */
export function OpenPortWarning() {
  const administers = usePermission('administer', 'server').allowed;
  const concerned = administers && me.value?.signInRequired; // without users, every port is open
  const { answer } = usePolled(concerned ? api.roles : null, SECONDS, [concerned]);
  if (!answer || !clientPortState(answer.roles).wide) return null;
  return html`<div class="banner warn foot" id="open-port" role="status">${t('port.wide')}
    <a href=${link('access', 'users')}>${t('port.see')}</a></div>`;
}

/** @param roles the roles returned by the API @param brief render only if anonymous clients have full write access */
export function ClientPortPanel({ roles, brief, onChanged }) {
  const [asked, setAsked] = useState('');
  const port = clientPortState(roles);
  const done = () => { setAsked(''); onChanged(); };
  if (brief && !port.wide) return null;
  return html`<section class="banner ${port.wide ? 'warn' : 'plain'}" id="client-port" aria-label=${t('port.title')}>
    <span>${t(port.wide ? 'port.wide' : port.open ? 'port.some' : 'port.shut')}</span>
    ${port.open && !port.wide && html`<${Rules} rules=${port.rules} />`}
    ${port.open && html`<button type="button" id="close-port" onClick=${() => setAsked('close')}>${t('port.close')}</button>`}
    ${!port.open && port.kept.length > 0 && html`<button type="button" id="reopen-port" onClick=${() => setAsked('open')}>${t('port.open')}</button>`}
    ${asked === 'close' && html`<${RequireAuthDialog} port=${port} onClose=${() => setAsked('')} onDone=${done} />`}
    ${asked === 'open' && html`<${AllowAnonymousDialog} rules=${port.kept} onClose=${() => setAsked('')} onDone=${done} />`}
  </section>`;
}

/** Saves the rules before clearing them, so a partial failure leaves the port unchanged. */
async function close({ rules, version }) {
  await api.putRole(WHEN_OPEN, rules);
  await api.putRole(ANONYMOUS, [], version);
  toast(t('port.closed'));
}

/** Restores the rules before deleting their backup, so a partial failure leaves only an unused role. */
async function open(rules) {
  await (areDefaultAnonymousRules(rules) ? api.removeRole(ANONYMOUS) : api.putRole(ANONYMOUS, rules));
  toast(t('port.opened'));
  await api.removeRole(WHEN_OPEN).catch(e => toast(e.message, 'bad'));
}

function PortDialog({ title, go, act, onClose, onDone, children }) {
  const { submit, busy, error } = useSubmit(act, onDone);
  return html`<${Dialog} title=${title} small onClose=${onClose}>
    <form class="tight" onSubmit=${submit}>
      ${children}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="danger" type="submit" disabled=${busy}>${go}</button>
      </div>
    </form>
  </${Dialog}>`;
}

const RequireAuthDialog = ({ port, onClose, onDone }) => html`<${PortDialog} title=${t('port.close.title')} go=${t('port.close.go')}
  act=${() => close(port)} onClose=${onClose} onDone=${onDone}>
  <p>${t('port.close.text')}</p>
  <${AnonymousClients} />
</${PortDialog}>`;

const AllowAnonymousDialog = ({ rules, onClose, onDone }) => html`<${PortDialog} title=${t('port.open.title')} go=${t('port.open.go')}
  act=${() => open(rules)} onClose=${onClose} onDone=${onDone}>
  <p>${t('port.open.text')}</p>
  <${Rules} rules=${rules} />
</${PortDialog}>`;

/** Lists the clients that would be denied. A server knows the authentication state of its own connections only. */
function AnonymousClients() {
  const { answer, error } = usePolled(api.sessions, CLIENTS_SECONDS);
  if (error) return html`<div class="banner bad" role="alert">${error.message}</div>`;
  if (!answer) return html`<p class="quiet">${t('loading')}</p>`;
  const strangers = answer.sessions.filter(x => x.address && !x.user && !x.renewal);
  const others = answer.total - answer.sessions.filter(x => x.address).length;
  return html`
    <p>${t(strangers.length ? 'port.clients' : 'port.none', { n: formatNumber(strangers.length) })}</p>
    ${strangers.length > 0 && html`<div class="scroll" tabindex="0" role="group" aria-label=${t('nav.sessions')}><table id="strangers">
      <thead><tr>${['application', 'connected', 'id', 'ephemerals'].map(x => html`<th scope="col">${t(`sessions.${x}`)}</th>`)}</tr></thead>
      <tbody>${strangers.map(x => html`<tr key=${x.id}><th scope="row">${x.application || '–'}</th><td class="mono">${x.address}</td><td class="mono">${x.id}</td>
        <td class="mono">${x.ephemerals.join(', ') || '–'}</td></tr>`)}</tbody></table></div>`}
    ${others > 0 && cluster.value?.servers.length > 1 && html`<p class="quiet">${t('port.elsewhere', { n: formatNumber(others) })}</p>`}`;
}
