// Actions in the search palette. Actions that modify data open their usual confirmation dialog.
import * as api from '../api.js';
import { confirmSignOut } from '../components/account.js';
import { lastNamespace } from '../config/namespaces.js';
import { language, languages, setLanguage, t } from '../i18n.js';
import { me } from '../identity.js';
import { keyTarget } from '../logic/access.js';
import { matches, matchesAllWords } from '../logic/filter.js';
import { withQuery } from '../logic/routes.js';
import { link, route, setTheme, theme } from '../state.js';

/** @typedef {import('./sources.js').Hit} Hit */

/**
 * Permission checks, cached until the page is reloaded. The server still checks each action.
 * @type {Map<string, Promise<import('../logic/access.js').Decision>>}
 */
const decisions = new Map();

/** Whether the user has a permission on the target or on something under it. */
async function may(verb, target) {
  if (!me.value?.signInRequired) return true;
  const question = `${me.value.name} ${verb} ${target}`;
  if (!decisions.has(question)) decisions.set(question, api.explain(verb, target));
  const decision = await /** @type {Promise<any>} */ (decisions.get(question)).catch(e => { decisions.delete(question); throw e; });
  return decision.allowed || decision.some;
}

/** English keywords, which match in every language. */
const ENGLISH = { key: 'new key', draft: 'publish draft', lock: 'release lock' };

const where = (address, query) => () => { location.hash = withQuery(address, query); };

/** Each check is a request, so it stops when it has enough. @param {number} wanted @param {[Hit, verb: string, target: string][]} hits */
async function allowed(wanted, hits) {
  const found = [];
  for (const [hit, verb, target] of hits) if (found.length < wanted && await may(verb, target)) found.push(hit);
  return found;
}

/**
 * Action providers. Each runs only if a search word matches the action's name.
 * @type {Record<string, (fits: (text: string) => boolean, words: string, signal: AbortSignal) => Promise<[Hit, verb: string, target: string][]>>}
 */
const BY_NAME = {
  async key(fits, words) {
    const here = route.value.page === 'config' && route.value.rest[0] || lastNamespace();
    const all = (await api.namespaces()).namespaces.map(one => one.name).sort((a, b) => Number(b === here) - Number(a === here));
    return (words ? all : all.slice(0, 1)).map(ns => /** @type {[Hit, string, string]} */ ([
      { icon: 'plus', text: t('do.key', { name: ns }), more: '', act: where(link('config', ns), { new: 'key' }) }, 'write', `config:${ns}`])).filter(([hit]) => fits(hit.text));
  },
  async draft(fits, words, signal) {
    const ready = [];
    for (const { name, review } of (await api.namespaces()).namespaces) {
      signal.throwIfAborted(); // one request at a time, so that the next keystroke ends the search
      const { drafts } = await api.drafts(name);
      ready.push(...drafts.filter(draft => !draft.outdated && (!review || draft.approvedBy)).map(draft => [name, draft.key]));
    }
    return ready.map(([ns, key]) => /** @type {[Hit, string, string]} */ ([
      { icon: 'publish', text: t('do.draft', { name: `${ns}/${key}` }), more: '', act: where(link('config', ns), { tab: 'drafts', draft: key }) }, 'write', keyTarget(ns, key)])).filter(([hit]) => fits(hit.text));
  },
  async lock(fits, words, signal) {
    const { locks } = await api.findLocks(null, 'waiting', 1, { signal });
    return locks.filter(lock => lock.held).map(lock => /** @type {[Hit, string, string]} */ ([
      { icon: 'locks', text: t('do.lock', { name: lock.name }), more: '', act: where(link('locks', lock.path), { take: 1 }) }, 'administer', `path:${lock.path}`])).filter(([hit]) => fits(hit.text));
  },
};

const isDark = () => theme.value === 'dark' || (theme.value === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);

/** Other languages are offered only for a non-empty query, because their names may trigger a font download. @param {string} words @return {Hit[]} */
const forThisPage = words => [
  { icon: 'settings', text: t(isDark() ? 'do.light' : 'do.dark'), more: '', act: () => setTheme(isDark() ? 'light' : 'dark') },
  ...languages.filter(([code]) => words && code !== language.value).map(([code, name]) => ({ icon: 'settings', text: name, more: t('language'), act: () => setLanguage(code) })),
  ...(me.value?.name ? [{ icon: 'users', text: t('account.leave'), more: me.value.name, act: confirmSignOut }] : []),
];

/** Returns the matching actions, or the most common ones for an empty query. @param {string} words @param {number} wanted @param {AbortSignal} signal @return {Promise<Hit[]>} */
export async function findActions(words, wanted, signal) {
  const asked = Object.keys(BY_NAME).filter(name => (words ? words.split(/\s+/).some(word => matches(word, ENGLISH[name], t(`do.${name}`, { name: '' }))) : name === 'key'));
  const named = await Promise.all(asked.map(name => BY_NAME[name](text => matchesAllWords(words, ENGLISH[name], text), words, signal)
    .catch(e => { if (e.status === 403) return []; throw e; })));
  return [...await allowed(wanted, named.flat()), ...forThisPage(words).filter(hit => matchesAllWords(words, hit.text, hit.more))];
}
