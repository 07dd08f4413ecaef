// Compares namespaces, such as test, staging and production, and promotes values between them.
import { html, useMemo, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { ListState, Pager, usePage } from '../components/list.js';
import { ValueDiff } from '../components/value-diff.js';
import { usePolledPerRelease } from '../hooks/per-release.js';
import { usePermission } from '../hooks/permission.js';
import { formatNumber, t } from '../i18n.js';
import { compareEntries, sameEntry } from '../logic/comparison.js';
import { ABSENT } from '../logic/draft.js';
import { environmentsOf } from '../logic/environments.js';
import { matches } from '../logic/filter.js';
import { route, setQuery } from '../state.js';
import { confirmChange, stepsTo } from './change.js';
import { copyDescriptions } from './descriptions.js';
import { colorOf, NamespaceLink, namespaces, namespaceUrl, remoteClusters } from './namespaces.js';
import { RemoteClusters } from './remote-clusters.js';
import { ValueCells } from './value-cells.js';

/** @typedef {import('../logic/comparison.js').Row} Row */
/** Rows to copy from one column to another. @typedef {{from: number, to: number, rows: Row[]}} Way */

const PAGE = 100;

/** Loads the values of all namespaces. `allReadable` has a flag for each, which an older remote cluster omits. @param {string[]} names */
async function loadComparison(names) {
  const sides = await Promise.all(names.map(name => api.valuesAt(name).catch(api.orIfAbsent({ entries: [] }))));
  return { rows: compareEntries(...sides.map(side => side.entries)), allReadable: sides.map(side => side.allReadable) };
}

/**
 * Row filters. The empty name selects all differences; `not-1` selects keys missing from the second namespace.
 * @return {Record<string, (row: Row) => boolean>}
 */
const kindsOf = names => ({
  '': row => row.differs,
  changed: row => row.differs && row.entries.every(Boolean),
  ...Object.fromEntries(names.map((_, i) => [`not-${i}`, row => !row.entries[i]])),
  same: row => !row.differs,
});

const named = (kind, names) => (kind.startsWith('not-') ? t('sides.lacks', { ns: names[Number(kind.slice(4))] }) : t(`sides.${kind || 'all'}`));

/** @param {{names: string[], row: Row, ways: Way[], chosen: boolean, open: boolean, onChoose: any, onOpen: () => void, onCopy: (way: Way) => void}} props */
function Line({ names, row, ways, chosen, open, onChoose, onOpen, onCopy }) {
  const { entries } = row;
  const next = i => ways.find(way => way.from === i && way.to === i + 1 && entries[i] && !sameEntry(entries[i], entries[i + 1]));
  /** Adjacent columns that differ. */
  const pairs = names.slice(1).map((_, i) => i).filter(i => !sameEntry(entries[i], entries[i + 1]));
  const copyButton = i => {
    const label = next(i) && t('sides.one', { key: row.key, to: names[i + 1] });
    return label && html`<button type="button" class="plain next" title=${label} aria-label=${label} onClick=${() => onCopy({ from: i, to: i + 1, rows: [row] })}><${Icon} name="right" /></button>`;
  };
  return html`<tr>
      <td>${row.differs && onChoose && html`<input type="checkbox" aria-label=${row.key} checked=${chosen} onChange=${onChoose} />`}</td>
      <th scope="row"><a href=${namespaceUrl(names[entries.findIndex(Boolean)], row.key)}><${KeyName} name=${row.key} /></a></th>
      <${ValueCells} row=${row} labels=${names} action=${copyButton} />
      <td class="row-actions">${row.differs && html`<button type="button" class="plain" aria-expanded=${String(open)} aria-label=${`${t('releases.see')} ${row.key}`} onClick=${onOpen}>${t('releases.see')}</button>`}</td></tr>
    ${open && html`<tr key="open"><td colspan=${names.length + 3}>${pairs.map(i => html`<${ValueDiff} key=${i} name=${row.key} before=${entries[i] ?? ABSENT} after=${entries[i + 1] ?? ABSENT} labels=${[names[i], names[i + 1]]} />`)}</td></tr>`}`;
}

/** @param {{names: string[], rows: Row[], allReadable: boolean[], onCopied: () => void}} props */
function Table({ names, rows, allReadable, onCopied }) {
  const { query } = route.value;
  const kinds = useMemo(() => kindsOf(names), []);
  const kind = Object.keys(kinds).find(one => one === query.get('kind')) ?? '';
  const wanted = query.get('find') ?? '';
  /** The rows as they were when the user selected them. */
  const [chosen, setChosen] = useState(/** @type {Map<string, Row>} */ (new Map()));
  const [open, setOpen] = useState('');
  const mayWrite = names.map(name => name.includes('/') || usePermission('write', `config:${name}`).some); // `names` is constant, so the hook order is stable; remote clusters check permissions on write
  const shown = useMemo(() => rows.filter(row => kinds[kind](row) && matches(wanted, row.key, ...row.entries.map(entry => entry?.value))), [rows, kind, wanted]);
  const page = usePage(shown, [kind, wanted], PAGE);
  const offered = shown.filter(row => row.differs);
  const picked = offered.filter(row => chosen.has(row.key));
  const choose = (some, on) => setChosen(old => {
    const next = new Map(old);
    for (const row of some) { if (on) next.set(row.key, row); else next.delete(row.key); }
    return next;
  });
  const steps = names.slice(1).map((_, i) => [i, i + 1]);
  /** With two namespaces, values can be copied in both directions. */
  const ways = [...steps, ...(names.length === 2 ? [[1, 0]] : [])].filter(([, to]) => mayWrite[to])
    .map(([start, to]) => ({ from: start, to, rows: picked.filter(row => row.entries[start] && !sameEntry(row.entries[start], row.entries[to])) }));
  const plan = way => stepsTo(names[way.to], way.rows.map(row => [row.key, row.entries[way.from] ?? null, (chosen.get(row.key) ?? row).entries[way.to]?.version ?? 0]));
  const confirm = (way, title) => confirmChange(plan(way).then(planned => ({
    ns: names[way.to], title, form: { comment: t('sides.comment', { from: names[way.from] }) }, steps: planned,
    onDone: () => { copyDescriptions(names[way.from], names[way.to], way.rows.filter(row => row.entries[way.from]).map(row => row.key)); setChosen(new Map()); onCopied(); },
  })));
  const copy = way => confirm(way, t('sides.copy.title', { n: formatNumber(way.rows.length), from: names[way.from], to: names[way.to] }));
  /** Covers all keys, whatever the filter. A key that the user may not read looks absent, so both sides must be readable in full. */
  const mirrorButton = ({ from, to }) => {
    const differing = rows.filter(row => !sameEntry(row.entries[from], row.entries[to]));
    const title = t('sides.mirror', { from: names[from], to: names[to] });
    return allReadable[from] && allReadable[to] && differing.length > 0
      && html`<button type="button" class="mirror" onClick=${() => confirm({ from, to, rows: differing }, title)}>${title}…</button>`;
  };
  return html`
    <div class="row" role="group" aria-label=${t('sides.kinds')}>${Object.keys(kinds).map(one => [one, rows.filter(kinds[one]).length]).filter(([one, n]) => n || !one || one === kind).map(([one, n]) => html`<button type="button" class="kind" aria-pressed=${String(one === kind)}
        onClick=${() => setQuery({ kind: one }, true)}>${named(one, names)} <strong>${formatNumber(n)}</strong></button>`)}
      <input type="search" name="find" placeholder=${t('sides.filter')} aria-label=${t('sides.filter')} value=${wanted} onInput=${e => setQuery({ find: e.target.value }, true)} /></div>
    ${ways.length > 0 && html`<div class="row"><span class="quiet" role="status">${t('keys.chosen', { n: formatNumber(picked.length) })}</span>
      ${ways.map(one => html`<button type="button" class="copy-to" disabled=${!one.rows.length} onClick=${() => copy(one)}>
        ${t(one.rows.length ? 'sides.copy' : 'sides.copy.none', { n: formatNumber(one.rows.length), to: names[one.to] })}</button>`)}
      <span class="spacer"></span>${ways.map(mirrorButton)}</div>`}
    <div class="scroll" tabindex="0" role="group" aria-label=${t('tab.compare')}><table id="sides" class="sides-table">
      <thead><tr><th scope="col">${ways.length > 0 && html`<input type="checkbox" aria-label=${t('sides.choose')} checked=${offered.length > 0 && offered.every(row => chosen.has(row.key))}
          disabled=${!offered.length} onChange=${e => choose(offered, e.target.checked)} />`}</th>
        <th scope="col">${t('keys.key')}</th>${names.map(name => html`<th scope="col" key=${name}><${NamespaceLink} ns=${name} /></th>`)}
        <th scope="col"><span class="unseen">${t('releases.see')}</span></th></tr></thead>
      <tbody>${page.rows.map(row => html`<${Line} key=${row.key} names=${names} row=${row} ways=${ways} chosen=${chosen.has(row.key)} open=${open === row.key}
        onChoose=${ways.length > 0 && (e => choose([row], e.target.checked))} onOpen=${() => setOpen(open === row.key ? '' : row.key)} onCopy=${copy} />`)}</tbody></table></div>
    ${!shown.length && html`<p class="empty">${t(rows.some(row => row.differs) ? 'keys.nomatch' : 'sides.equal')}</p>`}
    <${Pager} ...${page} />`;
}

/** By default, compares with the other environments of the same application. @param {{ns: string}} props */
export function CompareNamespaces({ ns }) {
  const here = (namespaces.value ?? []).map(one => one.name);
  const all = [...here, ...remoteClusters.value.flatMap(cluster => cluster.namespaces.map(one => one.name))];
  const others = all.filter(name => name !== ns);
  const family = environmentsOf(ns, all);
  const asked = others.find(name => name === route.value.query.get('with')) ?? '';
  const names = asked ? [ns, asked] : family.length ? family : others.length === 1 ? [ns, ...others] : [];
  const list = usePolledPerRelease(names.length ? () => loadComparison(names) : null, names);
  if (!others.length) return html`<${RemoteClusters} /><p class="empty">${t('sides.alone')}</p>`;
  return html`<div class="row"><label class="choice">${t('sides.with')}
      <select id="with" value=${asked || (family.length ? '' : names[1] ?? '')} onChange=${e => setQuery({ with: e.target.value }, true)}>
        ${(family.length > 0 || !names.length) && html`<option value="">${family.length ? t('sides.family', { names: family.filter(name => name !== ns).join(', ') }) : t('sides.which')}</option>`}
        ${others.map(name => html`<option value=${name}><span class="ns" data-color=${colorOf(name)}>${name}</span></option>`)}</select></label><${RemoteClusters} /></div>
    ${names.map((name, i) => list.answer?.allReadable[i] === false && html`<p class="banner warn" role="status">${t('namespace.partial', { ns: name })}</p>`)}
    ${list.answer ? html`<${Table} key=${names.join('/')} names=${names} ...${list.answer} onCopied=${list.refresh} />` : names.length > 0 && html`<${ListState} ...${list} />`}`;
}
