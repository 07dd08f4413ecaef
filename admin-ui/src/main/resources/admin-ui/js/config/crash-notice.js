/** @import { Crash } from '../logic/attention.js' */
import { html } from '../../vendor/ui.js';
import { dismissCrash } from '../attention.js';
import { usePermission } from '../hooks/permission.js';
import { formatNumber, t } from '../i18n.js';
import { link } from '../state.js';

/**
 * The number of instances that crashed after a release, with the actions that resolve it.
 * @param {{crash: Crash}} props
 */
export function CrashNotice({ crash }) {
  const { namespace, release, instances } = crash;
  const mayWrite = usePermission('write', `config:${namespace}`).some;
  const rollback = `${link('config', namespace)}?tab=releases&undo=${release}`;
  return html`<span>${t('crash.text', { n: formatNumber(instances), release })}</span>
    <span class="spacer"></span>
    <span class="row">
      ${mayWrite && html`<a class="button undo" href=${rollback}>${t('releases.undo')}</a>`}
      <button type="button" name="dismiss" onClick=${() => dismissCrash(crash)}>${t('close')}</button>
    </span>`;
}
