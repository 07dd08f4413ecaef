// Components shared by the Access pages.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { editorRole } from '../logic/access.js';

/** @param columns message keys, without the `access.` prefix @param rows the cells of each row; the first is the row header */
export function AccessTable({ title, columns, rows, empty }) {
  if (!rows.length) return html`<p class="empty">${empty}</p>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${title}><table>
    <thead><tr>${columns.map(x => html`<th scope="col">${x ? t(`access.${x}`)
      : html`<span class="unseen">${t('access.actions')}</span>`}</th>`)}</tr></thead>
    <tbody>${rows.map(({ key, cells: [head, ...cells] }) => html`<tr key=${key}><th scope="row">${head}</th>
      ${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** @param name message key, without the `access.` prefix @param of the subject of the action */
export const RowAction = ({ name, of, danger, onClick }) => html`<button type="button" class=${danger ? 'plain danger' : 'plain'}
  aria-label=${`${t(`access.${name}`)} ${of}`} onClick=${onClick}>${t(`access.${name}`)}</button>`;

/** @param all assignable roles @param given currently assigned roles */
export const RoleCheckboxes = ({ all, given = [] }) => html`<fieldset><legend>${t('access.roles')}</legend>
  <div class="row">${[...new Set([...all, ...given])].map(role => html`<label class="whole"><input type="checkbox" name="role" value=${role}
    defaultChecked=${given.includes(role)} /> ${role}</label>`)}</div></fieldset>`;

/** Assigns the built-in editor role of a namespace, which the role list does not include. */
export const NamespaceEditorField = ({ namespaces }) => html`<label class="field"><span>${t('access.edits')}</span>
  <select name="role"><option value="">–</option>
    ${namespaces.map(({ name }) => html`<option value=${editorRole(name)}>${name}</option>`)}</select></label>`;

/** @param {any} form @return {string[]} */
export const selectedRoles = form => [...new Set(new FormData(form).getAll('role').map(String).filter(Boolean))];

export const roleBadges = names => (names.length ? names.map(x => html`<span class="badge flat">${x}</span> `) : '–');
