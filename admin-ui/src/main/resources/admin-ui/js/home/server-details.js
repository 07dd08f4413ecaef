import { html } from '../../vendor/ui.js';
import { formatNumber, t } from '../i18n.js';
import { formatZxid } from '../logic/zxid.js';

/** Protocol-level details of the connected server. */
export function ServerDetails({ status }) {
  const facts = [
    ['fact.server', status.serverId],
    ['fact.role', t(`role.${status.role}`)],
    ['fact.epoch', status.epoch],
    ['fact.committed', formatZxid(status.committedZxid)],
    ['fact.last', formatZxid(status.lastZxid)],
    ['fact.sessions', formatNumber(status.sessions)],
    ['fact.nodes', formatNumber(status.nodes)],
    ['fact.pending', formatNumber(status.pending)],
    ['fact.snapshot', formatZxid(status.lastSnapshotZxid)],
    ['fact.disk', t('home.gb', { n: formatNumber(Math.round(status.diskFreeBytes / 1e8) / 10) })],
  ];
  return html`<dl class="facts">${facts.map(([name, value]) => html`<div><dt>${t(name)}</dt><dd>${value}</dd></div>`)}</dl>`;
}
