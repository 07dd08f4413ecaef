// Table of the keys in a namespace, with inline editing and bulk deletion.
import { html, useEffect, useMemo, useState } from '../../vendor/ui.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { ListState, Pager, usePage } from '../components/list.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { formatOf } from '../logic/formats.js';
import { escapeInvisible } from '../logic/invisible.js';
import { filterKeys, sortNaturally, toKey } from '../logic/keys.js';
import { isScheduled } from '../logic/rollout.js';
import { link, route } from '../state.js';
import { confirmChange, stepsTo } from './change.js';
import { useDescriptions } from './descriptions.js';
import { flagsOf } from './namespaces.js';
import { rowEdits, stage } from './row-edits.js';
import { EditableValue, OmittedValue } from './row-value.js';
import { PREVIEW_BYTES_MAX, useValuePreviews } from './value-previews.js';

const Head = ({ all, selected, onAll }) => html`<thead><tr>
  ${onAll && html`<th scope="col"><input type="checkbox" aria-label=${t('keys.all')} checked=${selected > 0 && selected === all}
    onChange=${e => onAll(e.target.checked)} /></th>`}
  <th scope="col">${t('keys.key')}</th><th scope="col"><span class="unseen">${t('keys.state')}</span></th><th scope="col">${t('keys.value')}</th>
  <th scope="col" class="num">${t('keys.version')}</th><th scope="col">${t('keys.changed')}</th><th scope="col">${t('keys.by')}</th></tr></thead>`;

/** Returns the tone, icon and text of each badge. */
const badgesOf = ({ draft, gray, rollouts, rejected, crashed }) => [
  crashed > 0 && ['bad', 'error', t('crash.badge', { n: formatNumber(crashed) })],
  rejected > 0 && ['bad', 'refused', t('delivery.n.refused', { n: formatNumber(rejected) })],
  draft && ['', draft.approvedBy ? 'check' : 'draft', t('flag.draft')],
  gray.length > 0 && ['warn', 'gray', t('flag.gray')],
  rollouts.some(rollout => rollout.active && !isScheduled(rollout)) && ['warn', 'gray', t('flag.rollout')],
  rollouts.some(isScheduled) && ['', 'wait', t('rollout.state.scheduled')],
].filter(Boolean);

function ValueColumn({ ns, one, previews, step, mayWrite }) {
  const size = { n: formatNumber(one.bytes) };
  const current = previews.valueOf(one);
  const omitted = previews.audited ? t('brief.audited') : one.bytes > PREVIEW_BYTES_MAX && t('brief.large', size);
  return html`<td class="brief" title=${t('key.size', size)}><div>${omitted && !step ? html`<${OmittedValue} ns=${ns} name=${one.key} reason=${omitted} mayWrite=${mayWrite} />`
    : (step || current) && html`<${EditableValue} name=${one.key} current=${current} step=${step} mayWrite=${mayWrite} />`}</div></td>`;
}

/** Reuses its content while nothing in it changes, because the table re-renders after every poll and URL change. */
function Row({ ns, one, description, nsState, previews, step, mayWrite, selected, onSelect }) {
  const badges = badgesOf(flagsOf(nsState, one.key));
  const format = formatOf(one.key, nsState.formats);
  const inputs = [one, description, format, String(badges), previews.audited, previews.valueOf(one), step, mayWrite, selected];
  return useMemo(() => html`<tr class=${step ? 'edited' : ''}>
    ${mayWrite && html`<td><input type="checkbox" aria-label=${one.key} checked=${selected} onChange=${e => onSelect(one, e.target.checked)} /></td>`}
    <th scope="row" class="long" title=${escapeInvisible(one.key)}><a href=${link('config', ns, one.key)}><${Icon} name=${format} /><span><${KeyName} name=${one.key} /></span></a>
      ${description && html`<div class="description quiet" title=${escapeInvisible(description)}>${escapeInvisible(description)}</div>`}</th>
    <td>${badges.map(([tone, icon, text]) => html`<span class="badge ${tone}"><${Icon} name=${icon} />${text}</span> `)}</td><${ValueColumn} ns=${ns} one=${one} previews=${previews} step=${step} mayWrite=${mayWrite} />
    <td class="num">${formatNumber(one.version)}</td>
    <td>${one.timeMs ? html`<${Age} ms=${one.timeMs} />` : '–'}</td><td class="cut" title=${one.comment}>${one.author ?? ''}</td></tr>`, inputs);
}

