// Components that are loaded on first render.
import { html, useEffect, useState } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { Skeleton } from './skeleton.js';

/**
 * Only a reload helps: browsers remember a failed import, and an upgraded server no longer has this page's scripts.
 * @param {Error} error
 */
const loadFailure = error => () =>
  html`<div class="banner bad" role="alert">${t('loading.failed', { reason: error.message })}</div>`;

/**
 * @param {() => Promise<any>} load resolves to the component
 * @param {() => any} Placeholder rendered while loading
 */
export function lazy(load, Placeholder = Skeleton) {
  /** @type {any} */
  let known = null;
  return function Later(props) {
    const [Part, setPart] = useState(() => known);
    useEffect(() => {
      if (!Part) load().then(found => { known = found; setPart(() => found); }, error => setPart(() => loadFailure(error)));
    }, []);
    return Part ? html`<${Part} ...${props} />` : html`<${Placeholder} />`;
  };
}

/** Placeholder for lazily loaded dialogs. */
export const NoPlaceholder = () => null;
