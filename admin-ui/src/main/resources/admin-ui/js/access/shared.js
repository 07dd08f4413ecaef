// What the tables about access have in common.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { editorRole } from '../logic/access.js';

/** @param columns keys of the dictionaries, behind `access.` @param rows cells of each, the first its heading */
export function AccessTable({ title, columns, rows, empty }) {
  if (!rows.length) return html`<p class="empty">${empty}</p>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${title}><table>
    <thead><tr>${columns.map(x => html`<th scope="col">${x ? t(`access.${x}`)
      : html`<span class="unseen">${t('access.actions')}</span>`}</th>`)}</tr></thead>
    <tbody>${rows.map(({ key, cells: [head, ...cells] }) => html`<tr key=${key}><th scope="row">${head}</th>
      ${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** @param name of the action, as the dictionaries have it behind `access.` @param of what it is about */
export const RowAction = ({ name, of, danger, onClick }) => html`<button type="button" class=${danger ? 'plain danger' : 'plain'}
  aria-label=${`${t(`access.${name}`)} ${of}`} onClick=${onClick}>${t(`access.${name}`)}</button>`;

/** @param all names of roles that can be given @param given those that are */
export const RoleCheckboxes = ({ all, given = [] }) => html`<fieldset><legend>${t('access.roles')}</legend>
  <div class="row">${[...new Set([...all, ...given])].map(role => html`<label class="whole"><input type="checkbox" name="role" value=${role}
    defaultChecked=${given.includes(role)} /> ${role}</label>`)}</div></fieldset>`;

/** The shortest way to a role for one namespace, which need not be in any list yet. */
export const NamespaceEditorField = ({ namespaces }) => html`<label class="field"><span>${t('access.edits')}</span>
  <select name="role"><option value="">–</option>
    ${namespaces.map(({ name }) => html`<option value=${editorRole(name)}>${name}</option>`)}</select></label>`;

/** @param {any} form @return {string[]} */
export const selectedRoles = form => [...new Set(new FormData(form).getAll('role').map(String).filter(Boolean))];

export const roleBadges = names => (names.length ? names.map(x => html`<span class="badge flat">${x}</span> `) : '–');
