// Imports files as keys: reads the files, and opens the confirmation.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { formatNumber, t } from '../i18n.js';
import { fromBytes } from '../logic/content.js';
import { detectExporter, pathsToKeys, planOf } from '../logic/plan.js';
import { profileFiles } from '../logic/profile-files.js';
import { confirmChange } from './change.js';
import { SplitDialog } from './split-dialog.js';

/** Maximum total size of an import. */
const BYTES_MAX = 16_000_000;
const FILES_SHOWN = 10;

/** Checks the uncompressed size before extracting, to reject oversized archives. */
async function unzip(bytes) {
  const { unzipSync } = await import('../../vendor/zip.js');
  let total = 0;
  return unzipSync(bytes, { filter: file => {
    total += file.originalSize;
    if (total > BYTES_MAX) throw new Error(t('import.large', { n: formatNumber(BYTES_MAX) }));
    return true;
  } });
}

/** Reads files, a folder or an archive into a map from path to bytes. */
async function filesOf(list) {
  const chosen = [...list];
  if (chosen.reduce((sum, file) => sum + file.size, 0) > BYTES_MAX) throw new Error(t('import.large', { n: formatNumber(BYTES_MAX) }));
  if (chosen.length === 1 && chosen[0].name.toLowerCase().endsWith('.zip')) return unzip(new Uint8Array(await chosen[0].arrayBuffer()));
  const read = chosen.map(async file => [file.webkitRelativePath || file.name, new Uint8Array(await file.arrayBuffer())]);
  return Object.fromEntries(await Promise.all(read));
}

async function planImport(ns, list) {
  const files = await filesOf(list);
  const exporter = detectExporter(Object.keys(files));
  if (exporter) throw new Error(t('import.others', { center: exporter, command: `latchkey import ${ns} FILE` }));
  const inFolder = Boolean(list[0]?.webkitRelativePath);
  const present = await api.values(ns).catch(api.orIfAbsent([]));
  const wanted = new Map(pathsToKeys(Object.keys(files), inFolder).map(([path, key]) => [key, fromBytes(files[path])]));
  return planOf(new Map(present.map(entry => /** @type {[string, any]} */ ([entry.key, entry]))), wanted);
}

function profileWarnings(ns, steps) {
  const merged = profileFiles(ns, steps.map(step => step.key));
  const files = merged.slice(0, FILES_SHOWN).join(', ') + (merged.length > FILES_SHOWN ? ', …' : '');
  return merged.length ? [t('import.profiles', { ns, files, command: 'latchkey import --from spring DIR' })] : [];
}

const Pick = ({ id, text, folder, onPick }) => html`<label class="button" tabindex="0">${text}
  <input id=${id} type="file" class="unseen" multiple webkitdirectory=${folder} onChange=${e => onPick(e.target.files)} /></label>`;

export function ImportDialog({ ns, onClose }) {
  const [error, setError] = useState('');
  const [splitting, setSplitting] = useState(false);
  if (splitting) return html`<${SplitDialog} ns=${ns} onClose=${onClose} />`;
  const title = t('import.title', { ns });
  const pick = list => planImport(ns, list).then(steps => {
    const same = steps.filter(step => step.kind === 'same').length;
    onClose();
    confirmChange({ ns, title, steps, warnings: profileWarnings(ns, steps), selectable: true, note: same ? t('import.unchanged', { n: formatNumber(same) }) : '' });
  }, e => setError(e.message));
  return html`<${Dialog} small title=${title} onClose=${onClose}><div class="part"><p class="quiet">${t('import.text')}</p>
    <div class="row"><${Pick} id="import-files" text=${t('import.files')} onPick=${pick} /><${Pick} id="import-folder" text=${t('import.folder')} folder onPick=${pick} /></div>
    <p class="quiet">${t('split.offer')}</p>
    <div class="row"><button type="button" id="import-split" onClick=${() => setSplitting(true)}>${t('split.open')}</button></div>
    ${error && html`<div class="banner bad" role="alert">${error}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button></div></div></${Dialog}>`;
}
