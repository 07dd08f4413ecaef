// Imports files as keys: reads the files, and opens the confirmation.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { formatNumber, t } from '../i18n.js';
import { changedFirst } from '../logic/plan.js';
import { profileFiles } from '../logic/profile-files.js';
import { confirmChange } from './change.js';
import { SplitDialog } from './split-dialog.js';

const FILES_SHOWN = 10;

/** Reads files, a folder or an archive into a map from key to content. @param {string} ns @param {File[]} chosen */
async function keysOf(ns, chosen) {
  const { ArchiveError, BYTES_MAX, keysOfFiles, keysOfZip } = await import('../logic/archive.js');
  try {
    if (chosen.reduce((sum, file) => sum + file.size, 0) > BYTES_MAX) throw new ArchiveError('import.large');
    const files = await Promise.all(chosen.map(async file => /** @type {[string, Uint8Array]} */ ([file.webkitRelativePath || file.name, new Uint8Array(await file.arrayBuffer())])));
    const inFolder = Boolean(chosen[0]?.webkitRelativePath);
    return !inFolder && files.length === 1 && /\.zip$/i.test(files[0][0]) ? keysOfZip(files[0][1]) : keysOfFiles(files, inFolder);
  } catch (e) {
    throw e instanceof ArchiveError ? new Error(t(e.message, { ...e.details, n: formatNumber(BYTES_MAX), command: `latchkey import ${ns} FILE` })) : e;
  }
}

const planImport = async (ns, list) => changedFirst(await api.planChanges(ns, await keysOf(ns, [...list])));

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
