// Key tree with mouse and keyboard navigation (WAI-ARIA tree pattern). Only visible rows are rendered, so the focus stays on the tree,
// which uses aria-activedescendant.
import { html, useEffect, useMemo, useRef, useState } from '../../vendor/ui.js';
import { Icon } from '../components/icon.js';
import { t } from '../i18n.js';
import { formatOf } from '../logic/formats.js';
import { escapeInvisible } from '../logic/invisible.js';
import { parentFolders, splitMatch, treeRows } from '../logic/keys.js';
import { route, setQuery } from '../state.js';

/** Must match --row in tokens.css. */
const ROW_PX = 30;
/** Maximum number of open folders stored in the URL, in addition to the selected key's ancestors. */
const URL_FOLDERS_MAX = 20;
/** Extra rows rendered above and below the viewport, to avoid gaps while scrolling. */
const OVERSCAN = 8;

/**
 * Tracks open folders. Folders are closed by default, and open by default while a filter is active.
 * @param {string} filter
 * @param {string|undefined} selected
 * @return {[isOpen: (path: string) => boolean, flip: (path: string) => void, folded: Set<string>]}
 */
function useFolders(filter, selected) {
  const [open, setOpen] = useState(() => new Set(route.value.query.get('open')?.split(',').filter(Boolean)));
  const [closed, setClosed] = useState(/** @type {Set<string>} */ (new Set()));
  useEffect(() => setClosed(new Set()), [filter]);
  const above = selected ? parentFolders(selected) : [];
  // A new set rebuilds all rows.
  useEffect(() => setOpen(old => (above.every(path => old.has(path)) ? old : new Set([...old, ...above]))), [selected]);
  // Selecting a key opens all of its dotted prefixes, most of which are not groups.
  const inUrl = [...open].filter(path => !above.includes(path) && !path.endsWith('.')).slice(0, URL_FOLDERS_MAX).join(',');
  useEffect(() => setQuery({ open: inUrl }, true), [inUrl]);
  const flip = path => (filter ? setClosed : setOpen)(old => {
    const next = new Set(old);
    if (!next.delete(path)) next.add(path);
    return next;
  });
  return [path => (filter ? !closed.has(path) : open.has(path)), flip, filter ? closed : open];
}

