// The Clients page: sessions and HTTP subscribers with their addresses, locks and subscriptions.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Icon } from '../components/icon.js';
import { Pager, usePage } from '../components/list.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { me } from '../identity.js';
import { LastRenewal } from '../locks/last-renewal.js';
import { matches } from '../logic/filter.js';
import { hostOf, instanceLabel } from '../logic/instance-names.js';
import { nameLabel } from '../logic/znode-names.js';
import { ServiceList } from '../services/service-list.js';
import { link, route, setQuery, toast, useTitle } from '../state.js';

const POLL_S = 3;
const FEW = 3;
/** The sessions of an application share a row, so a page can have many. */
const SESSIONS_SHOWN = 1000;

/** Collects the distinct values of a column across sessions. */
const distinct = (sessions, list, nameOf) => [...new Map(sessions.flatMap(s => s[list] ?? []).map(one => [nameOf(one), one])).values()];
/** Ephemeral znodes other than lock entries. */
const nodesOf = s => s.ephemerals.filter(path => ![...(s.holds ?? []), ...(s.waits ?? [])].some(lock => path.startsWith(`${lock.path}/`)));

const Few = ({ all, of }) => html`${all.slice(0, FEW).map(of)}${all.length > FEW && html` <span class="quiet">+${formatNumber(all.length - FEW)}</span>`}`;
const Locks = ({ locks }) => html`<${Few} all=${locks ?? []} of=${lock => html`<a class="mono" href=${link('locks', lock.path)}>${lock.name}</a> `} />`;

const Reads = ({ prefixes }) => html`<td class="mono"><${Few} all=${prefixes ?? []} of=${prefix => html`${prefix} `} /></td>`;

/** Summary row of an application. Its instances follow when it is expanded. */
function Application({ name, sessions, signIn, nodes, open, onFlip }) {
  const hosts = new Set(sessions.map(s => hostOf(s.address)).filter(Boolean));
  return html`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(open)} onClick=${onFlip}><${Icon} name=${open ? 'down' : 'right'} />${name}
      <span class="quiet whole">${t('sessions.instances', { n: formatNumber(sessions.length) })}</span></button></th>
    <td class="mono"><${Few} all=${[...hosts]} of=${host => html`${host} `} /></td>${signIn && html`<td></td>`}
    <td><${Locks} locks=${distinct(sessions, 'holds', lock => lock.path)} /></td><td><${Locks} locks=${distinct(sessions, 'waits', lock => lock.path)} /></td>
    <${Reads} prefixes=${distinct(sessions, 'reads', prefix => prefix)} />${nodes && html`<td></td>`}<td></td><td></td></tr>`;
}

function Row({ session: s, signIn, nodes, part, onEnd }) {
  return html`<tr>
    <th scope="row" class=${part ? 'part-of' : 'single'}>${s.application || '–'}
      <div class="mono quiet">${s.owner !== s.application && s.owner?.replace(`${s.application}@`, '')} <span class=${s.instance ? '' : 'whole'}>${s.id}</span></div></th>
    <td class="mono">${s.address?.replace(/^\//, '') ?? '–'}${s.server && html` <span class="quiet">→ ${s.server}</span>`}</td>
    ${signIn && html`<td>${s.user ?? (s.address && !s.renewal ? t('sessions.nobody') : '–')}</td>`}
    <td><${Locks} locks=${s.holds} /></td><td><${Locks} locks=${s.waits} /></td>
    <${Reads} prefixes=${s.reads} />
    ${nodes && html`<td class="mono"><${Few} all=${nodesOf(s)} of=${path => html`<a href=${`${link('tree')}?path=${encodeURIComponent(path)}`}>${nameLabel(path)}</a> `} /></td>`}
    <td class="whole">${s.instance ? 'HTTP' : t('seconds', { n: formatNumber(s.timeoutMs / 1000) })}<${LastRenewal} session=${s} /></td>
    <td class="row-actions">${onEnd && !s.instance && html`<button type="button" class="plain danger" aria-label=${`${t('sessions.end')} ${s.application || s.id}`}
      onClick=${() => onEnd(s)}>${t('sessions.end')}</button>`}</td>
  </tr>`;
}

