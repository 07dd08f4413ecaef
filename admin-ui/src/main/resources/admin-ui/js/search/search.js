// The search palette, opened with Ctrl-K, a slash or the header button.
import { html, signal, useEffect, useRef, useState } from '../../vendor/ui.js';
import { Icon } from '../components/icon.js';
import { ListState, useCursor } from '../components/list.js';
import { useReveal } from '../components/value.js';
import { useNamespaces } from '../config/namespaces.js';
import { formatNumber, t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';
import { searchAll } from './sources.js';

const open = signal(false);
const DEBOUNCE_MS = 120;

export const SearchButton = () => html`<button type="button" id="find" aria-label=${`${t('search.open')} Ctrl K`} title=${t('search.title')} onClick=${() => { open.value = true; }}>
  <${Icon} name="search" /><span>${t('search.open')} </span><kbd>Ctrl K</kbd></button>`;

const isTyping = event => event.composedPath().some(element => element instanceof HTMLElement
  && (element.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(element.tagName)));

function onKeyDown(event) {
  const asks = (event.key === 'k' && (event.ctrlKey || event.metaKey)) || (event.key === '/' && !isTyping(event) && !event.ctrlKey && !event.altKey);
  if (!asks || document.querySelector('dialog[open]')) return;
  event.preventDefault();
  open.value = true;
}

export function Search() {
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return open.value && html`<${Palette} onClose=${() => { open.value = false; }} />`;
}

/** @type {import('./sources.js').Results} */
const NOTHING = { groups: [], more: false, done: false };

/** Returns a page of search results incrementally. `stale` marks those of an earlier search, which stay until new ones arrive. */
function useHits(words) {
  const { cursor: page = 0, paging } = useCursor([words]);
  const [attempt, setAttempt] = useState(0);
  const search = `${attempt} ${page} ${words}`;
  const [state, setState] = useState({ search, ...NOTHING });
  useEffect(() => {
    const stop = new AbortController();
    const timer = setTimeout(() => searchAll(words, page, stop.signal, results => setState({ search, ...results })), words ? DEBOUNCE_MS : 0);
    return () => { clearTimeout(timer); stop.abort(); };
  }, [search]);
  const stale = state.search !== search;
  const { more, done, error } = stale ? NOTHING : state;
  const groups = stale && !words ? [] : state.groups;
  return { groups, stale, done, error, refresh: () => setAttempt(attempt + 1), ...paging(more ? page + 1 : undefined) };
}

function Palette({ onClose }) {
  const dialog = useRef(/** @type {any} */ (null));
  const [text, setText] = useState('');
  const [at, setAt] = useState(0);
  const [revealed, reveal] = useReveal(t('search.found'));
  const namespaces = useNamespaces();
  /** Set by an Enter that preceded the results of its query. */
  const [entered, setEntered] = useState(false);
  const words = text.trim();
  const { groups, stale, done, ...list } = useHits(words);
  const hits = groups.flatMap(group => group.hits);
  const chosen = stale ? -1 : Math.min(at, hits.length - 1);
  useEffect(() => { dialog.current.showModal(); dialog.current.querySelector('input').focus(); }, []);
  useEffect(() => { dialog.current.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' }); }, [chosen]);
  useEffect(() => { if (stale) { setAt(0); dialog.current.querySelector('input').focus(); } }, [stale]); // also after turning the page
  const go = hit => {
    dialog.current.close();
    if (hit.act) hit.act();
    else location.hash = hit.href;
  };
  useEffect(() => {
    if (!entered || !done) return;
    setEntered(false);
    if (!list.error && hits[0] && !hits[0].guess) go(hits[0]);
  }, [entered, done]);
  const onKey = event => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && hits[chosen]) {
      event.preventDefault();
      setAt((chosen + step + hits.length) % hits.length);
    } else if (event.key === 'Enter' && !event.isComposing) {
      event.preventDefault();
      if (hits[chosen] && event.target.value === text) go(hits[chosen]);
      else setEntered(true);
    }
  };
  let i = 0;
  return html`<dialog class="search" ref=${dialog} aria-label=${t('search.title')} onClose=${onClose} onClick=${e => e.target === dialog.current && dialog.current.close()}>
    <input type="text" role="combobox" aria-expanded="true" aria-controls="found" aria-autocomplete="list" aria-label=${t('search.title')}
      aria-activedescendant=${hits[chosen] ? `hit-${chosen}` : undefined} placeholder=${t('search.what')} value=${text} autocomplete="off" spellcheck=${false}
      onInput=${e => { setText(e.target.value); setEntered(false); }} onKeyDown=${onKey} />
    <div class="found" id="found" role="listbox" aria-label=${t('search.found')} tabindex="-1">
      ${groups.map(group => html`<div role="group" aria-label=${t(`search.${group.name}`)} key=${group.name}><h3 aria-hidden="true">${t(`search.${group.name}`)}</h3>
        ${group.hits.map(hit => {
          const n = i++;
          return html`<div role="option" id=${`hit-${n}`} key=${hit.href ?? hit.text} aria-selected=${String(n === chosen)} onClick=${() => go(hit)} onPointerMove=${() => setAt(n)}>
            <${Icon} name=${hit.icon} /><span class="cut">${escapeInvisible(hit.text)}</span><span class="quiet cut">${escapeInvisible((revealed && hit.unmasked) || hit.more || '')}</span></div>`;
        })}</div>`)}
    </div>
    <${ListState} ...${list} answer=${!list.error && (done || !words || hits.length > 0)}
      empty=${words ? done && hits.every(hit => hit.guess) && t('search.none', { n: formatNumber(namespaces?.length ?? 0) }) : t('search.hint')} />
    ${hits.some(hit => hit.unmasked) && html`<p class="actions">${reveal}</p>`}
  </dialog>`;
}
