// A page's end of the event streams that all tabs share.
import { effect } from '../../vendor/ui.js';
import { openEventStream } from '../api/urls.js';
import { signInNeeded } from '../identity.js';
import { StreamHub } from './hub.js';

/** Another name whenever the messages change: an old worker lives on as long as an old tab does. */
const NAME = 'latchkey-events-2';
/** More often than the hub forgets who is silent. */
const REPEAT_MS = 20_000;

/** @typedef {import('./hub.js').Message} Message */
/** @typedef {(events: Message['events']) => void} OnEvents */

/** @type {Set<{namespace: string, onEvents: OnEvents}>} */
const subscribers = new Set();
/** @type {MessagePort|null} */
let port = null;

/** Browsers without shared workers have a hub in each tab; hidden tabs have no stream there either. */
function connect() {
  if (!('SharedWorker' in globalThis)) return hubOfThisTab();
  // the Content-Security-Policy wants a word for each script that is named by a text
  const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy(NAME, { createScriptURL: (/** @type {string} */ url) => url });
  const url = new URL('./worker.js', import.meta.url).href;
  const worker = new SharedWorker(policy ? policy.createScriptURL(url) : url, { type: 'module', name: NAME });
  worker.addEventListener('error', () => { listen(hubOfThisTab()); announce(); }, { once: true });
  return worker.port;
}

function hubOfThisTab() {
  const { port1, port2 } = new MessageChannel();
  new StreamHub(openEventStream).join(port1);
  return port2;
}

/** @param {MessagePort} to */
function listen(to) {
  port = to;
  to.onmessage = ({ data }) => {
    for (const f of [...subscribers]) if (f.namespace === data.namespace) f.onEvents(data.events);
  };
}

/** The page shows one namespace at a time; to nobody while he has to sign in. */
function announce() {
  const shown = document.hidden || signInNeeded.peek() ? undefined : [...subscribers].at(-1);
  port?.postMessage(shown?.namespace ?? null);
}

/**
 * Tells of the changes of a namespace while the page is seen, several at a time; an event `resync` means that all is to be
 * read again, as at the beginning, and when the page is seen again.
 *
 * @param {string} namespace
 * @param {OnEvents} onEvents
 * @return a function that ends it
 */
export function subscribe(namespace, onEvents) {
  if (!port) listen(connect());
  const follower = { namespace, onEvents };
  subscribers.add(follower);
  announce();
  return () => { subscribers.delete(follower); announce(); };
}

effect(() => { if (signInNeeded.value || port) announce(); });
addEventListener('visibilitychange', announce);
addEventListener('pageshow', announce);
addEventListener('pagehide', () => port?.postMessage(null));
setInterval(announce, REPEAT_MS);
