// The current user and the sign-in flow. Inactive while no users exist.
import { signal } from '../vendor/ui.js';
import * as api from './api.js';
import { t } from './i18n.js';

/** @typedef {{signInRequired: boolean, name: string|null, kind: string, roles: string[]}} Me */

/** The most recently authenticated user, or null. */
export const me = signal(/** @type {Me|null} */ (null));
/** Whether the sign-in page is shown. The page behind it keeps its state. */
export const signInNeeded = signal(false);

export const ssoAvailable = signal(false);

/** Requests that are waiting for a sign-in. @type {(() => void)[]} */
const waiting = [];
/** A sign-in request in flight. @type {Promise<unknown>} */
let pendingSignIn = Promise.resolve();

/** Loads the current user, and shows the sign-in page if authentication is required. */
export async function refreshIdentity() {
  const answer = await api.me();
  ssoAvailable.value = answer.provider;
  signInNeeded.value = answer.signInRequired && !answer.signedIn;
  if (signInNeeded.value) return;
  if (me.value?.name !== answer.name) api.remoteTokens.clear();
  me.value = answer;
  for (const go of waiting.splice(0)) go();
}

const RETRY_MS = 2000;

/** Loads the current user at startup, retrying until the server responds. */
export const initIdentity = () => refreshIdentity().catch(() => { setTimeout(initIdentity, RETRY_MS); });

/** @param {string} name @param {string} password */
export async function signIn(name, password) {
  const entered = api.signIn(name, password).then(refreshIdentity);
  pendingSignIn = entered.catch(() => {});
  await entered;
}

/** Changing the password ends all of the user's sessions, so this signs in again with the new one. */
export async function changePassword(old, fresh) {
  const name = me.value?.name ?? '';
  const changed = api.changePassword(old, fresh).then(() => api.signIn(name, fresh)).then(refreshIdentity);
  pendingSignIn = changed.catch(() => {});
  await changed;
}

/** The longest time for which an unresponsive remote cluster delays the sign-out. */
const REMOTE_SIGN_OUT_MS = 3000;

/** Reloads the page to clear all of the user's data. */
export async function signOut() {
  // Ending the remote sessions requires the local one.
  await Promise.race([api.signOutOfClusters().catch(() => {}), new Promise(go => { setTimeout(go, REMOTE_SIGN_OUT_MS); })]);
  await api.signOut();
  location.reload();
}

/** Waits until a user is signed in. @param {string|null} [expected] fails if a different user is signed in */
export async function awaitSignIn(expected) {
  await pendingSignIn;
  await refreshIdentity();
  if (signInNeeded.value) await new Promise(go => { waiting.push(() => go(null)); });
  if (expected && expected !== me.value?.name) throw new Error(t('signin.other', { name: me.value?.name }));
}

/** Runs before a rejected request is retried. A write is never retried as a different user. */
api.authPrompts.toSignIn = method => awaitSignIn(method === 'GET' ? null : me.value?.name);

// another tab may have signed in or out
addEventListener('visibilitychange', () => { if (!document.hidden) refreshIdentity().catch(() => {}); });
