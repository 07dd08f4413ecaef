// Role management. Built-in roles are read-only.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { useNamespaces } from '../config/namespaces.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { ANONYMOUS, parseRules, permissionGrid, writeOnlyTargets } from '../logic/access.js';
import { toast } from '../state.js';
import { AccessTable, RowAction } from './shared.js';

const AREAS = ['config', 'locks', 'tree', 'cluster'];

/** A role's permissions in one area, strongest first. */
function PermissionCell({ area, rules }) {
  const allowed = permissionGrid(rules).filter(one => one.area === area && one.names.length).reverse();
  if (!allowed.length) return html`<span class="quiet">–</span>`;
  return html`${allowed.map(({ verb, names }) => html`<div>${t(`why.${area === 'locks' && verb === 'write' ? 'lock' : verb}`)}${' '}<span class="mono quiet">${names.every(Boolean) ? names.join(', ') : area === 'cluster' ? '' : t('access.everything')}</span></div>`)}`;
}

/** @param roles the roles returned by the API @param onChanged reloads the roles */
export function RolesPanel({ roles, onChanged }) {
  const [dialog, setDialog] = useState(/** @type {{kind: string, role?: any}|null} */ (null));
  const close = () => setDialog(null);
  const done = () => { close(); onChanged(); };
  const remove = async () => {
    await api.removeRole(dialog?.role.name);
    toast(t('roles.removed', { name: dialog?.role.name }));
  };
  const row = role => ({ key: role.name, cells: [
    html`<span class="whole">${role.name}</span>`, ...AREAS.map(area => html`<${PermissionCell} area=${area} rules=${role.rules} />`),
    role.builtIn ? html`<span class="quiet">${t('roles.fixed')}</span>` : html`<div class="row-actions">
      <${RowAction} name="edit" of=${role.name} onClick=${() => setDialog({ kind: 'edit', role })} />
      ${role.name !== ANONYMOUS && html`<${RowAction} name="remove" of=${role.name} danger onClick=${() => setDialog({ kind: 'remove', role })} />`}</div>`,
  ] });
  return html`
    <div class="heading"><h2>${t('access.roles')}</h2>
      <button type="button" id="new-role" onClick=${() => setDialog({ kind: 'edit' })}>${t('roles.new')}</button></div>
    <p class="quiet">${t('roles.text')}</p>
    <${AccessTable} title=${t('access.roles')} columns=${['role', ...AREAS.map(area => `area.${area}`), '']} rows=${roles.map(row)} />
    <p class="quiet">${t('roles.anonymous')}</p>
    ${dialog?.kind === 'edit' && html`<${RoleDialog} role=${dialog.role} names=${roles.map(x => x.name)} onClose=${close} onDone=${done} />`}
    ${dialog?.kind === 'remove' && html`<${ConfirmDialog} title=${t('roles.remove', { name: dialog.role.name })} danger
      text=${t('roles.remove.text')} go=${t('access.remove')} act=${remove} onClose=${done} />`}`;
}

function RoleDialog({ role, names, onClose, onDone }) {
  const [text, setText] = useState(role?.rules.join('\n') ?? '');
  const blind = writeOnlyTargets(parseRules(text));
  const namespaces = useNamespaces();
  /** Adds read and write rules for the selected namespace. */
  const letEdit = event => {
    if (!event.target.value) return;
    const target = `config:${event.target.value}`;
    setText([...new Set([...parseRules(text), `read ${target}`, `write ${target}`])].join('\n'));
  };
  const { submit, busy, error } = useSubmit(async event => {
    const name = role?.name ?? event.target.elements.name.value.trim();
    if (!role && names.includes(name)) throw new Error(t('roles.taken', { name }));
    await api.putRole(name, parseRules(text), role?.version ?? 0);
    toast(t('roles.kept', { name }));
  }, onDone);
  return html`<${Dialog} small title=${role?.name ?? t('roles.new')} onClose=${onClose}>
    <form class="tight" onSubmit=${submit}>
      ${role?.name === ANONYMOUS && html`<div class="banner warn">${t('roles.narrow')}</div>`}
      ${!role && html`<label class="field"><span>${t('roles.name')}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${t('access.edits')}</span><select name="edits" onChange=${letEdit}>
        <option value="">–</option>${(namespaces ?? []).map(one => html`<option value=${one.name}>${one.name}</option>`)}</select></label>
      <label class="field"><span>${t('roles.rules')}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${false} value=${text} onInput=${e => setText(e.target.value)}></textarea></label>
      ${blind.length > 0 && html`<div class="banner warn" role="status">${t('roles.unseen', { names: blind.join(', ') })}</div>`}
      <p class="quiet">${t('roles.hint')}</p>
      <ul class="rules mono quiet">${['read config:orders', 'write config:orders/db', 'lock lock:orders/*', 'administer server']
        .map(rule => html`<li>${rule}</li>`)}</ul>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('access.save')}</button>
      </div>
    </form>
  </${Dialog}>`;
}
