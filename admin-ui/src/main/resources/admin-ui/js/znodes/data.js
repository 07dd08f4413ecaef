// Displays the data of a znode.
import { html } from '../../vendor/ui.js';
import { BinaryValue } from '../components/binary-value.js';
import { useReveal } from '../components/value.js';
import { t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { maskSecrets } from '../logic/secrets.js';

/** @import { Schema } from '../api/types.js' */

/** @param {{znode: Schema<'Znode'>}} props */
export function ZnodeData({ znode: { path, data, encoding = 'utf-8' } }) {
  const [revealed, reveal] = useReveal(path);
  if (data === null) return html`<p class="quiet">${t('tree.nodata')}</p>`;
  const content = { value: data, encoding };
  if (!isText(content)) return html`<${BinaryValue} name=${path} content=${content} />`;
  const [masked] = maskSecrets(path, [data]);
  return html`<pre class="value mono" tabindex="0">${escapeInvisible(revealed ? data : masked)}</pre>
    ${masked !== data && html`<p>${reveal}</p>`}`;
}
