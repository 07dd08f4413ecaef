// The audit log. Filters are stored in the URL so that other pages can link to a filtered view.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { saveFile } from '../components/file-buttons.js';
import { ListState, PAGE_ROWS, usePolledPage } from '../components/list.js';
import { Popup } from '../components/popup.js';
import { formatDate, formatDateTime, formatNumber, formatTime, t } from '../i18n.js';
import { ACTIONS, keyTarget, parseTimeFilter, recordTargets } from '../logic/access.js';
import { sortableTime, toCsv, toJsonLines } from '../logic/csv.js';
import { matches } from '../logic/filter.js';
import { link, route, toast } from '../state.js';
import { AccessTable } from './shared.js';

const SECONDS = 15;
/** The server's maximum page size. Names are filtered here, which can require many records, so it polls less often. */
const SEARCHED = 10_000;
const FILTERED_SECONDS = 60;

const TIMES = ['since', 'until'];
const MINUTE_MS = 60_000;

/** Formats a timestamp for a datetime-local input, in local time. */
const inField = ms => (ms ? sortableTime(ms).slice(0, 16).replace(' ', 'T') : '');

/** Parses an input as epoch milliseconds. Inputs have minute precision, so `until` includes the whole last minute. */
const fromField = (name, value) => String(Date.parse(value) + (name === 'until' ? MINUTE_MS - 1 : 0));

const applyFilter = event => {
  event.preventDefault();
  const filter = [...new FormData(event.target)].map(([name, value]) => [name, String(value).trim()]).filter(([, value]) => value)
    .map(([name, value]) => [name, TIMES.includes(name) ? fromField(name, value) : value]);
  location.hash = `${link('access', 'audit')}?${new URLSearchParams(filter)}`;
};

const KEYS_SHOWN = 3;

/** A token's name is shown with its ID, because any user can choose the name. */
const named = (id, name) => (name ? `${name} (${id})` : id);

function Target({ record: { target, targetName, namespace, keys = [] } }) {
  const keyLink = (key, text) => html`<a href=${link('config', namespace, key)}>${text}</a> `;
  if (keys.length === 1 && target === keyTarget(namespace, keys[0])) return html`<span class="mono">${keyLink(keys[0], target)}</span>`;
  return html`<span class="mono">${named(target, targetName)}</span>
    <div class="mono">${keys.slice(0, KEYS_SHOWN).map(key => keyLink(key, key))}${keys.length > KEYS_SHOWN && `+${formatNumber(keys.length - KEYS_SHOWN)}`}</div>`;
}

const COLUMNS = ['when', 'who', 'address', 'door', 'action', 'target', 'result'];

/** Omits the user agent for browsers, where it is long and uninformative. */
const way = r => (r.says && r.way !== 'UI' ? `${r.way} (${r.says.split(' ')[0]})` : r.way || r.door);

const AuthMethod = ({ record: r }) => html`<span title=${r.says && t('audit.says', { says: r.says })}>${way(r)}</span>`;

const csvRow = r => [sortableTime(r.timeMs), named(r.who, r.whoName), r.from, r.door, r.action, named(r.target, r.targetName),
  r.detail ? `${r.result}: ${r.detail}` : r.result, way(r), (r.keys ?? []).map(key => `${r.namespace}/${key}`).join('\n')];

const FILES = {
  csv: records => toCsv([[...COLUMNS, 'way', 'keys'].map(name => t(`access.${name}`)), ...records.map(csvRow)]),
  jsonl: toJsonLines,
};

const OUTCOMES = ['done', 'begun', 'refused'];

/** The result column. The server aggregates failed sign-ins into one record with a count. */
function outcome({ count, result, detail }) {
  const label = OUTCOMES.includes(result) ? t(`outcome.${result}`) : result;
  return [count ? t('outcome.times', { n: formatNumber(count) }) : label, detail].filter(Boolean).join(' · ');
}

