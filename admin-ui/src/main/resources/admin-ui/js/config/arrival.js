// Who has the newest version of a key, and which version the others have.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { hasPublished, heldVersion } from '../logic/delivery.js';
import { Skeleton } from '../parts/skeleton.js';
import { route, tell } from '../state.js';
import { Clients, Progress, useDelivery } from './delivery.js';

export function Arrival({ ns, name, newest, mayWrite }) {
  const report = useDelivery(ns, newest.zxid);
  const [revisions, setRevisions] = useState(/** @type {any[]} */ ([]));
  useEffect(() => { api.history(ns, name).then(answer => setRevisions(answer.revisions), () => setRevisions([])); }, [newest.version]);
  if (!newest.version) return html`<p class="empty">${t('key.absent')}</p>`;
  if (!report) return html`<${Skeleton} />`;
  const behind = route.value.query.get('behind') === '1';
  const clients = report.clients.filter(client => !behind || client.state !== 'applied');
  return html`<${Progress} ns=${ns} name=${name} value=${newest} counts=${report} latency=${report.latencyMicros} mayEnd=${mayWrite} />
    ${report.clients.length > 0 && html`<label class="choice"><input type="checkbox" id="behind" checked=${behind}
      onChange=${() => tell({ behind: behind ? '' : '1' }, true)} />${t('delivery.behind')}</label>`}
    <${Clients} clients=${clients} held=${client => (hasPublished(client) ? newest.version : heldVersion(revisions, client.zxid))} />
    ${behind && !clients.length && html`<p class="quiet">${t('delivery.all')}</p>`}`;
}
