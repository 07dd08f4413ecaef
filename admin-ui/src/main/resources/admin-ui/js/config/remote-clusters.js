// Remote clusters: their namespaces, and signing in to them.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { ListState } from '../components/list.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { signInErrorKey } from '../logic/access.js';
import { toast } from '../state.js';
import { remoteClusters } from './namespaces.js';

const POLL_S = 30;

/** @return {Promise<import('./namespaces.js').Cluster[]>} */
async function loadClusters() {
  const answer = await api.remoteClusters();
  return Promise.all(answer.clusters.map(async one => {
    try {
      const identity = await api.remoteIdentity(one.name);
      const { namespaces } = identity.signInRequired && !identity.signedIn ? { namespaces: [] } : await api.remoteNamespaces(one.name);
      return { ...one, identity, namespaces: namespaces.map(ns => ({ ...ns, name: `${one.name}/${ns.name}` })) };
    } catch (error) {
      return { ...one, error, namespaces: [] };
    }
  }));
}

function ClusterSignInDialog({ name, address, onClose, onDone }) {
  const { submit, busy, error } = useSubmit(event => {
    const { user, password } = event.target.elements;
    return api.signInToCluster(name, user.value.trim(), password.value.trim());
  }, onDone);
  const refusal = error && signInErrorKey(error);
  return html`<${Dialog} small title=${t('clusters.address', { address })} onClose=${onClose}><form onSubmit=${submit}>
    <p class="quiet">${t('clusters.once')}</p>
    ${error && html`<div class="banner bad" role="alert">${refusal ? t(refusal) : error.message}</div>`}
    <label class="field"><span>${t('clusters.user')}</span>
      <input name="user" autocomplete="off" autocapitalize="none" spellcheck=${false} /></label>
    <label class="field"><span>${t('clusters.password')}</span>
      <input name="password" type="password" required autocomplete="off" /></label>
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy}>${t('signin.go')}</button></div>
  </form></${Dialog}>`;
}

/** Sign-in and sign-out controls for each remote cluster, or its error. */
export function RemoteClusters() {
  const { answer, error: failure, refresh } = usePolled(loadClusters, POLL_S);
  const [door, setDoor] = useState('');
  useEffect(() => { if (answer) remoteClusters.value = answer; }, [answer]);
  const open = remoteClusters.value.find(one => one.name === door);
  const close = () => setDoor('');
  const leave = name => api.signOutOfCluster(name).then(refresh, e => toast(e.message, 'bad'));
  return html`${remoteClusters.value.map(({ name, identity, error }) => (error ? html`<div class="banner warn" role="status" key=${name}>${error.message}</div>`
    : identity?.signedIn ? html`<span class="quiet" key=${name}>${t('clusters.as', { user: identity.name, name })} <button type="button" class="plain" onClick=${() => leave(name)}>${t('account.leave')}</button></span>`
      : identity?.signInRequired && html`<button type="button" class="enter" key=${name} onClick=${() => setDoor(name)}>${t('clusters.enter', { name })}</button>`))}
    <${ListState} answer=${answer} error=${failure} refresh=${refresh} optional />
    ${open && html`<${ClusterSignInDialog} ...${open} onClose=${close} onDone=${() => { close(); refresh(); }} />`}`;
}
