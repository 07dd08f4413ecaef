// The roles of a new access token: by default, read access to the namespace of one application.
import { html, useState } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { applicationRoles } from '../logic/access.js';
import { RoleCheckboxes, selectedRoles } from './shared.js';

/** @param {HTMLFormElement} form @throws {Error} if the form grants nothing */
export function tokenRoles(form) {
  const data = new FormData(form);
  const text = (/** @type {string} */ name) => /** @type {string[]} */ (data.getAll(name));
  const scope = text('scope').join('').trim();
  const roles = [...applicationRoles(text('namespace'), text('locks')[0] === 'any', scope), ...selectedRoles(form)];
  if (!roles.length) throw new Error(t('tokens.roles.none'));
  return [...new Set(roles)];
}

/**
 * Selects the namespace that is named like the application, until the user changes the selection.
 * @param {{application: string, namespaces: string[], roles: string[], mayLockAny: boolean}} props
 */
export function ApplicationRoles({ application, namespaces, roles, mayLockAny }) {
  const [chosen, setChosen] = useState(/** @type {string[]|null} */ (null));
  const choices = mayLockAny ? ['none', 'scope', 'any'] : ['none', 'scope'];
  const [locks, setLocks] = useState('none');
  const selected = chosen ?? [application.trim()].filter(name => namespaces.includes(name));
  /** @param {string} name */
  const toggle = name =>
    setChosen(selected.includes(name) ? selected.filter(one => one !== name) : [...selected, name]);
  /** @param {{currentTarget: HTMLSelectElement}} event */
  const onLocks = event => setLocks(event.currentTarget.value);
  const checkboxes = namespaces.map(
    name => html`<label key=${name} class="choice"><input type="checkbox" name="namespace" value=${name}
      checked=${selected.includes(name)} onChange=${() => toggle(name)} /><span>${name}</span></label>`,
  );
  const scope = html`<label class="field"><span>${t('tokens.scope')}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;
  return html`<fieldset><legend>${t('tokens.namespaces')}</legend>
      <div class="row namespace-roles">${checkboxes.length ? checkboxes : t('tokens.namespaces.none')}</div></fieldset>
    <label class="field"><span>${t('nav.locks')}</span>
      <select name="locks" value=${locks} onChange=${onLocks}>
        ${choices.map(choice => html`<option value=${choice}>${t(`tokens.locks.${choice}`)}</option>`)}</select></label>
    ${locks === 'scope' && scope}
    <details><summary>${t('tokens.roles.other')}</summary><${RoleCheckboxes} all=${roles} /></details>`;
}
