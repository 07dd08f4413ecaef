// Search sources.
import * as api from '../api.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { findFreeLocks, historyLink } from '../locks/free-locks.js';
import { matchesAllWords } from '../logic/filter.js';
import { formatOf } from '../logic/formats.js';
import { maskSearchResult } from '../logic/secrets.js';
import { parseFencingToken } from '../logic/zxid.js';
import { link } from '../state.js';

/** A link or an action. `unmasked` is set if `more` hides a secret, and `guess` if it may not exist. @typedef {{icon: string, text: string, more: string, unmasked?: string, guess?: boolean, href?: string, act?: () => void}} Hit */
/** @typedef {{name: string, hits: Hit[]}} Group */
/** One page. `more`: whether another follows; `error`: the failure of a source. @typedef {{groups: Group[], more: boolean, done: boolean, error?: Error}} Results */

/** Results per source and page. */
const EACH = 8;
const KEYS = 20;
/** The server masks the secrets of a property that it has found by name, so nothing remains to reveal. */
const SERVER_MASK = '******';

const pages = words => ['home', 'config', 'locks', 'sessions', 'tree', ...(me.value?.signInRequired ? ['access'] : [])]
  .filter(page => matchesAllWords(words, page, t(`nav.${page}`))).map(page => ({ icon: page, text: t(`nav.${page}`), more: '', href: link(page) }));

const keys = async (words, wanted, signal) => (await api.search(words, wanted, signal)).found.map(one => {
  const masked = maskSearchResult(one.key, one.text, one.line);
  const description = !one.line && !matchesAllWords(words, `${one.namespace}/${one.key}`) && one.description;
  return {
    icon: formatOf(one.key), text: `${one.namespace}/${one.key}`, more: description || masked || one.comment, unmasked: description || masked === one.text || one.text.includes(SERVER_MASK) ? undefined : one.text,
    href: `${link('config', one.namespace, one.key)}?edit=1`,
  };
});

const namespaces = async words => (await api.namespaces()).namespaces.filter(one => matchesAllWords(words, one.name, one.description))
  .map(one => ({ icon: 'config', text: one.name, more: one.description ?? '', href: link('config', one.name) }));

async function locks(words, wanted, signal, onError) {
  const token = parseFencingToken(words);
  const isFound = lock => [...lock.holders, ...lock.queue].some(entry => entry.token === token)
    || matchesAllWords(words, lock.name, ...[...lock.holders, ...lock.queue].flatMap(entry => [entry.owner, entry.session]));
  const active = (await api.findLocks(token, 'waiting', 20, { signal, enough: all => all.filter(isFound).length >= wanted })).locks.filter(isFound);
  const free = await findFreeLocks(words, active).catch(onError); // a failure of the history must not hide the active locks
  return [
    ...active.map(lock => ({ icon: 'locks', text: lock.name, more: lock.holders[0]?.owner || '', href: link('locks', lock.path) })),
    ...free.map(one => ({ ...one, icon: 'locks', more: t('locks.free.hit') })),
  ];
}

const sessions = async words => (await api.clients()).sessions.filter(one => matchesAllWords(words, one.id, one.address, one.user, one.application))
  .map(one => ({ icon: 'sessions', text: one.application || one.address || one.id, more: one.id, href: `${link('sessions')}?filter=${encodeURIComponent(one.id)}` }));

const services = async words => (await api.services({ q: words })).services.map(one => ({
  icon: 'sessions', text: one.name, more: t('sessions.instances', { n: one.count }), href: `${link('sessions')}?filter=${encodeURIComponent(one.path)}`,
}));

const maySeeUsers = async () => me.value?.signInRequired && (await api.explain('administer', 'server')).allowed;

const users = async words => (await maySeeUsers() ? (await api.users()).users : []).filter(one => matchesAllWords(words, one.name))
  .map(one => ({ icon: 'users', text: one.name, more: one.roles.join(', '), href: link('access', 'users') }));

const actions = async (words, wanted, signal) => (await import('./actions.js')).findActions(words, wanted, signal);

const SOURCES = Object.entries({ pages, namespaces, keys, locks, services, sessions, users, actions });

/** Actions come first if the query is a prefix of one. @param {string} words @param {Group} group */
const isMeant = (words, { name, hits }) => name === 'actions' && hits.some(hit => hit.text.toLowerCase().startsWith(words.toLowerCase()));

/**
 * Searches all sources and reports results as they arrive. An empty query returns only actions. Sources that the user may not read return
 * nothing.
 * @param {string} words
 * @param {number} page starting at 0
 * @param {AbortSignal} signal
 * @param {(results: Results) => void} onResults
 */
export async function searchAll(words, page, signal, onResults) {
  /** @type {Map<string, Hit[]>} */
  const all = new Map(SOURCES.map(([name]) => [name, []]));
  let more = false;
  let error;
  const onError = e => { if (e.status !== 403) error ??= e; return []; };
  const groups = () => [...all].filter(([, hits]) => hits.length).map(([name, hits]) => ({ name, hits }))
    .sort((a, b) => Number(isMeant(words, b)) - Number(isMeant(words, a)));
  const report = done => signal.aborted || onResults({ groups: groups(), more, done, error });
  await Promise.all(SOURCES.filter(([name]) => words || name === 'actions').map(async ([name, look]) => {
    const size = name === 'keys' ? KEYS : EACH;
    const end = (page + 1) * size;
    const hits = await Promise.resolve(look(words, end + 1, signal, onError)).catch(onError);
    all.set(name, hits.slice(end - size, end));
    more ||= hits.length > end;
    report(false);
  }));
  if (words && !error && !groups().length) all.set('locks', [{ ...historyLink(words), icon: 'locks', more: '', guess: true }]);
  report(true);
}
