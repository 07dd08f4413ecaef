// Warns that the page shows data which can no longer be updated.
import { html, signal, useEffect } from '../../vendor/ui.js';
import { t } from '../i18n.js';

const failures = signal(/** @type {Error[]} */ ([]));

/** Shows the warning while the component is mounted. @param {Error|null} error why its data was not updated */
export function useOutdatedWarning(error) {
  useEffect(() => {
    if (!error) return undefined;
    failures.value = [...failures.value, error];
    return () => {
      failures.value = failures.value.filter(other => other !== error);
    };
  }, [error]);
}

/** @param {{foot?: boolean}} props `foot`: whether it is at the bottom of the page */
export const OutdatedWarning = ({ foot }) =>
  failures.value.length > 0 &&
  html`<div class="banner warn outdated ${foot ? 'foot' : ''}" role="alert">
    ${t('rollout.outdated', { reason: failures.value[0].message })}</div>`;
