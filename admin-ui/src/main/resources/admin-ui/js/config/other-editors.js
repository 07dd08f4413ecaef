// Who else has the key open that the reader may change.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { me } from '../identity.js';
import { t } from '../i18n.js';
import { Icon } from '../components/icon.js';
import { author } from '../state.js';

const POLL_MS = 5000;
/** Names this page to the servers: whoever has two of them open is told so. */
const WINDOW = [...crypto.getRandomValues(new Uint8Array(8))].map(byte => byte.toString(16).padStart(2, '0')).join('');

/** A page that is out of sight counts only while it has unsaved work. */
function useOtherEditors(ns, name, dirty) {
  const [others, setOthers] = useState(/** @type {string[]} */ ([]));
  const working = useRef(dirty);
  working.current = dirty;
  useEffect(() => {
    let here = true;
    const say = async () => {
      if (document.hidden && !working.current) return;
      const answer = await api.openKey(ns, name, WINDOW, author.value).catch(() => null); // the page tells elsewhere that no server answers
      if (here && answer) setOthers(answer.others);
    };
    const leave = () => api.closeKey(ns, name, WINDOW).catch(() => null); // servers forget who is silent
    let timer = 0;
    api.firstInteraction.then(() => { if (here) { say(); timer = setInterval(say, POLL_MS); } }); // who only looks changes nothing
    document.addEventListener('visibilitychange', say);
    addEventListener('pagehide', leave);
    return () => {
      here = false;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', say);
      removeEventListener('pagehide', leave);
      leave();
    };
  }, [ns, name]);
  return others;
}

/** Stands in a line that is there anyway: nothing moves below a hand that is about to click. @param {{ns: string, name: string, dirty: boolean}} props */
export function OtherEditors({ ns, name, dirty }) {
  const own = me.value?.name || author.value;
  const others = useOtherEditors(ns, name, dirty).map(other => (other && other === own ? t('others.you') : other || t('others.somebody')));
  return others.length > 0 && html`<span class="badge warn flat" id="others" role="status"><${Icon} name="users" />${t('others.open', { names: others.join(', ') })}</span>`;
}