/** Deletes the selected keys in one release, either now or together with the other edits. */
function SelectionBar({ ns, keys, versions, onClear }) {
  const load = () => stepsTo(ns, keys.map(key => [key, null, versions.get(key)]));
  const mark = useSubmit(load, steps => { stage(steps); onClear(); });
  const remove = () => confirmChange(load()
    .then(steps => ({ ns, title: t('keys.remove', { n: formatNumber(keys.length), ns }), steps, onDone: onClear })));
  return html`<div class="banner plain" id="chosen">${t('keys.chosen', { n: formatNumber(keys.length) })}
    ${!rowEdits.value.size && html`<button type="button" class="danger" onClick=${remove}>${t('key.delete')}</button>`}
    <button type="button" id="mark-deleted" onClick=${mark.submit}>${t('edits.delete')}</button>${mark.error && html`<span role="alert">${mark.error.message}</span>`}
    <button type="button" class="plain" onClick=${onClear}>${t('keys.none.chosen')}</button></div>`;
}

/** @param keys the result of `useKeys` */
export function KeyTable({ ns, keys: { names, details, error }, nsState, mayWrite, onNewKey }) {
  const filter = route.value.query.get('filter') ?? '';
  /** The version at which each key was selected. */
  const [selected, setSelected] = useState(/** @type {Map<string, number>} */ (new Map()));
  const { answer: descriptions } = useDescriptions(ns);
  const sorted = useMemo(() => sortNaturally(names ?? []), [names]);
  const matching = useMemo(() => filterKeys(sorted, filter), [sorted, filter]);
  const page = usePage(matching, [filter]);
  const { byKey } = details.value;
  const rows = page.rows.map(name => byKey.get(toKey(name))).filter(Boolean);
  const previews = useValuePreviews(ns, rows);
  useEffect(() => setSelected(new Map()), [filter, page.from]);
  if (!names) return html`<${ListState} error=${error} />`;
  if (!names.length) {
    return html`<div class="empty"><p>${t('keys.first')}</p>
      ${mayWrite && html`<button type="button" class="primary" onClick=${onNewKey}><${Icon} name="plus" />${t('key.new')}</button>`}</div>`;
  }
  if (!rows.length) return html`<p class="empty">${t('keys.nomatch')}</p>`;
  const visible = rows.map(one => one.key);
  const picked = visible.filter(key => selected.has(key));
  const select = ({ key, version }, on) => setSelected(old => new Map(on ? [...old, [key, version]] : [...old].filter(([other]) => other !== key)));
  return html`
    <div class="scroll" tabindex="0" role="group" aria-label=${t('keys.label')}><table id="keys">
      <${Head} all=${rows.length} selected=${picked.length} onAll=${mayWrite && (on => setSelected(new Map(on ? rows.map(one => [one.key, one.version]) : [])))} />
      <tbody>${rows.map(one => html`<${Row} key=${one.key} ns=${ns} one=${one} description=${descriptions?.get(one.key)} nsState=${nsState} previews=${previews} step=${rowEdits.value.get(one.key)} mayWrite=${mayWrite}
        selected=${selected.has(one.key)} onSelect=${select} />`)}</tbody>
    </table></div>
    <${Pager} ...${page} />
    ${previews.error && html`<div class="banner bad" role="alert">${previews.error.message}</div>`}
    ${picked.length > 0 && html`<${SelectionBar} ns=${ns} keys=${picked} versions=${selected} onClear=${() => setSelected(new Map())} />`}`;
}
