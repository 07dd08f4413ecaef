// Global state: route, theme, author, toasts and cluster status.
import { computed, signal, useEffect } from '../vendor/ui.js';
import * as api from './api.js';
import { t } from './i18n.js';
import { discarded, signInNeeded } from './identity.js';
import { clusterHealth } from './logic/health.js';
import { parseRoute, subjectOf, withQuery } from './logic/routes.js';

export { link } from './logic/routes.js';

/** The current route, derived from the URL so that links, Back and reload work. */
export const route = signal(parseRoute(location.hash));

/** @typedef {{name: string, content: import('./logic/content.js').Content}} Unsaved */

/** Set by the component that holds unsaved edits. `guard` confirms leaving; `unsaved` is the edited content. */
export const unsavedWork = {
  guard: /** @type {(() => boolean)|null} */ (null),
  unsaved: /** @type {Unsaved|null} */ (null),
};

let settled = location.hash;

function onHash() {
  if (location.hash === settled) return;
  const stays = subjectOf(location.hash) === subjectOf(settled);
  if (!stays && unsavedWork.guard && !unsavedWork.guard()) {
    history.replaceState(null, '', settled || '#/');
    route.value = { ...route.value }; // re-render, so that controls such as the namespace selector revert to the current route
    return;
  }
  if (!stays) unsavedWork.guard = null;
  settled = location.hash;
  route.value = parseRoute(location.hash);
}

/** Updates the URL's query parameters. With `quietly`, adds no browser history entry. */
export function setQuery(changes, quietly = false) {
  const hash = withQuery(location.hash || '#/', changes);
  if (quietly) history.replaceState(null, '', hash);
  else location.hash = hash;
  onHash();
}

/** Sets the document title. @param {string[]} parts most specific first */
export function useTitle(...parts) {
  const title = [...parts, 'Latchkey'].filter(Boolean).join(' · ');
  useEffect(() => { document.title = title; }, [title]);
}

addEventListener('hashchange', onHash);
addEventListener('beforeunload', e => unsavedWork.guard && !discarded.value && e.preventDefault());

export const theme = signal(localStorage.getItem('latchkey.theme') ?? 'auto');

export function setTheme(name) {
  theme.value = name;
  localStorage.setItem('latchkey.theme', name);
  applyTheme();
}

export function applyTheme() {
  if (theme.value === 'auto') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme.value;
}

/** The author name for changes, stored in this browser. */
export const author = signal(localStorage.getItem('latchkey.author') ?? '');

export function setAuthor(name) {
  author.value = name;
  localStorage.setItem('latchkey.author', name);
}

export const toasts = signal(/** @type {{id: number, text: string, kind: string}[]} */ ([]));
let toastCount = 0;

export function toast(text, kind = 'ok') {
  const id = ++toastCount;
  toasts.value = [...toasts.value, { id, text, kind }];
  setTimeout(() => { toasts.value = toasts.value.filter(x => x.id !== id); }, kind === 'bad' ? 9000 : 4500);
}

/** The cluster status returned by the API. */
export const cluster = signal(/** @type {any} */ (null));
export const clusterError = signal(/** @type {Error|null} */ (null));

/** Whether the response is so late that the last status may no longer be true. */
const overdue = signal(false);

export const health = computed(() => clusterHealth(overdue.value ? null : cluster.value, clusterError.value));

/** The last known leader. Servers briefly report no leader during an election. */
let leader = 0;

function announceNewLeader(status) {
  if (status.leader <= 0) return;
  if (leader > 0 && status.leader !== leader) toast(t('servers.lead.done', { id: status.leader }));
  leader = status.leader;
}

const ASK_MS = 2000;
/** Polling interval after a 403 response. */
const REFUSED_MS = 60_000;
let asked = 0;
let timer;

/** Polls the cluster status while the page is visible. If requests overlap, the latest one wins. */
export async function watchCluster() {
  clearTimeout(timer);
  if (document.hidden || signInNeeded.value) return;
  const sequence = ++asked;
  timer = setTimeout(() => (overdue.value = true), ASK_MS);
  const [status, error] = await api.cluster().then(answer => [answer, null], e => [null, e]);
  if (sequence !== asked) return;
  clearTimeout(timer);
  overdue.value = false;
  if (status) {
    announceNewLeader(status);
    cluster.value = status;
  }
  clusterError.value = error;
  timer = setTimeout(watchCluster, error?.status === 403 ? REFUSED_MS : ASK_MS);
}

addEventListener('visibilitychange', watchCluster);
