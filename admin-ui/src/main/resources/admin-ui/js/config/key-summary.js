// Delivery progress and recent versions, shown under the editor.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ListState } from '../components/list.js';
import { usePolled } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { totalCount } from '../logic/delivery.js';
import { link, setQuery } from '../state.js';
import { DeliveryProgress } from './delivery.js';
import { VersionList } from './version-list.js';

const POLL_S = 5;
const SHOWN = 3;

export function KeySummary({ ns, name, newest }) {
  const history = usePolled(() => api.history(ns, name).catch(api.orIfAbsent({ revisions: [] })), 60, [ns, name, newest.version]);
  const { answer: delivery } = usePolled(() => api.delivery(ns, { zxid: newest.zxid, key: name }), POLL_S, [ns, name, newest.zxid]);
  return html`<section id="latest" class="part" aria-label=${t('tab.history')}>
    ${delivery && totalCount(delivery) > 0 && html`<${DeliveryProgress} ns=${ns} name=${name} value=${newest} counts=${delivery} latency=${delivery.latencyMicros} />`}
    ${delivery && !totalCount(delivery) && html`<p class="quiet">${t('delivery.nobody')} <a href=${`${link('config', ns, name)}?tab=delivery`}>${t('start.instance')}</a></p>`}
    ${history.answer && html`<${VersionList} ns=${ns} name=${name} revisions=${history.answer.revisions} newest=${newest} most=${SHOWN} onChoose=${version => setQuery({ tab: 'history', version })} />`}
    <${ListState} ...${history} optional />
  </section>`;
}
