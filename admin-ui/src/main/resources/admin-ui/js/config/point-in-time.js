// Compares a namespace at a point in time with its current state, and restores past values.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { KeyName } from '../components/key-name.js';
import { ListState, Pager, usePage } from '../components/list.js';
import { ValueDiff } from '../components/value-diff.js';
import { usePolledPerRelease } from '../hooks/per-release.js';
import { formatNumber, formatZonedTime, t } from '../i18n.js';
import { describeAudience } from '../logic/audience.js';
import { compareEntries } from '../logic/comparison.js';
import { ABSENT } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { parsePointInTime } from '../logic/point-in-time.js';
import { link } from '../state.js';
import { confirmChange, stepsTo } from './change.js';
import { ActiveGrayWarning } from './recipients.js';
import { inTurn } from './submit-change.js';
import { ValueCells } from './value-cells.js';

/** @typedef {import('../logic/comparison.js').Row} Row */

/** @param {string} at */
function isFuture(at) {
  const when = parsePointInTime(at);
  return Boolean(when && 'ms' in when && when.ms > Date.now());
}

/** Compares past and current values. `gone` has the deletion records of keys that no longer exist. */
async function loadPointInTime(ns, at) {
  const [{ entries, unknown, gray }, now] = await Promise.all([api.valuesAt(ns, at), api.values(ns).catch(api.orIfAbsent([]))]);
  const lost = new Set(unknown);
  const rows = compareEntries(entries, now.filter(one => !lost.has(one.key)));
  const deleted = rows.every(row => row.entries[1]) ? [] : await api.allDeletedKeys(ns);
  return { rows, unknown, grayThen: gray, gone: new Map(deleted.map(one => [one.key, one])) };
}

const Unavailable = ({ text, detail }) => html`<div class="banner warn" id="no-past" role="alert">${text}
  ${detail && html`<span class="small">${detail}</span>`}</div>`;

/** The gray releases that were active at that time. Their targets had other values than the table shows. */
const GrayThen = ({ active, complete }) => html`${active.length > 0 && html`<div class="banner plain" id="gray-then"><ul class="changes">${active.map(release => html`<li key=${release.number}>
    ${t('past.gray', { n: release.number, audience: describeAudience(release.audience), keys: release.keys.join(', ') + (release.changed > release.keys.length ? ', …' : '') })}</li>`)}</ul></div>`}
  ${!complete && html`<p class="quiet">${t('past.gray.unknown')}</p>`}`;

/** The latest change to a key. */
const Since = ({ ns, row, change }) => html`<td class="since">${change && html`<a href=${`${link('config', ns, row.key)}?tab=history`}>${change.author || '–'}</a>
  <span class="quiet"> ${row.entries[1] ? '' : t('kind.DELETE')} <${Age} ms=${change.timeMs} />${change.comment && ` · “${change.comment}”`}</span>`}</td>`;

function Line({ ns, row, change, chosen, open, onChoose, onOpen }) {
  const { differs, entries } = row;
  return html`<tr>
      <td>${differs && onChoose && html`<input type="checkbox" aria-label=${row.key} checked=${chosen} onChange=${onChoose} />`}</td>
      <th scope="row"><a href=${link('config', ns, row.key)}><${KeyName} name=${row.key} /></a></th>
      <${ValueCells} row=${row} labels=${[t('past.then'), t('past.now')]} />
      <${Since} ns=${ns} row=${row} change=${differs && change} />
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(open)} aria-label=${`${t('releases.see')} ${row.key}`} onClick=${onOpen}>${t('releases.see')}</button></td></tr>
    ${open && html`<tr key="open"><td colspan="6"><${ValueDiff} name=${row.key} before=${entries[0] ?? ABSENT} after=${entries[1] ?? ABSENT} labels=${[t('past.then'), t('past.now')]} /></td></tr>`}`;
}

