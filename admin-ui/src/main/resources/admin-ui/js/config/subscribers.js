// The subscribers of a namespace and the delivery status of its latest change.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ListState } from '../components/list.js';
import { usePolled } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { route, setQuery } from '../state.js';
import { ConnectInstance } from './connect-instance.js';
import { DeliveryProgress, InstanceTable } from './delivery.js';

const POLL_S = 3;

export function Subscribers({ ns, example }) {
  const list = usePolled(() => api.clientsOf(ns), POLL_S, [ns]);
  const { answer } = list;
  if (!answer) return html`<${ListState} ...${list} />`;
  const behind = route.value.query.get('behind') === '1';
  const clients = answer.clients.filter(client => !behind || client.state !== 'applied');
  return html`<${DeliveryProgress} counts=${answer} />
    ${answer.clients.length > 0 && html`<label class="choice"><input type="checkbox" id="behind" checked=${behind}
      onChange=${() => setQuery({ behind: behind ? '' : '1' }, true)} />${t('delivery.behind')}</label>`}
    <${InstanceTable} clients=${clients} />
    <${ConnectInstance} ns=${ns} name=${example} empty=${!answer.clients.length} />`;
}
