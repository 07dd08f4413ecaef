// The past holds of one lock or election, or of all.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ListState, usePolledPage } from '../components/list.js';
import { formatDateTime, formatElapsed, t, timeZone } from '../i18n.js';
import { spanOf } from '../logic/hold-timeline.js';
import { toInputValue } from '../logic/point-in-time.js';
import { lockPath } from '../logic/routes.js';
import { link, route, setQuery, useTitle } from '../state.js';
import { holderOf, HoldTimeline } from './hold-timeline.js';
import { LockKind, TableHead, TokenCell } from './shared.js';

const MINUTE_MS = 60_000;
/** How far the period extends before and after the selected minute. */
const MARGINS_MS = { minute: 0, hour: 60 * MINUTE_MS, day: 1440 * MINUTE_MS };
const GAPS_SHOWN = 3;

const elapsed = ms => (ms === null ? '–' : formatElapsed(ms));

function HoldRow({ hold, named }) {
  const tone = hold.lost ? 'bad' : { HELD: 'ok', UNKNOWN: 'warn' }[hold.outcome] ?? 'flat';
  return html`<tr>
    ${named && html`<td class="long"><a class="mono" href=${link('locks', hold.path)}>${hold.name}</a><${LockKind} lock=${hold} /></td>`}
    <th scope="row" class="long" title=${`${t('locks.session')} ${hold.session}`}><bdi>${holderOf(hold)}</bdi>${
      hold.mode === 'READER' && html` <span class="badge flat">${t('locks.mode.READER')}</span>`}</th>
    <td>${hold.startMs === null ? t('holds.after', { time: formatDateTime(hold.requestedMs) }) : formatDateTime(hold.startMs)}</td>
    <td data-label=${t('locks.duration')}>${elapsed(hold.durationMs)}</td>
    <td data-label=${t('locks.wait')}>${elapsed(hold.waitMs)}</td>
    <${TokenCell} token=${hold.token} />
    <td><span class=${`badge ${tone}`}>${t(`holds.outcome.${hold.outcome}`)}</span></td>
  </tr>`;
}

/** @param named whether the table has a column for the lock */
export const HoldTable = ({ holds, named, label }) => html`<div class="scroll" role="group" tabindex="0" aria-label=${label}><table class="stacked">
  <${TableHead} names=${[...(named ? ['name'] : []), 'holder', 'granted.long', 'duration', 'wait', 'token', 'outcome']} />
  <tbody>${holds.map(hold => html`<${HoldRow} key=${hold.token + hold.path} hold=${hold} named=${named} />`)}</tbody>
</table></div>`;

function Gaps({ history: { gaps, servers } }) {
  const line = gap => html`<p>${t(gap.fromMs ? 'holds.missing' : 'holds.missing.before',
    { from: formatDateTime(gap.fromMs), to: formatDateTime(gap.toMs), reason: t(`holds.gap.${gap.reason}`) })}</p>`;
  return gaps.length > 0 && html`<div class="banner warn" id="history-gaps"><div>
    ${gaps.length > GAPS_SHOWN && html`<details><summary>${t('holds.missing.earlier')}</summary>${gaps.slice(0, -GAPS_SHOWN).map(line)}</details>`}
    ${gaps.slice(-GAPS_SHOWN).map(line)}
    <p>${t('holds.server', { id: servers.join(', ') })}</p>
  </div></div>`;
}

function Filters({ atMs, around, lost }) {
  const change = changes => setQuery(changes, true);
  // A partially typed time must not reset the field.
  const changeTime = ({ target }) => target.validity.valid && change({ at: target.value && new Date(target.value).toISOString() });
  return html`<div class="row">
    <label class="choice">${t('holds.at')}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${timeZone()}
      defaultValue=${atMs ? toInputValue(atMs) : ''} onInput=${changeTime} /></label>
    <select aria-label=${t('holds.period')} disabled=${!atMs} value=${around} onChange=${e => change({ around: e.target.value })}>
      ${Object.keys(MARGINS_MS).map(x => html`<option value=${x}>${t(`holds.around.${x}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${lost} onChange=${e => change({ lost: e.target.checked ? 'true' : '' })} />${t('holds.lost')}</label>
  </div>`;
}

/** If no hold is in the period, returns the last one before it, with the gaps since then. */
async function loadHistory(filters) {
  const history = await api.lockHistory(filters);
  if (history.holds.length || !filters.fromMs || filters.before) return history;
  const { holds, gaps } = await api.lockHistory({ ...filters, fromMs: null, limit: 1 });
  return holds.length ? { ...history, holds, gaps: gaps.filter(gap => gap.toMs >= holds[0].endMs), preceding: true } : history;
}

/** @param path the lock, or an empty string for all locks */
export function LockHistory({ path }) {
  const { query } = route.value;
  const atMs = Date.parse(query.get('at') ?? '');
  const around = Object.keys(MARGINS_MS).find(x => x === query.get('around')) ?? 'minute';
  const selected = atMs ? { from: atMs, to: atMs + MINUTE_MS - 1 } : null;
  const filters = { path, lost: query.has('lost'),
    fromMs: selected && selected.from - MARGINS_MS[around], toMs: selected && selected.to + MARGINS_MS[around] };
  const list = usePolledPage(before => loadHistory({ ...filters, before }), path && !selected ? 5 : 30, [filters]);
  const { answer } = list;
  return html`<section class="panel" id="lock-history">
    <div class="heading"><h2>${t(path ? 'holds.title' : 'holds.all')}</h2><${Filters} atMs=${atMs} around=${around} lost=${filters.lost} /></div>
    ${answer && html`<${Gaps} history=${answer} />`}
    ${answer?.preceding && html`<p class="banner plain" role="status">${t('holds.preceding')}</p>`}
    ${answer?.holds.length > 0 && html`
      <${HoldTimeline} history=${answer} span=${spanOf(answer.holds, answer.nowMs, selected)} selected=${selected} labelOf=${path ? holderOf : hold => hold.name} />
      <${HoldTable} holds=${answer.holds} named=${!path} label=${t('holds.title')} />`}
    <${ListState} ...${list} empty=${!answer?.holds.length && t('holds.none')} />
  </section>`;
}

function openLock(event) {
  event.preventDefault();
  location.hash = link('locks', lockPath(event.target.elements.lock.value.trim()));
}

/** The history of all locks, with a form that opens a lock even if it is free. */
export function AllLockHistory() {
  useTitle(t('holds.title'), t('locks.title'));
  return html`<div class="page">
    <p><a href="#/locks">${t('locks.back')}</a></p>
    <div class="heading"><h1>${t('holds.title')}</h1>
      <form class="row" onSubmit=${openLock}>
        <input name="lock" size="32" required placeholder=${t('holds.name')} aria-label=${t('holds.name')} /><button type="submit">${t('holds.open')}</button>
      </form></div>
    <${LockHistory} path="" />
  </div>`;
}
