// The size, download and hexadecimal preview of a value.
import { html, useMemo } from '../../vendor/ui.js';
import { formatNumber, t } from '../i18n.js';
import { hexDump, toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { Download } from './file-buttons.js';

/** @import { Content } from '../logic/content.js' */

const PREVIEW_BYTES_MAX = 4096;

/** The preview starts closed, because secrets in binary data cannot be masked. @param {{name: string, content: Content}} props */
export function BinaryValue({ name, content }) {
  const bytes = useMemo(() => toBytes(content), [content]);
  return html`<div><p class="bytes">${isText(content) ? t('value.text') : t('value.bytes')}
    <span class="quiet">${t('key.size', { n: formatNumber(bytes.length) })}</span>
    <${Download} name=${name} content=${content} /></p>
    ${
      bytes.length > 0 &&
      html`<details class="dump"><summary>${t('value.preview', { n: formatNumber(Math.min(bytes.length, PREVIEW_BYTES_MAX)) })}</summary>
      <pre class="value mono" tabindex="0">${hexDump(bytes.subarray(0, PREVIEW_BYTES_MAX))}</pre></details>`
    }</div>`;
}
