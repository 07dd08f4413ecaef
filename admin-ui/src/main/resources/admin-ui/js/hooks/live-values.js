// Keys and values that stay as the servers have them: read once, then kept true by events.
import { useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ABSENT } from '../logic/draft.js';
import { applyEvents, toKeyList } from '../logic/keys.js';
import { subscribe } from '../stream/subscribe.js';

/** @typedef {import('../logic/draft.js').Version} Version */

const RETRY_MS = 2000;

/** Asks until there is an answer. A refusal is one; that nobody serves is none. */
async function retry(ask, signal) {
  for (;;) {
    try {
      return await ask(signal);
    } catch (e) {
      if (signal.aborted || e.status < 500) throw e;
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_MS));
    signal.throwIfAborted();
  }
}

/**
 * Reads whenever the stream says so.
 * @param read asks the server
 * @param onRead told the answer, and the changes that came while it was on its way
 * @param onChanges told of changes at any time
 * @param onRefusal told why there is no answer, and null when there is one
 */
function keepInSync(ns, { read, onRead, onChanges, onRefusal }) {
  /** @type {{stop: AbortController, since: any[]}|null} */
  let reading = null;
  const refresh = async () => {
    reading?.stop.abort();
    const mine = { stop: new AbortController(), since: [] };
    reading = mine;
    const answer = await retry(read, mine.stop.signal).catch(e => e);
    if (reading !== mine) return;
    reading = null;
    onRefusal(answer instanceof Error ? answer : null);
    if (!(answer instanceof Error)) onRead(answer, mine.since);
  };
  const end = subscribe(ns, events => {
    if (events.some(e => e.resync)) refresh();
    const changes = events.filter(e => !e.resync);
    reading?.since.push(...changes);
    if (changes.length) onChanges(changes);
  });
  const stop = () => { end(); reading?.stop.abort(); reading = null; };
  return { refresh, stop };
}

/**
 * The sorted names of a namespace's keys, null until they are there; and why the server does not tell them.
 * @return {[string[]|null, Error|null]}
 */
export function useKeys(ns) {
  const [state, setState] = useState(/** @type {{ns: string|null, names: string[]|null}} */ ({ ns: null, names: null }));
  const [refusal, setRefusal] = useState(/** @type {{ns: string, error: Error|null}|null} */ (null));
  useEffect(() => {
    if (!ns) return undefined;
    const { stop } = keepInSync(ns, {
      // a namespace comes with its first key
      read: signal => api.keys(ns, signal).catch(e => { if (e.status === 404) return []; throw e; }),
      onRead: (keys, since) => setState({ ns, names: applyEvents(toKeyList(keys), since) }),
      onRefusal: error => setRefusal({ ns, error }),
      onChanges: changes => setState(old => {
        if (old.ns !== ns || !old.names) return old;
        const names = applyEvents(old.names, changes);
        return names === old.names ? old : { ns, names };
      }),
    });
    return stop;
  }, [ns]);
  return [state.ns === ns ? state.names : null, refusal && refusal.ns === ns ? refusal.error : null];
}

/** A value as it is at this moment. */
export const currentValue = (ns, name, signal) =>
  api.value(ns, name, signal).catch(e => { if (e.status === 404) return ABSENT; throw e; });

const valueOf = change => (change.deleted ? { ...ABSENT, zxid: change.zxid } : change);
const zxid = value => BigInt(value?.zxid ?? 0);

/**
 * The newest version of a key that the page has heard of, ABSENT if there is none, null until it is known; and a way to add what
 * the page has heard by itself; and why the server does not tell it.
 * @return {[Version|null, (value: Version) => void, Error|null]}
 */
export function useNewest(ns, name) {
  const [newest, setNewest] = useState(/** @type {Version|null} */ (null));
  const [refusal, setRefusal] = useState(/** @type {Error|null} */ (null));
  useEffect(() => {
    const heard = changes => {
      const last = changes.findLast(change => change.key === name);
      if (last) setNewest(valueOf(last));
      return Boolean(last);
    };
    const { refresh, stop } = keepInSync(ns, {
      read: signal => currentValue(ns, name, signal),
      onRead: (answer, since) => heard(since) || setNewest(answer),
      onChanges: heard,
      onRefusal: setRefusal,
    });
    refresh();
    return stop;
  }, []);
  return [newest, value => setNewest(old => (zxid(old) > zxid(value) ? old : value)), refusal];
}
