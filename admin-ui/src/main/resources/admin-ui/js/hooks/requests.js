// Answers come when they like, and the reader may have gone on by then: each belongs to the question, or to nobody.
import { useEffect, useRef, useState } from '../../vendor/ui.js';
import { NetworkError } from '../api.js';
import { t } from '../i18n.js';
import { toast } from '../state.js';

/** Who may not see something is not shown it a moment later. */
const REFUSED_S = 60;

/**
 * The newest answer of `ask`, asked again every `seconds` while the page is seen; `again()` asks at once. When `deps` change
 * the question is another one, and what was asked before is nobody's answer. Without `ask` there is no question. `at` tells when the answer came.
 */
export function usePolled(ask, seconds, deps = []) {
  const question = JSON.stringify(deps);
  const [state, setState] = useState(/** @type {{question?: string, answer?: any, error?: Error|null, at?: number}} */ ({}));
  const [turn, setTurn] = useState(0);
  useEffect(() => {
    if (!ask) return undefined;
    let newest = 0;
    /** @type {number|undefined} */
    let timer;
    const look = async () => {
      clearTimeout(timer);
      if (document.hidden) return;
      const mine = ++newest;
      const news = await ask().then(answer => ({ answer, at: Date.now(), error: null }), error => ({ error }));
      if (mine !== newest) return;
      setState(old => ({ ...(old.question === question ? old : {}), ...news, question }));
      timer = setTimeout(look, (news.error?.status === 403 ? REFUSED_S : seconds) * 1000);
    };
    look();
    document.addEventListener('visibilitychange', look);
    return () => { newest = 0; clearTimeout(timer); document.removeEventListener('visibilitychange', look); };
  }, [question, turn]);
  const { answer = null, error = null, at } = state.question === question ? state : {};
  return { answer, error, at, refresh: () => setTurn(turn + 1) };
}

/**
 * What a form does when it is sent: `act` asks the server, and `done` gets the answer if the form is still there; it must not
 * close or change what the reader has opened since. A failure is told in any case.
 */
export function useSubmit(act, done) {
  const [state, setState] = useState({ busy: false, error: /** @type {Error|null} */ (null) });
  const here = useRef(true);
  useEffect(() => () => { here.current = false; }, []);
  const submit = async event => {
    event.preventDefault();
    if (state.busy) return;
    setState({ busy: true, error: null });
    try {
      const answer = await act(event);
      if (here.current) { setState({ busy: false, error: null }); done(answer); }
    } catch (e) {
      const error = e instanceof NetworkError ? new Error(t('unanswered')) : e;
      if (here.current) setState({ busy: false, error });
      else toast(error.message, 'bad');
    }
  };
  return { submit, ...state, forget: () => setState({ busy: false, error: null }) };
}
