// All locks that are held or requested, and the latest holds.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Chart } from '../components/chart.js';
import { LockSnippet } from '../components/client-snippets.js';
import { ListState, PAGE_ROWS, Pager, usePage, usePolledPage } from '../components/list.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { useSessions } from '../hooks/sessions.js';
import { formatDateTime, formatNumber, t } from '../i18n.js';
import { filterLocks, matches } from '../logic/filter.js';
import { shortNames, withOwnerLabels } from '../logic/instance-names.js';
import { lastHours, sampleTimes } from '../logic/time-range.js';
import { parseFencingToken } from '../logic/zxid.js';
import { link, route, setQuery, useTitle } from '../state.js';
import { Deadlocks } from './deadlocks.js';
import { findFreeLocks, historyLink } from './free-locks.js';
import { useLatestHolds } from './latest-holds.js';
import { HoldTable } from './lock-history.js';
import { RemoveEntryDialog } from './remove-entry-dialog.js';
import { HeldSince, LockKind, MinHold, TableHead, TokenCell } from './shared.js';

const FEW = 20;
const PLACES = 3;
/** Time range of the contention chart. */
const HOURS = 6;
/** The number of entries per lock that a filter searches. */
const PLACES_SEARCHED = 100;

/** The number of waiters, with the first few and those that match the filter. */
const Waiting = ({ lock }) => (lock.waiting === 0 ? html`<span class="quiet">–</span>` : html`${formatNumber(lock.waiting)}
  <span class="quiet small"> ${shortNames(lock.queue).join(', ')}</span>`);

function Row({ lock, answer, at, onTake }) {
  const [first] = lock.holders;
  return html`<tr>
    <th scope="row" class="long"><a class="mono" href=${link('locks', lock.path)}>${lock.name}</a><${LockKind} lock=${lock} /></th>
    <td data-label=${t('locks.holder')}>${first ? first.owner || html`<span class="mono">${first.session}</span>` : '–'}${lock.held > 1 && html` <span class="quiet">+${formatNumber(lock.held - 1)}</span>`}</td>
    <td>${first && html`<${HeldSince} entry=${first} answer=${answer} at=${at} /><${MinHold} entry=${first} answer=${answer} at=${at} />`}</td>
    <td data-label=${t('locks.waiting')}><${Waiting} lock=${lock} /></td>
    <${TokenCell} token=${first?.token} />
    <td class="row-actions">${first && onTake && (lock.held > 1 ? html`<a href=${link('locks', lock.path)}>${t('locks.take.choose')}</a>`
      : html`<button type="button" class="plain danger" aria-label=${`${t('locks.release')} ${lock.name}`}
        onClick=${() => onTake({ lock, entry: first, held: true })}>${t('locks.release')}</button>`)}</td>
  </tr>`;
}

/** Recent force-releases and removed waiters. Renders nothing if there are none. */
function ForcedReleases({ filter }) {
  const list = usePolled(api.forcedReleases, 5);
  const records = list.answer?.forcedReleases.filter(r => matches(filter, r.name, r.owner, r.session, r.token) || r.token === parseFencingToken(filter)) ?? [];
  const page = usePage(records, [filter], FEW);
  if (!records.length) return html`<${ListState} ...${list} optional />`;
  return html`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${t('locks.taken')}><h2>${t('locks.taken')}</h2><table>
    <${TableHead} names=${['taken.when', 'taken.action', 'name', 'owner', 'token', 'taken.by', 'taken.reason']} />
    <tbody>${page.rows.map(r => html`<tr key=${r.zxid}>
      <td>${formatDateTime(r.timeMs)}</td>
      <td>${t(r.held ? 'locks.take' : 'locks.dequeue')}</td>
      <td class="mono long">${r.name}</td>
      <td>${r.owner || r.session}</td><${TokenCell} token=${r.token} />
      <td>${r.author || '–'} <span class="quiet">${r.from}</span></td>
      <td>${r.reason}</td>
    </tr>`)}</tbody>
  </table><${Pager} ...${page} /></section>`;
}

/** Links to the history of the matching locks that are not in the table. */
function FreeLocks({ filter, shown }) {
  const list = usePolled(() => findFreeLocks(filter, shown), 30, [filter, shown.map(lock => lock.path)]);
  const { rows, ...paging } = usePage(list.answer ?? [], [filter], FEW);
  const links = rows.length ? rows : (list.answer || list.error) && !shown.length && [historyLink(filter)];
  return html`${links && html`<p class="row" id="free-locks">${links === rows && t('locks.free')}${links.map(({ text, href }) => html`<a key=${href} href=${href}>${text}</a>`)}</p>`}
    <${ListState} ...${list} ...${paging} optional />`;
}