/** Translates a known action; returns an unknown one unchanged. */
const actionLabel = action => (ACTIONS.includes(action) ? t(`did.${action}`) : action);

/** Exports all records that match the filter, including those that are not displayed. @param {{load: () => Promise<any[]>}} props */
function Download({ load: all }) {
  const [busy, setBusy] = useState(false);
  const load = async kind => {
    setBusy(true);
    try {
      const records = await all();
      saveFile(`audit-${sortableTime(Date.now()).slice(0, 10)}.${kind}`, new Blob([FILES[kind](records)]));
      toast(t('audit.saved', { n: formatNumber(records.length) }));
    } catch (e) {
      toast(e.message, 'bad');
    }
    setBusy(false);
  };
  return html`<${Popup} id="audit-download" icon="download" label=${t('file.save')} text=${t(busy ? 'loading' : 'file.save')}
    items=${['csv', 'jsonl'].map(kind => ({ id: `audit-${kind}`, name: t(`audit.${kind}`), icon: 'download', disabled: busy, act: () => load(kind) }))} />`;
}

export function AuditLog() {
  const who = route.value.query.get('who') ?? '';
  const target = route.value.query.get('target') ?? '';
  const action = route.value.query.get('action') ?? '';
  const { since, until } = parseTimeFilter(route.value.query);
  const searching = Boolean(who || target);
  /** Returns up to `wanted` matching records that precede the one with the number `before`. */
  const load = async (wanted, before) => {
    const found = [];
    do {
      const page = await api.audit({ limit: searching ? SEARCHED : Math.min(wanted + 1, SEARCHED), action, since, until, before });
      found.push(...page.records.filter(r => matches(who, r.who, r.whoName) && matches(target, ...recordTargets(r))));
      before = page.next;
    } while (before && found.length <= wanted);
    return { records: found.slice(0, wanted), next: found.length > wanted ? found[wanted - 1].number : undefined };
  };
  const list = usePolledPage(before => load(PAGE_ROWS, before), searching ? FILTERED_SECONDS : SECONDS, [who, target, action, since, until]);
  const records = list.answer?.records ?? [];
  /** Shows the date only on the first record of each day. */
  const when = (r, i) => html`<time title=${formatDateTime(r.timeMs)}>${i > 0 && formatDate(records[i - 1].timeMs) === formatDate(r.timeMs) ? '' : html`<div>${formatDate(r.timeMs)}</div>`}${formatTime(r.timeMs)}</time>`;
  const row = (r, i) => ({ key: r.number ?? r.zxid + r.target, cells: [
    when(r, i), named(r.who, r.whoName), r.from || '–', html`<${AuthMethod} record=${r} />`, actionLabel(r.action), html`<${Target} record=${r} />`, outcome(r),
  ] });
  return html`
    <h2>${t('access.audit')}</h2>
    <form class="question" key=${[who, action, target, since, until].join(' ')} onSubmit=${applyFilter}>
      <label class="field"><span>${t('access.who')}</span><input name="who" type="search" defaultValue=${who} /></label>
      <label class="field"><span>${t('access.action')}</span><select name="action">
        <option value="">${t('audit.any')}</option>
        ${ACTIONS.map(one => html`<option value=${one} selected=${one === action}>${actionLabel(one)}</option>`)}</select></label>
      <label class="field"><span>${t('access.target')}</span>
        <input name="target" type="search" defaultValue=${target} placeholder="config:orders/pool.max" /></label>
      ${TIMES.map(name => html`<label class="field"><span>${t(`audit.${name}`)}</span>
        <input name=${name} type="datetime-local" defaultValue=${inField({ since, until }[name])} /></label>`)}
      <button type="submit">${t('audit.filter')}</button>
      <${Download} load=${async () => (await load(Infinity)).records} />
    </form>
    ${list.answer && html`<${AccessTable} title=${t('access.audit')} columns=${COLUMNS} rows=${records.map(row)} empty=${t('audit.none')} />`}
    <${ListState} ...${list} />`;
}
