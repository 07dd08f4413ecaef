// A tab's connection to the shared event streams.
import { effect } from '../../vendor/ui.js';
import { openEventStream } from '../api/urls.js';
import { assetUrl } from '../asset-url.js';
import { me, signInNeeded } from '../identity.js';
import { StreamHub } from './hub.js';

/** Change this name whenever the message format changes, because an old worker runs as long as an old tab is open. */
const NAME = 'latchkey-events-2';
/** Must be shorter than the hub's timeout for inactive tabs. */
const REPEAT_MS = 20_000;

/** @typedef {import('./hub.js').Message} Message */
/** @typedef {(events: Message['events']) => void} OnEvents */

/** @type {Set<{namespace: string, onEvents: OnEvents}>} */
const subscribers = new Set();
/** @type {MessagePort|null} */
let port = null;

/** Without SharedWorker support, each tab runs its own hub. Hidden tabs still open no stream. */
function connect() {
  const user = me.peek();
  if (!user || !('SharedWorker' in globalThis)) return hubOfThisTab();
  // the Content Security Policy requires a Trusted Types policy for script URLs
  const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy(NAME, { createScriptURL: (/** @type {string} */ url) => url });
  const url = assetUrl('js/worker.js');
  // An open stream keeps the permissions of the user who opened it, so users must not share a worker.
  const name = `${NAME} ${user.name ?? ''}`;
  const worker = new SharedWorker(policy ? policy.createScriptURL(url) : url, { type: 'module', name });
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

/** Announces the visible namespace, or null while the tab is hidden or signed out. */
function announce() {
  const shown = document.hidden || signInNeeded.peek() ? undefined : [...subscribers].at(-1);
  port?.postMessage(shown?.namespace ?? null);
}

/**
 * Delivers batches of changes while the page is visible. A `resync` event requires a reload; it is sent initially and when the page
 * becomes visible again.
 * @param {string} namespace
 * @param {OnEvents} onEvents
 * @return a function that unsubscribes
 */
export function subscribe(namespace, onEvents) {
  if (!port) listen(connect());
  const follower = { namespace, onEvents };
  subscribers.add(follower);
  announce();
  return () => { subscribers.delete(follower); announce(); };
}

/** Makes this tab's subscribers reload. @param {string} namespace */
export function resync(namespace) {
  for (const f of [...subscribers]) if (f.namespace === namespace) f.onEvents([{ resync: true }]);
}

effect(() => { if (signInNeeded.value || port) announce(); });
addEventListener('visibilitychange', announce);
addEventListener('pageshow', announce);
addEventListener('pagehide', () => port?.postMessage(null));
setInterval(announce, REPEAT_MS);
