// The services view of the Clients page: registrations of Dubbo, Spring Cloud Zookeeper, Curator and groups.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { ListState, Pager, RestInTree, usePage } from '../components/list.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { formatDateTime, formatNumber, t } from '../i18n.js';
import { matches } from '../logic/filter.js';
import { escapeInvisible } from '../logic/invisible.js';
import { truncate } from '../logic/znode-names.js';
import { link } from '../state.js';

const POLL_S = 5;
const AUDITED_POLL_S = 86_400;
const INSTANCES_MAX = 1000;
const LAYOUTS = { CURATOR: 'Curator', DUBBO: 'Dubbo', GROUP: 'Latchkey' };

function Metadata({ entries }) {
  const all = Object.entries(entries);
  return all.length === 0 ? '–' : html`<details><summary>${t('services.entries', { n: formatNumber(all.length) })}</summary>
    <ul class="rules mono">${all.map(([key, value]) => html`<li title=${value}>${escapeInvisible(truncate(`${key}=${value}`))}</li>`)}</ul></details>`;
}

/** The server audits each request that overrides ACLs, so those are repeated only when the user asks: `overrides` counts that. */
const useServices = (filter, overrides) =>
  usePolled(() => api.services({ ...filter, overrideAcls: overrides > 0 }), overrides ? AUDITED_POLL_S : POLL_S, [filter.name, overrides]);

/** Loads the instances of one service while it is expanded. */
function Instances({ name, path, overrides }) {
  const list = useServices({ name, instances: INSTANCES_MAX }, overrides);
  const { answer, at } = list;
  const { instances = [], count = 0 } = answer?.services.find(one => one.path === path) ?? {};
  const page = usePage(instances);
  if (!answer) return html`<${ListState} ...${list} />`;
  return html`<table class="registrations">
    <thead><tr><th scope="col">${t('services.address')}</th><th scope="col">${t('sessions.id')}</th><th scope="col">${t('services.registered')}</th>
      <th scope="col">${t('services.metadata')}</th></tr></thead>
    <tbody>${page.rows.map(one => html`<tr key=${`${one.session} ${one.sinceMs} ${one.address}`}>
      <th scope="row" class="mono whole">${escapeInvisible(one.address) || '–'}</th>
      <td class="mono">${one.session ? html`<a href=${`${link('sessions')}?filter=${one.session}`}>${one.session}</a>` : t('services.persistent')}</td>
      <td class="whole"><${Age} ms=${one.sinceMs} now=${answer.nowMs} at=${at} /></td>
      <td><${Metadata} entries=${one.metadata} /></td></tr>`)}</tbody>
  </table><${Pager} ...${page} /><${RestInTree} shown=${instances.length} total=${count} path=${path} />`;
}

function Service({ service, overrides }) {
  const [open, setOpen] = useState(false);
  return html`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(open)} onClick=${() => setOpen(!open)}>
      <${Icon} name=${open ? 'down' : 'right'} />${escapeInvisible(truncate(service.name))}</button></th>
    <td>${formatNumber(service.count)}</td>
    <td>${LAYOUTS[service.layout] ?? service.layout}</td>
    <td class="mono"><a href=${`${link('tree')}?path=${encodeURIComponent(service.path)}`}>${truncate(service.path)}</a></td></tr>
    ${open && html`<tr><td colspan="4"><${Instances} name=${service.name} path=${service.path} overrides=${overrides} /></td></tr>`}`;
}

/** Renders nothing while no service is registered, or none matches the page's filter. */
export function ServiceList({ filter }) {
  const [overrides, setOverrides] = useState(0);
  const mayOverride = usePermission('administer', 'server').allowed;
  const list = useServices({}, overrides);
  const { answer } = list;
  const shown = answer?.services.filter(one => matches(filter, one.name, one.path)) ?? [];
  const page = usePage(shown, [filter]);
  if (!answer) return html`<${ListState} ...${list} optional />`;
  const notice = answer.restricted ? t('services.restricted') : overrides > 0 && t('services.overridden', { time: formatDateTime(answer.nowMs) });
  return (shown.length > 0 || notice) && html`<section class="panel scroll" id="services" tabindex="0" aria-label=${t('services.title')}>
    <h2>${t('services.title')} <span class="quiet">${!answer.restricted && formatNumber(answer.total)}</span></h2>
    ${notice && html`<p class="row"><span>${notice}</span>
      ${mayOverride && html`<button type="button" id="override-acl" onClick=${() => setOverrides(overrides + 1)}>${t('tree.override')}</button>`}</p>`}
    <table hidden=${shown.length === 0}>
      <thead><tr><th scope="col">${t('services.name')}</th><th scope="col">${t('services.instances')}</th><th scope="col">${t('services.layout')}</th>
        <th scope="col">${t('tree.path')}</th></tr></thead>
      <tbody>${page.rows.map(one => html`<${Service} key=${`${one.layout} ${one.path}`} service=${one} overrides=${overrides} />`)}</tbody>
    </table>
    <${Pager} ...${page} />
    ${!answer.complete && html`<p class="quiet">${t('services.incomplete')}</p>`}
  </section>`;
}
