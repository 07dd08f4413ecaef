// The Home page: cluster health, warnings and activity.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { NamespaceLink, useNamespaces } from '../config/namespaces.js';
import { ServerDetails } from '../home/server-details.js';
import { ActivityPanel } from '../home/activity-panel.js';
import { Timeline } from '../home/timeline.js';
import { isDeadlock, memberProblems } from '../logic/health.js';
import { usePolled } from '../hooks/requests.js';
import { FirstUserBanner } from '../components/first-user.js';
import { Icon } from '../components/icon.js';
import { Servers } from '../home/servers.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { cluster, health, link, useTitle } from '../state.js';

const ICONS = { ok: 'applied', warn: 'warning', bad: 'error', flat: 'server' };
const DEADLOCKS_S = 5;

function HealthHeading({ status }) {
  const { level, word, values } = health.value;
  const members = status.servers.filter(s => s.kind !== 'NONE');
  const up = members.filter(s => s.state === 'up').length;
  const text = level === 'bad' ? t(`health.${word}`, values) : t('home.servers', { up: formatNumber(up), all: formatNumber(members.length) });
  return html`<h1 class="verdict ${level}"><${Icon} name=${ICONS[level]} /><span>${text}${level !== 'bad' && status.leader > 0
    && t('home.leads', { id: status.leader })}</span></h1>`;
}

function Attention({ status }) {
  const noted = status.attention.some(isDeadlock);
  const { answer } = usePolled(noted ? api.deadlocks : null, DEADLOCKS_S, [noted]);
  const deadlocks = answer?.deadlocks.length ?? 0;
  const certain = answer?.deadlocks.filter(deadlock => deadlock.certain).length ?? 0;
  const all = [...memberProblems(status).map(({ word, values }) => t(`health.${word}`, values)), ...status.attention.filter(text => !isDeadlock(text))];
  if (!all.length && !deadlocks) return null;
  return html`<section class="panel" aria-label=${t('home.attention')}><h2>${t('home.attention')}</h2><ul class="attention">
    ${deadlocks > 0 && html`<li><${Icon} name="warning" /><span>${certain ? t('home.deadlocks', { n: formatNumber(certain) }) : t('home.possibleDeadlocks', { n: formatNumber(deadlocks) })} <a href=${link('locks')}>${t('home.see')}</a></span></li>`}
    ${all.map(text => html`<li><${Icon} name="warning" /><span>${text}</span></li>`)}</ul></section>`;
}

/** Home for users who may not view the cluster: their namespaces and the activity in them. */
function RestrictedHome() {
  const own = useNamespaces();
  return html`<div class="page"><h1>${t('home.own')}</h1>
    ${own && !own.length && html`<p class="empty">${t('config.nothing')}</p>`}
    <ul class="own-names">${own?.map(({ name, description }) => html`<li key=${name}><${NamespaceLink} ns=${name} /> <span class="quiet">${description}</span></li>`)}</ul>
    <h2>${t('timeline.title')}</h2><section class="panel" aria-label=${t('timeline.title')}><${Timeline} span=${null} /></section></div>`;
}

export function HomePage() {
  useTitle(t('nav.home'));
  const status = cluster.value;
  if (health.value.word === 'hidden') return html`<${RestrictedHome} />`;
  if (!status) return html`<${PagePlaceholder} title=${t('nav.home')} />`;
  return html`<div class="page">
    <${HealthHeading} status=${status} />
    <${FirstUserBanner} />
    <${Attention} status=${status} />
    <section class="panel" aria-label=${t('servers.title')}><${Servers} status=${status} /></section>
    <${ActivityPanel} />
    <details><summary>${t('home.details')}</summary><${ServerDetails} status=${status} /></details>
  </div>`;
}