export function SessionsPage() {
  useTitle(t('nav.sessions'));
  const list = usePolled(api.clients, POLL_S);
  const { answer, refresh } = list;
  const [ending, setEnding] = useState(/** @type {any} */ (null));
  const [reason, setReason] = useState('');
  /** Expanded applications. */
  const [open, setOpen] = useState(/** @type {string[]} */ ([]));
  const mayEnd = usePermission('administer', 'server').allowed;
  const signIn = me.value?.signInRequired;
  const filter = route.value.query.get('filter') ?? '';
  const locksOf = s => [...(s.holds ?? []), ...(s.waits ?? [])].map(lock => lock.name);
  const shown = (answer?.sessions ?? []).filter(s => matches(filter, s.id, s.application, s.owner, s.address ?? '', s.user ?? '', ...locksOf(s), ...(s.reads ?? []), ...s.ephemerals));
  const page = usePage(shown.toSorted((a, b) => (a.application ?? '').localeCompare(b.application ?? '')), [filter], SESSIONS_SHOWN);
  if (!answer) return html`<${PagePlaceholder} title=${t('nav.sessions')} ...${list} />`;
  const nodes = shown.some(s => nodesOf(s).length > 0);
  const columns = ['application', 'connected', ...(signIn ? ['user'] : []), 'holds', 'waits', 'reads', ...(nodes ? ['ephemerals'] : []), 'timeout'];
  const flip = name => setOpen(open.includes(name) ? open.filter(one => one !== name) : [...open, name]);
  const confirmEnd = s => { setReason(''); setEnding(s); };
  const row = (s, part = false) => html`<${Row} key=${s.id} session=${s} signIn=${signIn} nodes=${nodes} part=${part} onEnd=${mayEnd && confirmEnd} />`;
  /** Filtered results are not grouped, so that matches are visible. */
  const rows = () => [...new Set(page.rows.map(s => s.application))].map(name => {
    const all = page.rows.filter(s => s.application === name);
    if (filter || !name || all.length === 1) return all.map(s => row(s));
    return html`<${Application} key=${name} name=${name} sessions=${all} signIn=${signIn} nodes=${nodes} open=${open.includes(name)} onFlip=${() => flip(name)} />
      ${open.includes(name) && all.map(s => row(s, true))}`;
  });
  const end = async () => {
    await api.endSession(ending.id, reason);
    toast(t('sessions.ended'));
  };
  return html`<div class="page">
    <div class="heading"><h1>${t('nav.sessions')} <span class="quiet">${formatNumber(answer.total)}</span></h1>
      <input type="search" size="32" placeholder=${t('sessions.filter')} aria-label=${t('sessions.filter')} value=${filter}
        onInput=${e => setQuery({ filter: e.target.value }, true)} /></div>
    <${ServiceList} filter=${filter} />
    <section class="panel scroll" tabindex="0" aria-label=${t('nav.sessions')}>
      ${answer.sessions.length === 0 && html`<p class="empty">${t('sessions.none')}</p>`}
      ${answer.sessions.length > 0 && !shown.length && html`<p class="empty">${t('sessions.filter.none')}</p>`}
      ${shown.length > 0 && html`<table id="sessions">
        <thead><tr>${columns.map(x => html`<th scope="col">${t(`sessions.${x}`)}</th>`)}<th scope="col"><span class="unseen">${t('locks.actions')}</span></th></tr></thead>
        <tbody>${rows()}</tbody>
      </table>`}
      <${Pager} ...${page} />
    </section>
    ${ending && html`<${ConfirmDialog} danger title=${t('sessions.end.title', { name: instanceLabel(undefined, ending) })} text=${t('sessions.end.text')} go=${t('sessions.end')}
      act=${end} onClose=${() => setEnding(null)} onDone=${() => { setEnding(null); refresh(); }}>
      <label class="field"><span>${t('locks.take.reason')}</span>
        <input name="reason" maxlength="500" value=${reason} onInput=${e => setReason(e.target.value)} /></label>
    </${ConfirmDialog}>`}
  </div>`;
}
