// Shows the other users who have the same key open.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { author } from '../state.js';

const POLL_MS = 5000;
/** Identifies this window, so that a user's other windows are also reported. */
const WINDOW = [...crypto.getRandomValues(new Uint8Array(8))].map(byte => byte.toString(16).padStart(2, '0')).join('');

/** A hidden tab stays registered only while it has unsaved edits. */
function useOtherEditors(ns, name, dirty) {
  const [others, setOthers] = useState(/** @type {string[]} */ ([]));
  const working = useRef(dirty);
  working.current = dirty;
  useEffect(() => {
    let here = true;
    const reportPresence = async () => {
      if (document.hidden && !working.current) return;
      const answer = await api.openKey(ns, name, WINDOW, author.value).catch(() => null); // the health badge reports an unreachable server
      if (here && answer) setOthers(answer.others);
    };
    const leave = () => api.closeKey(ns, name, WINDOW).catch(() => null); // the registration also expires on the server
    let timer = 0;
    api.firstInteraction.then(() => { if (here) { reportPresence(); timer = setInterval(reportPresence, POLL_MS); } }); // register only after the user interacts
    document.addEventListener('visibilitychange', reportPresence);
    addEventListener('pagehide', leave);
    return () => {
      here = false;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', reportPresence);
      removeEventListener('pagehide', leave);
      leave();
    };
  }, [ns, name]);
  return others;
}

/** Rendered inside an existing line to avoid a layout shift. @param {{ns: string, name: string, dirty: boolean}} props */
export function OtherEditors({ ns, name, dirty }) {
  const own = me.value?.name || author.value;
  const others = useOtherEditors(ns, name, dirty).map(other => (other && other === own ? t('others.you') : other || t('others.somebody')));
  return others.length > 0 && html`<span class="badge warn flat" id="others" role="status"><${Icon} name="users" />${t('others.open', { names: others.join(', ') })}</span>`;
}
