// The activity feed, newest first: releases, gray releases, leader and membership changes, and force-releases.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { ListState, usePolledPage } from '../components/list.js';
import { GrayEvent } from '../config/gray-events.js';
import { NamespaceLink } from '../config/namespaces.js';
import { formatRecent, t } from '../i18n.js';
import { link } from '../state.js';
import { keyNames, ReleaseSummary } from './release-summary.js';

const POLL_S = 3;
const SHOWN = 30;
/** Number of releases whose values load immediately. Each costs a request. */
const EARLY = 4;
const ICONS = { release: 'release', gray: 'gray', leader: 'leader', down: 'offline', up: 'server', joined: 'plus', left: 'close', started: 'refresh', lock: 'locks' };

function Release({ event, early }) {
  const address = `${link('config', event.namespace)}?tab=releases&release=${event.number}`;
  return html`<${NamespaceLink} ns=${event.namespace} /> <${ReleaseSummary} event=${event} address=${address} early=${early} /> <span class="quiet">· ${event.author}${event.comment && ` · “${event.comment}”`}</span>`;
}

const Gray = ({ event }) => html`<${NamespaceLink} ns=${event.namespace} /> <a href=${`${link('config', event.namespace)}?tab=releases`}>${keyNames(event)}</a>${' '}
  <${GrayEvent} event=${event} /> <span class="quiet">· ${event.author}${event.comment && ` · “${event.comment}”`}</span>`;

const Lock = ({ event }) => html`${t(event.held === false ? 'timeline.dequeued' : 'timeline.lock', { name: event.name, owner: event.owner || event.session })}
  <span class="quiet"> ${event.author}${event.reason && ` · “${event.reason}”`}</span>`;

function What({ event, early }) {
  if (event.kind === 'release') return html`<${Release} event=${event} early=${early} />`;
  if (event.kind === 'gray') return html`<${Gray} event=${event} />`;
  if (event.kind === 'lock') return html`<${Lock} event=${event} />`;
  return html`<span class=${event.kind === 'down' ? 'bad' : ''}>${t(`timeline.${event.kind}`, { id: event.server })}</span>
    ${event.kind === 'down' && event.seenBy && html` <span class="quiet">${t('timeline.seen', { n: event.seenBy.length, ids: event.seenBy.join(', ') })}</span>`}`;
}

async function loadPage(span, after) {
  const page = await api.timeline(SHOWN, span ? Math.floor(span.to) : undefined, after);
  const events = page.events.filter(event => !span || event.timeMs >= span.from);
  return { ...page, events, next: events.length === page.events.length ? page.next : undefined };
}

/** @param {{span: import('../logic/time-range.js').Span|null}} props `span` restricts the events to a time range */
export function Timeline({ span }) {
  const list = usePolledPage(after => loadPage(span, after), POLL_S, [span]);
  const { answer } = list;
  if (!answer) return html`<${ListState} ...${list} />`;
  const { events } = answer;
  /** Release and lock events are persisted, but server events are held in memory since startup. */
  const unknown = !answer.next && answer.serversSinceMs > (span?.from ?? 0);
  const first = events.filter(event => event.kind === 'release').slice(0, EARLY);
  const since = unknown && html`<p class="quiet">${t('timeline.since', { time: formatRecent(answer.serversSinceMs) })}</p>`;
  if (!events.length && !list.onPrevious) return html`<p class="quiet" id="timeline">${t(span ? 'timeline.nothing' : 'timeline.none')}</p>${since}`;
  return html`<ol class="timeline" id="timeline">${events.map(event => html`<li key=${`${event.timeMs} ${event.kind} ${event.namespace ?? event.server} ${event.number} ${event.zxid}`}>
      <span class="quiet">${formatRecent(event.timeMs)}</span><${Icon} name=${ICONS[event.kind]} /><span><${What} event=${event} early=${first.includes(event)} /></span></li>`)}</ol>
    <${ListState} ...${list} empty=${!events.length && t('list.end')} />${since}`;
}
