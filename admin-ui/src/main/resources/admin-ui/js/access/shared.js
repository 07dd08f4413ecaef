// Components shared by the Access pages.
import { html } from '../../vendor/ui.js';
import { Pager, usePage } from '../components/list.js';
import { t } from '../i18n.js';
import { editorRole } from '../logic/access.js';

/** @param columns message keys, without the `access.` prefix @param rows the cells of each row; the first is the row header */
export function AccessTable({ title, columns, rows, empty }) {
  const page = usePage(rows);
  if (!rows.length) return html`<p class="empty">${empty}</p>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${title}><table>
    <thead><tr>${columns.map(x => html`<th scope="col">${x ? t(`access.${x}`)
      : html`<span class="unseen">${t('access.actions')}</span>`}</th>`)}</tr></thead>
    <tbody>${page.rows.map(({ key, cells: [head, ...cells] }) => html`<tr key=${key}><th scope="row">${head}</th>
      ${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table></div><${Pager} ...${page} />`;
}

/** @param name message key, without the `access.` prefix @param of the subject of the action */
export const RowAction = ({ name, of, danger, onClick }) => html`<button type="button" class=${danger ? 'plain danger' : 'plain'}
  aria-label=${`${t(`access.${name}`)} ${of}`} onClick=${onClick}>${t(`access.${name}`)}</button>`;

const DESCRIBED = ['admin', 'publisher', 'editor', 'viewer', 'service'];

const RoleCheckbox = ({ role, given, children }) => html`<label class="choice"><input type="checkbox" name="role" value=${role} defaultChecked=${given.includes(role)} />
  <span>${children}</span></label>`;

/**
 * Role checkboxes. The editor roles of single namespaces come first, because the built-in roles apply to all namespaces.
 * @param all assignable roles @param given currently assigned roles @param namespaces for which to offer an editor role
 */
export function RoleCheckboxes({ all, given = [], namespaces = /** @type {{name: string}[]} */ ([]) }) {
  const editorRoles = namespaces.map(({ name }) => editorRole(name));
  return html`${namespaces.length > 0 && html`<fieldset><legend>${t('access.edits.several')}</legend><div class="row namespace-roles">
      ${namespaces.map(({ name }) => html`<${RoleCheckbox} key=${name} role=${editorRole(name)} given=${given}>${name}</${RoleCheckbox}>`)}</div></fieldset>`}
    <fieldset><legend>${t('access.roles')}</legend>${[...new Set([...all, ...given])].filter(role => !editorRoles.includes(role)).map(role => html`
      <${RoleCheckbox} key=${role} role=${role} given=${given}>${role} <span class="quiet">${DESCRIBED.includes(role) && `– ${t(`roles.about.${role}`)}`}</span></${RoleCheckbox}>`)}</fieldset>`;
}

/** @param {any} form @return {string[]} */
export const selectedRoles = form => [...new Set(new FormData(form).getAll('role').map(String).filter(Boolean))];

export const roleBadges = names => (names.length ? names.map(x => html`<span class="badge flat">${x}</span> `) : '–');
