// Paging, loading and error states, which are the same for every list.
import { html, signal, useMemo } from '../../vendor/ui.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { link } from '../state.js';
import { Skeleton } from './skeleton.js';

/** Each handler is absent if there is no such page. @typedef {{onPrevious?: () => void, onNext?: () => void, range?: string}} Paging */

/** The number of rows on a page, unless a list needs another. */
export const PAGE_ROWS = 200;

/**
 * Remembers where each visited page starts. `cursor` is undefined on the first page.
 * @template [C=any]
 * @param {unknown[]} deps a change returns to the first page
 */
export function useCursor(deps) {
  const depsKey = JSON.stringify(deps);
  const { visited } = useMemo(() => ({ depsKey, visited: signal(/** @type {C[]} */ ([])) }), [depsKey]);
  const cursors = visited.value;
  /** @param {C|undefined} next the start of the next page, if there is one @return {Paging} */
  const paging = next => ({
    onPrevious: cursors.length ? () => (visited.value = cursors.slice(0, -1)) : undefined,
    onNext: next === undefined ? undefined : () => (visited.value = [...cursors, next]),
  });
  return { cursor: cursors.at(-1), paging };
}

/**
 * Like `usePolled`, for one page of a list that the server pages.
 * @template {{next?: unknown}} [T=any]
 * @param {(cursor: any) => Promise<T>} load receives the `next` of the previous page
 * @param {number} seconds @param {unknown[]} deps
 */
export function usePolledPage(load, seconds, deps = []) {
  const { cursor, paging } = useCursor(deps);
  const polled = usePolled(() => load(cursor), seconds, [...deps, cursor]);
  return { ...polled, ...paging(polled.answer?.next) };
}

/**
 * Returns one page of a list that is loaded whole.
 * @template T
 * @param {T[]} all @param {unknown[]} deps the filters @param {number} size
 * @return {Paging & {rows: T[], from: number}}
 */
export function usePage(all, deps = [], size = PAGE_ROWS) {
  const depsKey = JSON.stringify(deps);
  const { start } = useMemo(() => ({ depsKey, start: signal(0) }), [depsKey]);
  const last = Math.max(0, Math.ceil(all.length / size) - 1) * size;
  const from = Math.min(start.value, last); // the list may have shrunk
  const rows = all.slice(from, from + size);
  const [first, to, total] = [from + 1, from + rows.length, all.length].map(formatNumber);
  return {
    rows,
    from,
    range: t('page.range', { from: first, to, all: total }),
    onPrevious: from > 0 ? () => (start.value = from - size) : undefined,
    onNext: from < last ? () => (start.value = from + size) : undefined,
  };
}

/** Follows the rows. Renders nothing for a list that fits on one page. @param {Paging} props */
export function Pager({ onPrevious, onNext, range }) {
  /** @param {string} label @param {(() => void)|undefined} turn */
  const button = (label, turn) => {
    /** @param {{currentTarget: HTMLElement}} event */
    const onClick = ({ currentTarget }) => {
      turn?.();
      currentTarget.parentElement?.previousElementSibling?.scrollIntoView();
    };
    return html`<button type="button" disabled=${!turn} onClick=${onClick}>${label}</button>`;
  };
  if (!onPrevious && !onNext) return null;
  return html`<div class="row pager">${button(t('page.previous'), onPrevious)}${button(t('page.next'), onNext)}
    <span class="quiet" role="status">${range}</span></div>`;
}

/**
 * Follows the rows of a list, and shows why there are none, or the way to the others. If only an update fails, the rows
 * stay and `usePolled` warns that they are outdated.
 * @param {Paging & {answer: unknown, error?: Error|null, refresh?: () => void, empty?: string|false, optional?: boolean}} props
 *   `empty`: the text to show because there are no rows; `optional`: the list is usually absent, so it has no skeleton
 */
export function ListState({ answer, error, refresh, empty, optional, ...paging }) {
  const retry = refresh && html`<button type="button" onClick=${refresh}>${t('list.retry')}</button>`;
  const state = answer
    ? empty && html`<p class="empty">${paging.onPrevious ? t('list.end') : empty}</p>`
    : error
      ? html`<div class="banner bad" role="alert">${t('list.failed', { reason: error.message })}${retry}</div>`
      : !optional && html`<${Skeleton} />`;
  return html`${state}<${Pager} ...${paging} />`;
}

/** For a list of znodes that the server limits. @param {{shown: number, total: number, path: string}} props `path`: their parent */
export const RestInTree = ({ shown, total, path }) =>
  shown < total &&
  html`<p><a href=${`${link('tree')}?path=${encodeURIComponent(path)}`}>${t('list.rest', { shown: formatNumber(shown), total: formatNumber(total) })}</a></p>`;
