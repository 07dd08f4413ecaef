// The Home page: pending work, cluster health and activity.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { attention } from '../attention.js';
import { FirstUserBanner } from '../components/first-user.js';
import { Icon } from '../components/icon.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { NamespaceLink, useNamespaces } from '../config/namespaces.js';
import { ActivityPanel } from '../home/activity-panel.js';
import { AttentionList } from '../home/attention-list.js';
import { QuickStart } from '../home/quick-start.js';
import { ServerDetails } from '../home/server-details.js';
import { Servers } from '../home/servers.js';
import { Timeline } from '../home/timeline.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { stateOf } from '../logic/health.js';
import { cluster, health, useTitle } from '../state.js';

const ICONS = { ok: 'applied', warn: 'warning', bad: 'error', flat: 'server' };
const NAMESPACES_S = 5;

function HealthHeading({ status }) {
  const { level, word, values } = health.value;
  const members = status.servers.filter(s => s.kind !== 'NONE');
  const up = members.filter(s => stateOf(s) === 'up').length;
  const unknown = level === 'bad' || word === 'asking';
  const text = unknown ? t(`health.${word}`, values) : t('home.servers', { up: formatNumber(up), all: formatNumber(members.length) });
  return html`<h1 class="verdict ${level}"><${Icon} name=${ICONS[level]} /><span>${text}${!unknown && status.leader > 0
    && t('home.leads', { id: status.leader })}</span></h1>`;
}

/** Returns whether no namespace exists, or null while loading. Stops polling once one does. */
function useIsEmpty() {
  const [used, setUsed] = useState(false);
  const { answer, error } = usePolled(used ? null : api.namespaces, NAMESPACES_S, [used]);
  useEffect(() => { if (answer?.namespaces.length) setUsed(true); }, [answer]);
  if (answer) return answer.namespaces.length === 0;
  return used || error ? false : null;
}

/** Home for users who may not view the cluster: their namespaces and the activity in them. */
function RestrictedHome() {
  const own = useNamespaces();
  return html`<div class="page"><h1>${t('home.own')}</h1>
    <${AttentionList} />
    ${own && !own.length && html`<p class="empty">${t('config.nothing')}</p>`}
    <ul class="own-names">${own?.map(({ name, description }) => html`<li key=${name}><${NamespaceLink} ns=${name} /> <span class="quiet">${description}</span></li>`)}</ul>
    <h2>${t('timeline.title')}</h2><section class="panel" aria-label=${t('timeline.title')}><${Timeline} span=${null} /></section></div>`;
}

export function HomePage() {
  useTitle(t('nav.home'));
  const status = cluster.value;
  const empty = useIsEmpty();
  if (health.value.word === 'hidden') return html`<${RestrictedHome} />`;
  // wait for `empty` and `attention`, so that they do not push the page down under the pointer
  if (!status || (status.serving && (empty === null || !attention.value))) return html`<${PagePlaceholder} title=${t('nav.home')} />`;
  return html`<div class="page">
    <${HealthHeading} status=${status} />
    <${AttentionList} />
    ${empty && html`<${QuickStart} />`}
    <${FirstUserBanner} />
    <section class="panel" aria-label=${t('servers.title')}><${Servers} status=${status} /></section>
    <${ActivityPanel} />
    <details><summary>${t('home.details')}</summary><${ServerDetails} status=${status} /></details>
  </div>`;
}
