// User management.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { ListState } from '../components/list.js';
import { confirmedPassword, NewPasswordFields } from '../components/password-fields.js';
import { useNamespaces } from '../config/namespaces.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { link, toast } from '../state.js';
import { AccessTable, roleBadges, RoleCheckboxes, RowAction, selectedRoles } from './shared.js';
import { abortRolloutsIfRequested, UserRollouts } from './user-rollouts.js';

const SECONDS = 15;
const auditOf = name => `${link('access', 'audit')}?who=${encodeURIComponent(name)}`;

export function UsersPanel({ roles }) {
  useNamespaces(); // loads them early, so that their roles do not move the buttons of an open dialog
  const { answer, error, refresh } = usePolled(api.users, SECONDS);
  const [dialog, setDialog] = useState(/** @type {{kind: string, user?: any}|null} */ (null));
  const close = () => setDialog(null);
  const done = () => { close(); refresh(); };
  const remove = async event => {
    await api.removeUser(dialog?.user.name, revokesTokens(event.target));
    await abortRolloutsIfRequested(event.target, dialog?.user);
    toast(t('users.removed', { name: dialog?.user.name }));
  };
  const state = user => (user.disabled ? html`<span class="badge warn">${t('users.disabled')}</span>` : t(user.hasPassword ? 'users.active' : 'users.nopassword'));
  const row = user => ({ key: user.name, cells: [
    user.name, roleBadges(user.roles),
    html`${state(user)}${user.samePerson.length > 0 && html`<div class="quiet">${t('users.same', { names: user.samePerson.join(', ') })}</div>`}`,
    html`<div class="row-actions"><a href=${auditOf(user.name)} aria-label=${t('users.did.of', { name: user.name })}>${t('users.did')}</a>
      <${RowAction} name="edit" of=${user.name} onClick=${() => setDialog({ kind: 'edit', user })} />
      <${RowAction} name="signout" of=${user.name} onClick=${() => setDialog({ kind: 'signout', user })} />
      <${RowAction} name="remove" of=${user.name} danger onClick=${() => setDialog({ kind: 'remove', user })} /></div>`,
  ] });
  return html`
    <div class="heading"><h2>${t('access.users')}</h2>
      <button type="button" id="new-user" onClick=${() => setDialog({ kind: 'edit' })}>${t('users.new')}</button></div>
    <${ListState} answer=${answer} error=${error} refresh=${refresh} />
    ${answer && html`<${AccessTable} title=${t('access.users')} columns=${['user', 'roles', 'state', '']} rows=${answer.users.map(row)} />`}
    ${dialog?.kind === 'edit' && html`<${UserDialog} user=${dialog.user} names=${(answer?.users ?? []).map(x => x.name)} roles=${roles}
      onClose=${close} onDone=${done} />`}
    ${dialog?.kind === 'signout' && html`<${SignOutDialog} user=${dialog.user} all=${answer?.users ?? []} onClose=${close} onDone=${done} />`}
    ${dialog?.kind === 'remove' && html`<${ConfirmDialog} title=${t('users.remove', { name: dialog.user.name })} danger
      text=${t('users.remove.text')} go=${t('access.remove')} act=${remove} onClose=${done}><${CreatedTokens} tokens=${dialog.user.tokens} /><${UserRollouts} user=${dialog.user} /></${ConfirmDialog}>`}`;
}

/** Lists the application tokens that a user created, and requires a decision about them. */
const CreatedTokens = ({ tokens }) => tokens.length > 0 && html`<p>${t('users.tokens', { names: tokens.map(token => token.name).join(', ') })}</p>
  ${['revoke', 'keep'].map(choice => html`<label><input name="tokens" type="radio" value=${choice} required /> ${t(`users.tokens.${choice}`)}</label>`)}`;

/** Returns undefined if the form listed no tokens, so that the server rejects the request if one was created since. */
const revokesTokens = form => form.elements.tokens && form.elements.tokens.value === 'revoke';

/** Ends all sessions of a user and of the linked accounts. */
function SignOutDialog({ user, all, onClose, onDone }) {
  const tokens = all.filter(one => [user.name, ...user.samePerson].includes(one.name)).flatMap(one => one.tokens);
  const { submit, busy, error } = useSubmit(async event => {
    const { disable } = event.target.elements;
    const { users } = await api.signOutUser(user.name, { withTokens: revokesTokens(event.target), disable: disable.checked });
    await abortRolloutsIfRequested(event.target, user);
    toast(t('users.signedout', { names: users.map(x => x.name).join(', ') }));
  }, onDone);
  return html`<${Dialog} small title=${t('users.signout', { name: [user.name, ...user.samePerson].join(', ') })} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t('users.signout.text')}</p>
      <label><input name="disable" type="checkbox" /> ${t('users.signout.disable')}</label>
      <${CreatedTokens} tokens=${tokens} />
      <${UserRollouts} user=${user} />
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="danger" type="submit" disabled=${busy}>${t('access.signout')}</button>
      </div>
    </form>
  </${Dialog}>`;
}

/** Links a user to another account of the same person. The default matches accounts by name. */
const LinkedAccountField = ({ user, names }) => html`<label class="field"><span>${t('users.sameas')}</span>
  <select name="same">
    <option value="" selected=${!user.samePersonAs}>${t('users.sameas.found')}</option>
    <option value=${user.name} selected=${user.samePersonAs === user.name}>${t('users.sameas.nobody')}</option>
    ${names.filter(name => name !== user.name).map(name => html`<option value=${name} selected=${user.samePersonAs === name}>${name}</option>`)}
  </select></label>`;

/** @param user the user to edit; undefined to create one @param names existing usernames */
function UserDialog({ user, names, roles, onClose, onDone }) {
  const [fresh, setFresh] = useState(!user);
  const namespaces = useNamespaces();
  const { submit, busy, error } = useSubmit(async event => {
    const form = event.target;
    const name = user?.name ?? form.elements.user.value.trim();
    // the server would treat this as an update of the existing user
    if (!user && names.includes(name)) throw new Error(t('users.taken', { name }));
    await api.putUser(name, {
      roles: selectedRoles(form),
      disabled: form.elements.disabled?.checked ?? false,
      version: user?.version ?? 0,
      ...(user ? { samePersonAs: form.elements.same.value || null } : {}),
      ...(fresh ? { password: confirmedPassword(form) } : {}),
    });
    await abortRolloutsIfRequested(form, user);
    toast(t('users.kept', { name }));
  }, onDone);
  return html`<${Dialog} small title=${user?.name ?? t('users.new')} onClose=${onClose}>
    <form onSubmit=${submit}>
      ${!user && html`<label class="field"><span>${t('signin.name')}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${false} /></label>`}
      <${RoleCheckboxes} all=${roles} given=${user?.roles} namespaces=${namespaces ?? []} />
      ${user && html`
        <${LinkedAccountField} user=${user} names=${names} />
        <label><input name="disabled" type="checkbox" defaultChecked=${user.disabled} /> ${t('users.disable')}</label>
        <${UserRollouts} user=${user} />
        <label><input name="fresh" type="checkbox" checked=${fresh} onChange=${e => setFresh(e.target.checked)} />
          ${' '}${t('users.fresh')}</label>`}
      ${fresh && html`<${NewPasswordFields} />`}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('access.save')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
