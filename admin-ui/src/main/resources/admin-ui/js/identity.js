// The current user and the sign-in flow. Inactive while no users exist.
import { signal } from '../vendor/ui.js';
import * as api from './api.js';

/** @typedef {{signInRequired: boolean, name: string|null, kind: string, roles: string[]}} Me */

/** The most recently authenticated user, or null. */
export const me = signal(/** @type {Me|null} */ (null));
/** Whether the sign-in page is shown. The page behind it keeps its state. */
export const signInNeeded = signal(false);

/** Whether the page is about to reload, because its user is gone. It then shows nothing, and cannot be kept open. */
export const discarded = signal(false);

export const ssoAvailable = signal(false);

/** Requests that are waiting for a sign-in. @type {(() => void)[]} */
const waiting = [];
/** A sign-in request in flight. @type {Promise<unknown>} */
let pendingSignIn = Promise.resolve();

/** All tabs share the session cookie. */
const otherTabs = new BroadcastChannel('latchkey.identity');

/** Reloads the page, which clears every value, edit and cache. Never resolves, so no request continues as another user. */
function discardPage() {
  discarded.value = true;
  location.reload();
  return new Promise(() => {});
}

/** Whether this user may see what the page has loaded. Before the first user existed, it could load everything. @param {Me} user */
const mayKeepPage = user => !me.value || me.value.name === user.name || (!me.value.signInRequired && user.roles.includes('admin'));

/** Loads the current user, and shows the sign-in page if authentication is required. */
export async function refreshIdentity() {
  const answer = await api.me();
  ssoAvailable.value = answer.provider;
  if (answer.signInRequired && !answer.signedIn) {
    signInNeeded.value = true;
    return;
  }
  if (signInNeeded.value || me.value?.name !== answer.name) otherTabs.postMessage('signed in');
  if (!mayKeepPage(answer)) await discardPage();
  signInNeeded.value = false;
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

/** Also clears the user's data from every tab. */
export async function signOut() {
  // Ending the remote sessions requires the local one.
  await Promise.race([api.signOutOfClusters().catch(() => {}), new Promise(go => { setTimeout(go, REMOTE_SIGN_OUT_MS); })]);
  await api.signOut();
  otherTabs.postMessage('signed out');
  await discardPage();
}

/** Waits until the page's user is signed in. */
export async function awaitSignIn() {
  await pendingSignIn;
  await refreshIdentity();
  if (signInNeeded.value) await new Promise(go => { waiting.push(() => go(null)); });
}

api.authPrompts.toSignIn = awaitSignIn;

otherTabs.addEventListener('message', ({ data }) => {
  if (data === 'signed out' && me.value) void discardPage();
  else refreshIdentity().catch(() => {});
});
// A frozen tab misses the messages.
addEventListener('visibilitychange', () => { if (!document.hidden) refreshIdentity().catch(() => {}); });