/** Returns the range of visible rows. @return {[seen: {from: number, to: number}, look: () => void]} */
function useWindow(box) {
  const [seen, setSeen] = useState({ from: 0, to: 50 });
  const look = () => {
    if (!box.current) return; // unmounted
    const from = Math.max(0, Math.floor(box.current.scrollTop / ROW_PX) - OVERSCAN);
    const to = Math.ceil((box.current.scrollTop + box.current.clientHeight) / ROW_PX) + OVERSCAN;
    setSeen(old => (old.from === from && old.to === to ? old : { from, to }));
  };
  useEffect(() => {
    const observer = new ResizeObserver(look);
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  return [seen, look];
}

/** @param flags by key: whether it has a draft or an active gray release */
function Row({ row, index, at, selected, filter, flags, formats, onActivate, onFold }) {
  const [before, match, behind] = splitMatch(row, filter).map(escapeInvisible);
  const flag = row.isKey ? flags.get(row.path) : undefined;
  return html`<li role="treeitem" id=${`row-${index}`} class=${at ? 'at' : ''} style=${{ top: `${index * ROW_PX}px` }}
      aria-level=${row.depth} aria-posinset=${row.place} aria-setsize=${row.of}
      aria-expanded=${row.folder ? String(row.open) : undefined} aria-selected=${String(selected)}
      title=${escapeInvisible(row.path)} onClick=${onActivate}>
    <span class="twist" style=${{ marginLeft: `${(row.depth - 1) * 10}px` }} onClick=${e => { e.stopPropagation(); onFold(); }}>
      ${row.folder && html`<${Icon} name=${row.open ? 'down' : 'right'} />`}</span>
    <${Icon} name=${row.isKey ? formatOf(row.path, formats) : row.open ? 'folder-open' : 'folder'} />
    <span class="name">${before}${match && html`<mark>${match}</mark>`}${behind}</span>
    ${flag?.draft && html`<span class="flag"><${Icon} name="draft" label=${t('flag.draft')} /></span>`}
    ${flag?.gray && html`<span class="flag"><${Icon} name="gray" label=${t('flag.gray')} /></span>`}
  </li>`;
}

/** @param {import('./namespaces.js').NamespaceState} nsState */
function flagged({ drafts, gray }) {
  const flags = new Map();
  const flag = (key, name) => flags.set(key, { ...flags.get(key), [name]: true });
  for (const draft of drafts) flag(draft.key, 'draft');
  for (const { key } of gray.filter(release => !release.rollout).flatMap(release => release.keys)) flag(key, 'gray');
  return flags;
}

export function KeyTree({ names, filter, selected, nsState, onSelect }) {
  const [isOpen, flip, folded] = useFolders(filter, selected);
  const all = useMemo(() => treeRows(names, isOpen), [names, filter, folded]);
  const [cursor, setCursor] = useState(/** @type {string|null} */ (null));
  const box = useRef(/** @type {any} */ (null));
  const [seen, look] = useWindow(box);
  const at = Math.max(0, all.findIndex(row => row.path === (cursor ?? selected)));

  const show = index => {
    const top = index * ROW_PX;
    const { scrollTop, clientHeight } = box.current;
    if (top < scrollTop) box.current.scrollTop = top;
    else if (top + ROW_PX > scrollTop + clientHeight) box.current.scrollTop = top + ROW_PX - clientHeight;
  };
  useEffect(() => setCursor(null), [selected]);
  const shown = all[at]?.path === selected;
  useEffect(() => {
    if (selected && shown) show(at);
    else if (filter) box.current.scrollTop = 0;
  }, [selected, shown, filter]);

  const activate = row => {
    setCursor(row.path);
    if (row.isKey) onSelect(row.path);
    else flip(row.path);
  };
  const go = index => {
    if (!all[index]) return;
    setCursor(all[index].path);
    show(index);
  };
  const onKeyDown = event => {
    const row = all[at];
    const page = Math.max(1, Math.floor(box.current.clientHeight / ROW_PX) - 1);
    const moves = {
      ArrowDown: () => go(at + 1),
      ArrowUp: () => go(at - 1),
      PageDown: () => go(Math.min(all.length - 1, at + page)),
      PageUp: () => go(Math.max(0, at - page)),
      Home: () => go(0),
      End: () => go(all.length - 1),
      ArrowRight: () => row.folder && (row.open ? go(at + 1) : flip(row.path)),
      ArrowLeft: () => (row.open ? flip(row.path) : row.parent && go(all.indexOf(row.parent))),
      Enter: () => activate(row),
      ' ': () => activate(row),
    };
    if (!row || !moves[event.key] || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    moves[event.key]();
  };

  const to = Math.min(seen.to, all.length);
  const flags = useMemo(() => flagged(nsState), [nsState.drafts, nsState.gray]);
  return html`<div class="tree" ref=${box} onScroll=${look}>
    ${all.length === 0 ? html`<p class="empty">${t(filter ? 'keys.nomatch' : 'keys.none')}</p>`
      : html`<ul role="tree" tabindex="0" aria-label=${t('keys.label')} style=${{ height: `${all.length * ROW_PX}px` }}
        aria-activedescendant=${at >= seen.from && at < to ? `row-${at}` : undefined} onKeyDown=${onKeyDown}>
      ${all.slice(seen.from, to).map((row, i) => html`<${Row} key=${row.path} row=${row} index=${seen.from + i} filter=${filter} flags=${flags} formats=${nsState.formats}
        at=${seen.from + i === at} selected=${row.path === selected}
        onActivate=${() => activate(row)} onFold=${() => flip(row.path)} />`)}
    </ul>`}
  </div>`;
}
