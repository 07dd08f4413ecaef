// Request hooks that discard stale responses.
import { useEffect, useRef, useState } from '../../vendor/ui.js';
import { NetworkError } from '../api.js';
import { useOutdatedWarning } from '../components/outdated.js';
import { t } from '../i18n.js';
import { toast } from '../state.js';

/** Polling interval after a 403 response, since permissions rarely change. */
const REFUSED_S = 60;
/** Maximum polling interval while no server responds. */
const RETRY_S = 5;

/** Whether a request failed in the network, a proxy or a server, as opposed to being rejected. */
const isOutage = error => Boolean(error) && !(error.status >= 400 && error.status < 500);

const intervalAfter = (error, seconds) => (error?.status === 403 ? REFUSED_S : isOutage(error) ? Math.min(seconds, RETRY_S) : seconds);

/**
 * Polls `load` every `seconds` while the page is visible; `refresh()` polls immediately. When `deps` change, earlier responses are
 * discarded. A null `load` disables polling. `at` is the time of the response. After a failure, the last response remains, and the page
 * warns about it, unless access was denied. The caller handles a 404, which means that the resource is gone.
 * @template [T=any]
 * @param {(() => Promise<T>)|null} load @param {number} seconds @param {unknown[]} deps
 * @return {{answer: T|null, error: (Error & {status?: number})|null, at: number|undefined, refresh: () => void}}
 */
export function usePolled(load, seconds, deps = []) {
  const depsKey = JSON.stringify(deps);
  const [state, setState] = useState(/** @type {{depsKey?: string, answer?: any, error?: (Error & {status?: number})|null, at?: number}} */ ({}));
  const [turn, setTurn] = useState(0);
  useEffect(() => {
    if (!load) return undefined;
    let newest = 0;
    /** @type {number|undefined} */
    let timer;
    const poll = async () => {
      clearTimeout(timer);
      if (document.hidden) return;
      const sequence = ++newest;
      const outcome = await load().then(answer => ({ answer, at: Date.now(), error: null }), error => ({ error }));
      if (sequence !== newest) return;
      setState(old => ({ ...(old.depsKey === depsKey && outcome.error?.status !== 403 ? old : {}), ...outcome, depsKey }));
      timer = setTimeout(poll, intervalAfter(outcome.error, seconds) * 1000);
    };
    poll();
    document.addEventListener('visibilitychange', poll);
    return () => { newest = 0; clearTimeout(timer); document.removeEventListener('visibilitychange', poll); };
  }, [depsKey, turn]);
  const { answer = null, error = null, at } = state.depsKey === depsKey ? state : {};
  useOutdatedWarning(load && answer !== null && error?.status !== 404 ? error : null);
  return { answer, error, at, refresh: () => setTurn(old => old + 1) };
}

/**
 * Handles a form submission. `act` sends the request. `done` receives the response only if the form is still mounted, so it cannot affect
 * a dialog opened later. Errors are always reported. `run` does the same without an event, and passes its argument to `act`.
 */
export function useSubmit(act, done) {
  const [state, setState] = useState({ busy: false, error: /** @type {Error|null} */ (null) });
  const here = useRef(true);
  useEffect(() => () => { here.current = false; }, []);
  const run = async argument => {
    if (state.busy) return;
    setState({ busy: true, error: null });
    try {
      const answer = await act(argument);
      if (here.current) { setState({ busy: false, error: null }); done(answer); }
    } catch (e) {
      const error = e instanceof NetworkError ? new Error(t('unanswered')) : e;
      if (here.current) setState({ busy: false, error });
      else toast(error.message, 'bad');
    }
  };
  const submit = event => { event.preventDefault(); return run(event); };
  return { submit, run, ...state, forget: () => setState({ busy: false, error: null }) };
}
