// Who the reader is, and the way in. While there are no users nobody signs in, and all of this is silent.
import { signal } from '../vendor/ui.js';
import * as api from './api.js';
import { t } from './i18n.js';

/** @typedef {{signInRequired: boolean, name: string|null, kind: string, roles: string[]}} Me */

/** The reader who was let in last; null until one was. */
export const me = signal(/** @type {Me|null} */ (null));
/** Whether the sign-in page stands in front of everything; what is behind it waits and keeps what was typed. */
export const signInNeeded = signal(false);

/** Whether one may sign in with the company's provider. */
export const ssoAvailable = signal(false);

/** Those who wait for the reader to sign in. @type {(() => void)[]} */
const waiting = [];
/** A sign-in that goes on without the page. @type {Promise<unknown>} */
let pendingSignIn = Promise.resolve();

/** Asks the server, and lets the reader in or shows the sign-in page. */
export async function refreshIdentity() {
  const answer = await api.me();
  ssoAvailable.value = answer.provider;
  signInNeeded.value = answer.signInRequired && !answer.signedIn;
  if (signInNeeded.value) return;
  me.value = answer;
  for (const go of waiting.splice(0)) go();
}

const RETRY_MS = 2000;

/** At the beginning: asks until there is an answer. */
export const initIdentity = () => refreshIdentity().catch(() => { setTimeout(initIdentity, RETRY_MS); });

/** @param {string} name @param {string} password */
export async function signIn(name, password) {
  const entered = api.signIn(name, password).then(refreshIdentity);
  pendingSignIn = entered.catch(() => {});
  await entered;
}

/** Ends all sign-ins with the old password, and this one goes on with the new one. */
export async function changePassword(old, fresh) {
  const name = me.value?.name ?? '';
  const changed = api.changePassword(old, fresh).then(() => api.signIn(name, fresh)).then(refreshIdentity);
  pendingSignIn = changed.catch(() => {});
  await changed;
}

/** The page starts anew, so that nothing is left of what this reader saw. */
export async function signOut() {
  await api.signOut();
  location.reload();
}

/** Before a request is repeated that was refused; a change that one reader wanted is not made in the name of another. */
api.authPrompts.toSignIn = async method => {
  const before = me.value?.name;
  await pendingSignIn;
  await refreshIdentity();
  if (signInNeeded.value) await new Promise(go => { waiting.push(() => go(null)); });
  if (method !== 'GET' && before && before !== me.value?.name) throw new Error(t('signin.other', { name: me.value?.name }));
};

// another tab may have signed in or out
addEventListener('visibilitychange', () => { if (!document.hidden && signInNeeded.value) refreshIdentity().catch(() => {}); });
