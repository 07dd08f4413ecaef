// Exports a namespace as a ZIP archive with a file for each key, or as one file of properties.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { saveFile } from '../components/file-buttons.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { toBase64, toBytes } from '../logic/content.js';
import { PartialReadWarning } from './partial-read.js';

/** @import { Schema } from '../api/types.js' */
/** @typedef {Schema<'FileFormat'>|'zip'} Format */

/** @type {Format[]} */
const FORMATS = ['zip', 'properties', 'yaml', 'json', 'env'];

/** @param {string} ns */
async function asArchive(ns) {
  const [entries, { ArchiveError, zipKeys }] = await Promise.all([api.values(ns), import('../logic/archive.js')]);
  try {
    return { content: zipKeys(entries), warnings: [] };
  } catch (e) {
    throw e instanceof ArchiveError ? new Error(t(e.message, e.details)) : e;
  }
}

/** @param {string} ns @param {Schema<'FileFormat'>} format */
async function asOneFile(ns, format) {
  const [entries, descriptions] = await Promise.all([api.values(ns), api.descriptions(ns)]);
  const keys = entries.map(entry => ({
    key: entry.key,
    valueBase64: toBase64(toBytes(entry)),
    description: descriptions.get(entry.key),
  }));
  return api.joinKeys(ns, { format, keys });
}

/** @param {{ns: string, onClose: () => void}} props */
export function ExportDialog({ ns, onClose }) {
  const [format, setFormat] = useState(/** @type {Format} */ ('zip'));
  const [warnings, setWarnings] = useState(/** @type {string[]} */ ([]));
  const download = async () => {
    setWarnings([]);
    const file = await (format === 'zip' ? asArchive(ns) : asOneFile(ns, format));
    saveFile(`${ns}.${format}`, new Blob([file.content]));
    return file.warnings;
  };
  const { submit, busy, error } = useSubmit(download, (/** @type {string[]} */ found) =>
    found.length ? setWarnings(found) : onClose(),
  );
  const choices = FORMATS.map(
    each => html`<label class="choice">
      <input type="radio" name="format" value=${each} checked=${each === format} onChange=${() => setFormat(each)} />
      ${each === 'zip' ? t('export.zip') : t('export.file', { name: `${ns}.${each}` })}</label>`,
  );
  return html`<${Dialog} small title=${t('export.title', { ns })} onClose=${onClose}><form onSubmit=${submit}>
    ${choices}
    <${PartialReadWarning} ns=${ns} />
    ${warnings.map(warning => html`<div class="banner warn" role="alert">${warning}</div>`)}
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${busy}>${t('file.save')}</button>
      <button type="button" onClick=${onClose}>${t('close')}</button></div>
  </form></${Dialog}>`;
}
