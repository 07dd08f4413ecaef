// Table of the keys in a namespace, with inline editing and bulk deletion.
import { html, useEffect, useMemo, useState } from '../../vendor/ui.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { Skeleton } from '../components/skeleton.js';
import { currentValue } from '../hooks/live-values.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { formatOf } from '../logic/formats.js';
import { escapeInvisible } from '../logic/invisible.js';
import { filterKeys, sortNaturally, toKey } from '../logic/keys.js';
import { stepOf } from '../logic/plan.js';
import { PREVIEW_BYTES_MAX } from '../logic/preview.js';
import { link, route } from '../state.js';
import { flagsOf } from './namespaces.js';
import { EditableValue } from './row-edits.js';
import { useValuePreviews } from './value-previews.js';

const ChangesDialog = lazy(() => import('./changes-dialog.js').then(m => m.ChangesDialog), NoPlaceholder);

const PAGE = 200;

const Head = ({ all, selected, onAll }) => html`<thead><tr>
  ${onAll && html`<th scope="col"><input type="checkbox" aria-label=${t('keys.all')} checked=${selected > 0 && selected === all}
    onChange=${e => onAll(e.target.checked)} /></th>`}
  <th scope="col">${t('keys.key')}</th><th scope="col"><span class="unseen">${t('keys.state')}</span></th><th scope="col">${t('keys.value')}</th>
  <th scope="col" class="num">${t('keys.version')}</th><th scope="col">${t('keys.changed')}</th><th scope="col">${t('keys.by')}</th></tr></thead>`;

function Badges({ flags }) {
  const { draft, gray } = flags;
  return html`${draft && html`<span class="badge flat"><${Icon} name=${draft.approvedBy ? 'check' : 'draft'} />${t('flag.draft')}</span> `}
    ${gray.length > 0 && html`<span class="badge warn"><${Icon} name="gray" />${t('flag.gray')}</span>`}`;
}

function ValueColumn({ ns, one, previews, edits, mayWrite }) {
  const size = { n: formatNumber(one.bytes) };
  const current = previews.valueOf(one);
  const omitted = previews.audited ? t('brief.audited') : one.bytes > PREVIEW_BYTES_MAX && t('brief.large', size);
  return html`<td class="brief" title=${t('key.size', size)}><div>${omitted ? html`<span class="quiet cut">${omitted}</span>`
    : current && html`<${EditableValue} ns=${ns} current=${current} edits=${edits} mayWrite=${mayWrite} />`}</div></td>`;
}

/** Reuses its content while nothing in it changes, because the table re-renders after every poll and URL change. */
function Row({ ns, one, nsState, previews, edits, mayWrite, selected, onSelect }) {
  const flags = flagsOf(nsState, one.key);
  const format = formatOf(one.key, nsState.formats);
  const inputs = [one, format, Boolean(flags.draft), flags.draft?.approvedBy, flags.gray.length, previews.audited, previews.valueOf(one), edits.steps.get(one.key), mayWrite, selected];
  return useMemo(() => html`<tr class=${edits.steps.has(one.key) ? 'edited' : ''}>
    ${mayWrite && html`<td><input type="checkbox" aria-label=${one.key} checked=${selected} onChange=${e => onSelect(one.key, e.target.checked)} /></td>`}
    <th scope="row" class="long" title=${escapeInvisible(one.key)}><a class="mono" href=${link('config', ns, one.key)}><${Icon} name=${format} /> ${escapeInvisible(one.key)}</a></th>
    <td><${Badges} flags=${flags} /></td><${ValueColumn} ns=${ns} one=${one} previews=${previews} edits=${edits} mayWrite=${mayWrite} />
    <td class="num">${formatNumber(one.version)}</td>
    <td>${one.timeMs ? html`<${Age} ms=${one.timeMs} />` : '–'}</td><td class="cut" title=${one.comment}>${one.author ?? ''}</td></tr>`, inputs);
}

