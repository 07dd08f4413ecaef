// Warns a user who may read only some keys of a namespace, because the server omits the others without notice.
import { html } from '../../vendor/ui.js';
import { usePermission } from '../hooks/permission.js';
import { t } from '../i18n.js';

/** @param {{ns: string, message?: string}} props `ns`: a namespace of this cluster */
export function PartialReadWarning({ ns, message = t('namespace.partial', { ns }) }) {
  const { allowed, because } = usePermission('read', `config:${ns}`);
  return !allowed && because !== '' && html`<p class="banner warn" role="status">${message}</p>`;
}
