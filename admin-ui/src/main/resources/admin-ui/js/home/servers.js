// The server table: add and remove members, and transfer leadership.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { usePermission } from '../hooks/permission.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { stateOf } from '../logic/health.js';
import { formatZxid } from '../logic/zxid.js';
import { clusterError, toast, watchCluster } from '../state.js';

const COLUMNS = ['server', 'role', 'state', 'acked', 'weight', 'address'];
/** The placeholder peer address of a server that has no peers. */
const STANDALONE = 'localhost:1';
const badge = state => ({ up: 'ok', synchronizing: 'warn', leaderless: 'warn', down: 'bad' })[state] ?? 'flat';
const role = s => t(`role.${s.kind === 'OBSERVER' && s.role === 'FOLLOWING' ? 'OBSERVING' : s.role}`);

const question = (name, { serverId: id }) =>
  ({ title: t(`servers.${name}.title`, { id }), text: t(`servers.${name}.text`), go: t(`servers.${name}`) });

export function Servers({ status }) {
  const [dialog, setDialog] = useState(/** @type {{kind: string, version: number, server?: any}|null} */ (null));
  const close = () => setDialog(null);
  /** Captures the displayed membership version, on which the change is conditional. */
  const open = (kind, server) => setDialog({ kind, server, version: status.membersVersion });
  const administer = usePermission('administer', 'server').allowed;
  // While this server does not respond, its last report says nothing about the present.
  const servers = clusterError.value ? status.servers.map(s => ({ ...s, role: 'UNKNOWN', state: 'unknown' })) : status.servers;
  return html`
    <div class="heading"><h2>${t('servers.title')}</h2>
      ${administer && html`<button type="button" onClick=${() => open('add')}>${t('servers.add')}</button>`}</div>
    <div class="scroll" tabindex="0" role="group" aria-label=${t('servers.title')}><table>
      <thead><tr>${COLUMNS.map(x => html`<th scope="col" title=${x === 'acked' ? t('servers.acked.long') : undefined}>${t(`servers.${x}`)}</th>`)}
        <th scope="col"><span class="unseen">${t('servers.actions')}</span></th></tr></thead>
      <tbody>${servers.map(s => html`<tr key=${s.serverId}>
        <th scope="row">${s.serverId}${s.serverId === status.serverId ? ` (${t('servers.this')})` : ''}</th>
        <td>${role(s)}${s.kind === 'NONE' ? html` <span class="quiet">${t('servers.nomember')}</span>` : ''}</td>
        <td><span class="badge ${badge(stateOf(s))}">${t(`server.${stateOf(s)}`)}</span></td>
        <td class="mono">${s.ackedZxid ? formatZxid(s.ackedZxid) : '–'}</td>
        <td>${s.kind === 'VOTER' ? s.weight : '–'}</td>
        <td>${s.address === STANDALONE ? html`<span class="quiet">${t('servers.standalone')}</span>` : html`<span class="mono">${s.address ?? '–'}</span>`}</td>
        <td class="row-actions">${administer && html`<${Actions} s=${s} leader=${status.leader} voters=${status.servers.filter(one => one.kind === 'VOTER').length} open=${open} />`}</td>
      </tr>`)}</tbody>
    </table></div>
    ${dialog?.kind === 'add' && html`<${AddServer} server=${dialog.server} version=${dialog.version} members=${status.servers.filter(s => s.kind !== 'NONE')}
      onClose=${close} />`}
    ${dialog?.kind === 'remove' && html`<${ConfirmDialog} ...${question('remove', dialog.server)} danger onClose=${close}
      act=${() => removeServer(dialog.server.serverId, dialog.version)} />`}
    ${dialog?.kind === 'lead' && html`<${ConfirmDialog} ...${question('lead', dialog.server)} onClose=${close}
      act=${() => api.transferLeadership(dialog.server.serverId).then(watchCluster)} />`}`;
}

async function removeServer(id, version) {
  await api.removeMember(id, version);
  watchCluster();
  toast(t('servers.remove.done', { id }));
}

function Actions({ s, leader, voters, open }) {
  const mayLead = s.kind === 'VOTER' && s.weight > 0 && s.state === 'up' && s.serverId !== leader;
  const button = (name, kind, danger) => html`<button type="button" class=${danger ? 'plain danger' : 'plain'}
    aria-label=${t(`${name}.of`, { id: s.serverId })} onClick=${() => open(kind, s)}>${t(name)}</button>`;
  return html`
    ${mayLead && button('servers.lead', 'lead')}
    ${s.kind === 'NONE' ? button('servers.admit', 'add') : (s.kind !== 'VOTER' || voters > 1) && button('servers.remove', 'remove', true)}`;
}

/** @param server a connected non-member to add; undefined to enter one manually */
function AddServer({ server, version, members, onClose }) {
  const [id, setId] = useState(server?.serverId ?? '');
  const [address, setAddress] = useState('');
  const [kind, setKind] = useState('VOTER');
  const { submit, busy, error } = useSubmit(async () => {
    // the server would treat this as an address change of the existing member
    if (members.some(s => s.serverId === Number(id))) throw new Error(t('servers.add.taken', { id }));
    await api.putMember(id, version, { address: address.trim(), kind });
    toast(t('servers.add.done', { id }));
    watchCluster();
  }, onClose);
  return html`<${Dialog} small title=${t('servers.add')} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p class="quiet">${t('servers.add.text')}</p>
      <label class="field"><span>${t('servers.add.id')}</span>
        <input name="serverId" type="number" min="1" max="254" required value=${id} onInput=${e => setId(e.target.value)} /></label>
      <label class="field"><span>${t('servers.add.address')}</span>
        <input name="address" required autocomplete="off" placeholder="d.example:2888" value=${address}
          onInput=${e => setAddress(e.target.value)} /></label>
      <label class="field"><span>${t('servers.add.kind')}</span>
        <select name="kind" value=${kind} onChange=${e => setKind(e.target.value)}>
          ${['VOTER', 'OBSERVER'].map(k => html`<option value=${k}>${t(`kind.${k}`)}</option>`)}
        </select></label>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('servers.add')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