function Table({ answer, at, filter, sessions, onTake }) {
  const locks = answer.locks.map(lock => ({ ...lock, holders: withOwnerLabels(lock.holders, sessions), queue: withOwnerLabels(lock.queue, sessions) }));
  const shown = filterLocks(locks, filter, PLACES);
  const page = usePage(shown, [filter]);
  if (!filter && !shown.length) return null;
  return html`<section class="panel scroll" tabindex="0" aria-label=${t('locks.title')}>
    ${shown.length > 0 && html`<table id="locks" class="stacked">
      <${TableHead} names=${['name', 'holder', 'since.held', 'waiting', 'token']} last=${t('locks.actions')} />
      <tbody>${page.rows.map(lock => html`<${Row} key=${lock.path + lock.kind} lock=${lock} answer=${answer} at=${at} onTake=${onTake} />`)}</tbody>
    </table>`}
    <${Pager} ...${page} />
    ${filter && !shown.length && html`<p class="quiet">${t('locks.filter.none')}</p>`}
    ${filter && html`<${FreeLocks} filter=${filter} shown=${shown} />`}
  </section>`;
}

/** The latest holds, or the first steps if no lock has been used. */
function LatestHolds({ answer, at }) {
  const { holds, ...state } = useLatestHolds(answer.nowMs - at);
  const idle = !answer.total;
  const none = idle && html`<p class="quiet">${t('locks.none')}</p>`;
  if (!holds) return html`${none}<${ListState} ...${state} />`;
  if (!holds.length) return idle && html`<section class="panel"><div class="empty"><p>${t('locks.none')}</p><${LockSnippet} /></div></section>`;
  return html`${none}
    <section class="panel" id="latest-holds"><h2>${t('holds.latest')}</h2>
      <${HoldTable} holds=${holds} named label=${t('holds.latest')} />
      <details><summary>${t('locks.example')}</summary><${LockSnippet} /></details>
    </section>`;
}

/** Chart of the number of lock waiters. */
function Contention() {
  const { answer } = usePolled(api.metrics, 10);
  if (!answer?.waiting.some(n => n > 0)) return null;
  const count = answer.waiting.length;
  return html`<${Chart} title=${t('figure.waiting')} times=${sampleTimes(answer, count)} values=${answer.waiting} span=${lastHours(answer, count, HOURS)} />`;
}

export function LockList() {
  useTitle(t('locks.title'));
  const order = route.value.query.get('order') ?? 'waiting';
  const filter = route.value.query.get('filter') ?? '';
  const filtered = filter.trim() !== '';
  const [taking, setTaking] = useState(/** @type {any} */ (null));
  const mayTake = usePermission('administer', 'lock:').some;
  const list = usePolledPage(
    after => (filtered ? api.findLocks(parseFencingToken(filter), order, PLACES_SEARCHED) : api.locks(order, PAGE_ROWS, PLACES, after)),
    filtered ? 5 : 2, [order, filtered, parseFencingToken(filter)]);
  const { answer, at, refresh } = list;
  const sessions = useSessions();
  return html`<div class="page">
    <div class="heading"><h1>${t('locks.title')}${answer && html` <span class="quiet">${formatNumber(answer.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${t('locks.filter')} aria-label=${t('locks.filter')} value=${filter}
          onInput=${e => setQuery({ filter: e.target.value }, true)} />
        <label class="choice">${t('locks.order')}<select aria-label=${t('locks.order')} value=${order} onChange=${e => setQuery({ order: e.target.value === 'waiting' ? '' : e.target.value }, true)}>
          ${['waiting', 'held', 'name'].map(x => html`<option value=${x}>${t(`locks.order.${x}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${t('holds.title')}</a>
      </div></div>
    <${Deadlocks} sessions=${sessions} onTake=${mayTake && setTaking} />
    ${answer && html`<${Table} answer=${answer} at=${at} filter=${filter.trim()} sessions=${sessions} onTake=${mayTake && setTaking} />`}
    <${ListState} ...${list} />
    ${answer && !filtered && html`<${LatestHolds} answer=${answer} at=${at} />`}
    <${Contention} />
    <${ForcedReleases} filter=${filter} />
    ${taking && html`<${RemoveEntryDialog} ...${taking} onClose=${() => setTaking(null)} onDone=${() => { setTaking(null); refresh(); }} />`}
  </div>`;
}