/** Deletes the selected keys in one release, after showing their values. */
function SelectionBar({ ns, keys, onClear }) {
  const [steps, setSteps] = useState(/** @type {import('../logic/plan.js').Step[]|null} */ (null));
  const { submit, busy, error } = useSubmit(() => Promise.all(keys.map(async key => stepOf(key, await currentValue(ns, key), null))),
    loaded => setSteps(loaded.filter(step => step.before.version)));
  return html`<div class="banner plain" id="chosen">${t('keys.chosen', { n: formatNumber(keys.length) })}
      <button type="button" class="danger" disabled=${busy} onClick=${submit}>${t('key.delete')}</button>
      <button type="button" class="plain" onClick=${onClear}>${t('keys.none.chosen')}</button>
      ${error && html`<span role="alert">${error.message}</span>`}</div>
    ${steps && html`<${ChangesDialog} to=${ns} title=${t('keys.remove', { n: formatNumber(steps.length), ns })} why="" steps=${steps}
      onClose=${() => setSteps(null)} onDone=${onClear} />`}`;
}

/** @param keys the result of `useKeys` @param edits the result of `useRowEdits` */
export function KeyTable({ ns, keys: { names, details }, nsState, edits, mayWrite, onNewKey }) {
  const filter = route.value.query.get('filter') ?? '';
  const [page, setPage] = useState(0);
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const sorted = useMemo(() => sortNaturally(names ?? []), [names]);
  const matching = useMemo(() => filterKeys(sorted, filter), [sorted, filter]);
  const from = Math.min(page, Math.max(0, Math.ceil(matching.length / PAGE) - 1)) * PAGE;
  const { byKey } = details.value;
  const rows = matching.slice(from, from + PAGE).map(name => byKey.get(toKey(name))).filter(Boolean);
  const previews = useValuePreviews(ns, rows, byKey);
  useEffect(() => setPage(0), [filter]);
  useEffect(() => setSelected(new Set()), [filter, from]);
  if (!names) return html`<${Skeleton} />`;
  if (!names.length) {
    return html`<div class="empty"><p>${t('keys.first')}</p>
      ${mayWrite && html`<button type="button" class="primary" onClick=${onNewKey}><${Icon} name="plus" />${t('key.new')}</button>`}</div>`;
  }
  if (!rows.length) return html`<p class="empty">${t('keys.nomatch')}</p>`;
  const visible = rows.map(one => one.key);
  const picked = visible.filter(key => selected.has(key));
  const select = (key, on) => setSelected(old => new Set(on ? [...old, key] : [...old].filter(other => other !== key)));
  return html`
    <div class="scroll" tabindex="0" role="group" aria-label=${t('keys.label')}><table id="keys">
      <${Head} all=${rows.length} selected=${picked.length} onAll=${mayWrite && (on => setSelected(new Set(on ? visible : [])))} />
      <tbody>${rows.map(one => html`<${Row} key=${one.key} ns=${ns} one=${one} nsState=${nsState} previews=${previews} edits=${edits} mayWrite=${mayWrite}
        selected=${selected.has(one.key)} onSelect=${select} />`)}</tbody>
    </table></div>
    ${previews.error && html`<div class="banner bad" role="alert">${previews.error.message}</div>`}
    ${matching.length > PAGE && html`<div class="row" id="pages">
      <button type="button" disabled=${!from} onClick=${() => setPage(from / PAGE - 1)}>${t('page.previous')}</button>
      <button type="button" disabled=${from + PAGE >= matching.length} onClick=${() => setPage(from / PAGE + 1)}>${t('page.next')}</button>
      <span class="quiet">${t('sides.part', { from: formatNumber(from + 1), to: formatNumber(from + rows.length), all: formatNumber(matching.length) })}</span></div>`}
    ${picked.length > 0 && html`<${SelectionBar} ns=${ns} keys=${picked} onClear=${() => setSelected(new Set())} />`}`;
}
