// Hooks that load keys and values once and keep them current from the event stream.
import { useEffect, useSignal, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { toBytes } from '../logic/content.js';
import { ABSENT } from '../logic/draft.js';
import { applyEvents, toKeyList } from '../logic/keys.js';
import { resync, subscribe } from '../stream/subscribe.js';
import { usePolled } from './requests.js';

/** @typedef {import('../logic/draft.js').Version} Version */

const RETRY_MS = 2000;
const STREAM_CHECK_S = 10;

/** Retries after network and 5xx errors. Client errors are thrown. */
async function retry(load, signal, onOutage) {
  for (;;) {
    try {
      return await load(signal);
    } catch (e) {
      if (signal.aborted || e.status < 500) throw e;
      onOutage?.(e);
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_MS));
    signal.throwIfAborted();
  }
}

/**
 * Reloads whenever the stream requests a resync.
 * @param read loads the data
 * @param onRead called with the response and the changes that arrived during the request
 * @param onChanges called for every batch of changes
 * @param onRefusal called with the error, or null after a successful load
 * @param onOutage called with each error that is retried
 */
function keepInSync(ns, { read, onRead, onChanges, onRefusal, onOutage = /** @type {any} */ (null) }) {
  /** @type {{stop: AbortController, since: any[]}|null} */
  let reading = null;
  const refresh = async () => {
    reading?.stop.abort();
    const currentRead = { stop: new AbortController(), since: [] };
    reading = currentRead;
    const answer = await retry(read, currentRead.stop.signal, onOutage).catch(e => e);
    if (reading !== currentRead) return;
    reading = null;
    onRefusal(answer instanceof Error ? answer : null);
    if (!(answer instanceof Error)) onRead(answer, currentRead.since);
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

/** Applies change events to the metadata of keys. Values are dropped, because they can be large. @param {Map<string, any>} byKey */
function withChanges(byKey, changes) {
  for (const { deleted, value, encoding, ...metadata } of changes) {
    if (deleted) byKey.delete(metadata.key);
    else byKey.set(metadata.key, { ...metadata, bytes: metadata.bytes ?? toBytes({ value, encoding }).length });
  }
  return { byKey };
}

/**
 * Returns the sorted key names of a namespace (null while loading), their metadata, and the load error. The metadata is a signal, so that a
 * new version re-renders only the components that read it.
 */
export function useKeys(ns) {
  const [state, setState] = useState(/** @type {{ns: string|null, names: string[]|null}} */ ({ ns: null, names: null }));
  const [refusal, setRefusal] = useState(/** @type {{ns: string, error: Error|null}|null} */ (null));
  const details = useSignal({ byKey: new Map() });
  useEffect(() => {
    if (!ns) return undefined;
    const { stop } = keepInSync(ns, {
      read: signal => api.keys(ns, signal).catch(api.orIfAbsent([])),
      onRead: (keys, since) => {
        details.value = withChanges(new Map(keys.map(one => [one.key, one])), since);
        setState({ ns, names: applyEvents(toKeyList(keys.map(one => one.key)), since) });
      },
      onRefusal: error => {
        setRefusal({ ns, error });
        if (error?.status === 403) setState({ ns, names: null });
      },
      onOutage: error => setRefusal({ ns, error }),
      onChanges: changes => {
        details.value = withChanges(details.peek().byKey, changes);
        setState(old => {
          if (old.ns !== ns || !old.names) return old;
          const names = applyEvents(old.names, changes);
          return names === old.names ? old : { ns, names };
        });
      },
    });
    return stop;
  }, [ns]);
  return { names: state.ns === ns ? state.names : null, details, error: refusal && refusal.ns === ns ? refusal.error : null };
}

/** Loads the current version of a key, or ABSENT. */
const currentValue = (ns, name, signal) => api.value(ns, name, signal).catch(api.orIfAbsent(ABSENT));

const valueOf = change => (change.deleted ? { ...ABSENT, zxid: change.zxid } : change);
const zxid = value => BigInt(value?.zxid ?? 0);

/**
 * Reloads if the keys predate the latest release. The stream of a partitioned server stays open without events, while a load balancer sends
 * the other requests to healthy servers.
 * @param {string} ns empty if the namespace does not exist @param {ReturnType<typeof useKeys>} keys
 */
export function useStreamCheck(ns, { names, details }) {
  const { answer } = usePolled(ns ? () => api.releases(ns, 1) : null, STREAM_CHECK_S, [ns]);
  const latest = answer?.releases[0];
  useEffect(() => {
    const { byKey } = details.peek();
    const isMissed = ({ key, version, kind }) => (byKey.has(key) ? byKey.get(key).version < version : kind !== 'DELETE');
    if (names && latest?.changes.some(isMissed)) resync(ns);
  }, [latest?.zxid, names === null]);
}

/**
 * Returns the newest known version of a key (null while loading, ABSENT if none), a function that records a version from a response, and
 * the load error.
 * @return {[Version|null, (value: Version) => void, Error|null]}
 */
export function useNewest(ns, name) {
  const [newest, setNewest] = useState(/** @type {Version|null} */ (null));
  const [refusal, setRefusal] = useState(/** @type {Error|null} */ (null));
  useEffect(() => {
    const applyChanges = changes => {
      const last = changes.findLast(change => change.key === name);
      if (last) setNewest(valueOf(last));
      return Boolean(last);
    };
    const { refresh, stop } = keepInSync(ns, {
      read: signal => currentValue(ns, name, signal),
      onRead: (answer, since) => applyChanges(since) || setNewest(answer),
      onChanges: applyChanges,
      onRefusal: error => {
        setRefusal(error);
        if (error?.status === 403) setNewest(null);
      },
    });
    refresh();
    return stop;
  }, []);
  return [newest, value => setNewest(old => (zxid(old) > zxid(value) ? old : value)), refusal];
}
