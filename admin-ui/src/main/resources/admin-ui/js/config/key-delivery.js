// The version of a key that each instance has.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ListState } from '../components/list.js';
import { t } from '../i18n.js';
import { hasPublished, heldVersion } from '../logic/delivery.js';
import { route, setQuery } from '../state.js';
import { ConnectInstance } from './connect-instance.js';
import { DeliveryProgress, InstanceTable, useDelivery } from './delivery.js';

export function KeyDelivery({ ns, name, newest }) {
  const { answer: report, error } = useDelivery(ns, newest.zxid, name);
  const [revisions, setRevisions] = useState(/** @type {any[]} */ ([]));
  useEffect(() => { api.history(ns, name).then(answer => setRevisions(answer.revisions), () => setRevisions([])); }, [newest.version]);
  if (!newest.version) return html`<p class="empty">${t('key.absent')}</p>`;
  if (!report) return html`<${ListState} error=${error} />`;
  const behind = route.value.query.get('behind') === '1';
  const clients = report.clients.filter(client => !behind || client.state !== 'applied');
  return html`<${DeliveryProgress} ns=${ns} name=${name} value=${newest} counts=${report} latency=${report.latencyMicros} />
    ${report.clients.length > 0 && html`<label class="choice"><input type="checkbox" id="behind" checked=${behind}
      onChange=${() => setQuery({ behind: behind ? '' : '1' }, true)} />${t('delivery.behind')}</label>`}
    <${InstanceTable} clients=${clients} held=${client => (hasPublished(client) ? newest.version : heldVersion(revisions, client.zxid))} />
    ${behind && !clients.length && html`<p class="quiet">${t('delivery.all')}</p>`}
    <${ConnectInstance} ns=${ns} name=${name} empty=${!report.clients.length} />`;
}
