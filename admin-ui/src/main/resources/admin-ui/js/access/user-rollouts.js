// The rollouts and scheduled releases of a user, which continue after the user has lost access.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';

const visible = user => user.rollouts.filter(rollout => rollout.namespace !== undefined);

/** Lists them, with a form field that requests their abort. */
export function UserRollouts({ user }) {
  if (!user?.rollouts?.length) return null;
  const names = user.rollouts.map(({ namespace, number }) => (namespace === undefined ? t('users.rollouts.hidden') : `${namespace} #${number}`));
  return html`<p>${t('users.rollouts', { names: names.join(', ') })}</p>
    ${visible(user).length > 0 && html`<label><input name="abortRollouts" type="checkbox" /> ${t('users.rollouts.abort')}</label>`}`;
}

/** Aborts them if the form requests it. One that fails does not keep the others running. */
export async function abortRolloutsIfRequested(form, user) {
  if (!form.elements.abortRollouts?.checked) return;
  const results = await Promise.allSettled(visible(user).map(({ namespace, number }) => api.controlRollout(namespace, number, 'abort', {})));
  for (const result of results) {
    if (result.status === 'rejected') throw result.reason;
  }
}
