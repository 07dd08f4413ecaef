// The Home page: pending work, cluster health and activity.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { FirstUserBanner } from '../components/first-user.js';
import { Icon } from '../components/icon.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { NamespaceLink, useNamespaces } from '../config/namespaces.js';
import { ActivityPanel } from '../home/activity-panel.js';
import { PendingWork, usePendingWork } from '../home/pending-work.js';
import { QuickStart } from '../home/quick-start.js';
import { ServerDetails } from '../home/server-details.js';
import { Servers } from '../home/servers.js';
import { Timeline } from '../home/timeline.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { withoutCliAdvice } from '../logic/advice.js';
import { isDeadlock, memberProblems, otherWarnings } from '../logic/health.js';
import { cluster, health, link, useTitle } from '../state.js';

const ICONS = { ok: 'applied', warn: 'warning', bad: 'error', flat: 'server' };
const DEADLOCKS_S = 5;
const NAMESPACES_S = 5;

function HealthHeading({ status }) {
  const { level, word, values } = health.value;
  const members = status.servers.filter(s => s.kind !== 'NONE');
  const up = members.filter(s => s.state === 'up').length;
  const text = level === 'bad' ? t(`health.${word}`, values) : t('home.servers', { up: formatNumber(up), all: formatNumber(members.length) });
  return html`<h1 class="verdict ${level}"><${Icon} name=${ICONS[level]} /><span>${text}${level !== 'bad' && status.leader > 0
    && t('home.leads', { id: status.leader })}</span></h1>`;
}

/** The cluster status reports an automatic rollback for an hour, even after it has been resolved. */
function RolloutLink({ note }) {
  const ns = /^rollout \d+ of namespace '([^']+)'/.exec(note)?.[1];
  return ns && html` <a href=${`${link('config', ns)}?tab=releases`}>${t('tab.releases')}</a>`;
}

/** @param status absent for users who may not view the cluster */
function Attention({ status, work }) {
  const noted = Boolean(status?.attention.some(isDeadlock));
  const { answer } = usePolled(noted ? api.deadlocks : null, DEADLOCKS_S, [noted]);
  const deadlocks = answer?.deadlocks.length ?? 0;
  const certain = answer?.deadlocks.filter(deadlock => deadlock.certain).length ?? 0;
  const isListed = note => work.answer?.rollouts.some(one => note.startsWith(`rollout ${one.number} of namespace '${one.namespace}'`));
  const all = [
    ...(status ? memberProblems(status).map(({ word, values }) => t(word === 'down' ? 'home.down' : `health.${word}`, values)) : []),
    ...(status ? otherWarnings(status).filter(note => !isListed(note)).map(withoutCliAdvice) : []),
    ...(work.error && status?.serving ? [t('rollout.outdated', { reason: work.error.message })] : []),
  ];
  return html`<section class="panel" id="attention" aria-label=${t('home.attention')}><h2>${t('home.attention')}</h2><ul class="attention">
    ${work.answer && html`<${PendingWork} work=${work.answer} />`}
    ${deadlocks > 0 && html`<li><${Icon} name="warning" /><span>${certain ? t('home.deadlocks', { n: formatNumber(certain) }) : t('home.possibleDeadlocks', { n: formatNumber(deadlocks) })} <a href=${link('locks')}>${t('home.see')}</a></span></li>`}
    ${all.map(text => html`<li><${Icon} name="warning" /><span>${text}<${RolloutLink} note=${text} /></span></li>`)}</ul></section>`;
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
function RestrictedHome({ work }) {
  const own = useNamespaces();
  return html`<div class="page"><h1>${t('home.own')}</h1>
    <${Attention} work=${work} />
    ${own && !own.length && html`<p class="empty">${t('config.nothing')}</p>`}
    <ul class="own-names">${own?.map(({ name, description }) => html`<li key=${name}><${NamespaceLink} ns=${name} /> <span class="quiet">${description}</span></li>`)}</ul>
    <h2>${t('timeline.title')}</h2><section class="panel" aria-label=${t('timeline.title')}><${Timeline} span=${null} /></section></div>`;
}

export function HomePage() {
  useTitle(t('nav.home'));
  const status = cluster.value;
  const empty = useIsEmpty();
  const work = usePendingWork();
  if (health.value.word === 'hidden') return html`<${RestrictedHome} work=${work} />`;
  // wait for `empty` and `work`, so that they do not push the page down under the pointer
  if (!status || (status.serving && (empty === null || !(work.answer || work.error)))) return html`<${PagePlaceholder} title=${t('nav.home')} />`;
  return html`<div class="page">
    <${HealthHeading} status=${status} />
    <${Attention} status=${status} work=${work} />
    ${empty && html`<${QuickStart} />`}
    <${FirstUserBanner} />
    <section class="panel" aria-label=${t('servers.title')}><${Servers} status=${status} /></section>
    <${ActivityPanel} />
    <details><summary>${t('home.details')}</summary><${ServerDetails} status=${status} /></details>
  </div>`;
}