/** @param {{ns: string, at: string, gray: any[], mayWrite: boolean}} props `at`: the URL parameter; `gray`: the active gray releases */
export function PointInTimeView({ ns, at, gray, mayWrite }) {
  const list = usePolledPerRelease(isFuture(at) ? null : () => loadPointInTime(ns, at), [ns], [at]);
  const { answer, error, refresh } = list;
  const { rows = [], unknown = [], grayThen, gone } = answer ?? {};
  const [chosen, setChosen] = useState(/** @type {Set<string>} */ (new Set()));
  const [open, setOpen] = useState('');
  const [whole, setWhole] = useState(false);
  const different = rows.filter(row => row.differs);
  const then = rows.filter(row => row.entries[0]);
  const page = usePage(whole ? then : different, [whole]);
  if (isFuture(at) || (error?.status === 400 && parsePointInTime(at))) return html`<${Unavailable} text=${t('past.future')} />`;
  if (error?.status === 410) return html`<${Unavailable} text=${t('past.gone')} detail=${error.message} />`;
  if (!answer) return html`<${ListState} ...${list} />`;
  const when = parsePointInTime(at);
  const time = when && 'release' in when ? t('past.release', { n: when.release }) : formatZonedTime(when?.ms);
  const picked = different.filter(row => chosen.has(row.key));
  const back = picked.length ? picked : different;
  const flip = key => setChosen(old => {
    const next = new Set(old);
    if (!next.delete(key)) next.add(key);
    return next;
  });
  const restore = () => confirmChange(stepsTo(ns, back.map(({ key, entries }) => [key, entries[0] ?? null, entries[1]?.version ?? 0])).then(planned => ({
    ns, title: t('past.restore.title', { ns, time }), form: { comment: t('past.comment', { time }) }, endsRollouts: back.length === different.length,
    steps: planned, onDone: () => { setChosen(new Set()); refresh(); },
    restore: async (signed, steps) => inTurn(await api.partsOf(ns, steps, signed), part => api.restore(ns, { ...signed, at, versions: api.versionsOf(part) })),
  })));
  return html`<div class="row" id="past"><strong role="status">${t(!then.length ? 'past.nothing' : different.length ? 'past.title' : 'past.equal', { time, n: formatNumber(different.length) })}</strong>
      <span class="spacer"></span>
      ${then.length > 0 && html`<label class="choice"><input type="checkbox" name="whole" checked=${whole} onChange=${e => setWhole(e.target.checked)} />${t('past.whole')}</label>`}
      ${mayWrite && (picked.length > 0 || (then.length > 0 && different.length > 0)) && html`<button type="button" id="go-back" class="primary" onClick=${restore}>
        ${t(picked.length ? 'past.restore' : 'past.restore.all', { n: formatNumber(back.length) })}</button>`}</div>
    <${GrayThen} ...${grayThen} />
    ${gray.map(release => html`<${ActiveGrayWarning} key=${release.number} release=${release} />`)}
    ${unknown.length > 0 && html`<div class="banner warn" role="alert">${t('past.unknown', { keys: unknown.map(escapeInvisible).join(', ') })}</div>`}
    ${page.rows.length > 0 && html`<div class="scroll" tabindex="0" role="group" aria-label=${t('past.label')}><table id="then" class="sides-table">
      <thead><tr><th scope="col"><span class="unseen">${t('drafts.choose')}</span></th><th scope="col">${t('keys.key')}</th><th scope="col">${t('past.then')}</th>
        <th scope="col">${t('past.now')}</th><th scope="col">${t('past.since')}</th><th scope="col"><span class="unseen">${t('releases.see')}</span></th></tr></thead>
      <tbody>${page.rows.map(row => html`<${Line} key=${row.key} ns=${ns} row=${row} change=${row.entries[1] ?? gone?.get(row.key)} chosen=${chosen.has(row.key)}
        open=${open === row.key} onChoose=${mayWrite && (() => flip(row.key))} onOpen=${() => setOpen(open === row.key ? '' : row.key)} />`)}</tbody></table></div>`}
    <${Pager} ...${page} />`;
}
