// Imports files as keys: previews the changes, then publishes them.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { fromBytes } from '../logic/content.js';
import { detectExporter, pathsToKeys, planOf } from '../logic/plan.js';
import { author, toast } from '../state.js';
import { AuthorCommentFields } from './author-comment-fields.js';
import { ConflictMarkerWarning } from './conflict-marker-warning.js';
import { PlanTable, usePublishSteps } from './plan-table.js';
import { AllRecipients } from './recipients.js';

/** Maximum total size of an import. */
const BYTES_MAX = 16_000_000;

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
  const center = detectExporter(Object.keys(files));
  if (center) throw new Error(t('import.others', { center, command: `latchkey import ${ns} FILE` }));
  const inFolder = Boolean(list[0]?.webkitRelativePath);
  const present = await api.values(ns).catch(e => { if (e.status === 404) return []; throw e; });
  const wanted = new Map(pathsToKeys(Object.keys(files), inFolder).map(([path, key]) => [key, fromBytes(files[path])]));
  return planOf(new Map(present.map(entry => /** @type {[string, any]} */ ([entry.key, entry]))), wanted);
}

const Pick = ({ id, text, folder, onPick }) => html`<label class="button" tabindex="0">${text}
  <input id=${id} type="file" class="unseen" multiple webkitdirectory=${folder} onChange=${e => onPick(e.target.files)} /></label>`;

export function ImportDialog({ ns, onClose }) {
  const [plan, setPlan] = useState(/** @type {import('../logic/plan.js').Step[]|null} */ (null));
  const [left, setLeft] = useState(/** @type {Set<string>} */ (new Set()));
  const [comment, setComment] = useState('');
  const [trouble, setTrouble] = useState('');
  const pick = list => planImport(ns, list).then(found => { setPlan(found); setLeft(new Set()); setTrouble(''); }, e => setTrouble(e.message));
  const changes = (plan ?? []).filter(step => step.kind !== 'same' && !left.has(step.key));
  const publish = usePublishSteps();
  const { submit, busy, error } = useSubmit(() => publish(ns, { author: author.value, comment }, changes),
    () => { toast(t('import.done', { n: formatNumber(changes.length) })); onClose(); });
  const flip = key => setLeft(old => {
    const next = new Set(old);
    if (!next.delete(key)) next.add(key);
    return next;
  });
  return html`<${Dialog} title=${t('import.title', { ns })} onClose=${onClose}><form onSubmit=${submit}>
    <div class="row"><${Pick} id="import-files" text=${t('import.files')} onPick=${pick} />
      <${Pick} id="import-folder" text=${t('import.folder')} folder onPick=${pick} /><span class="quiet">${t('import.text')}</span></div>
    ${(trouble || error) && html`<div class="banner bad" role="alert">${trouble || error?.message}</div>`}
    ${plan && html`<p role="status"><strong>${t('import.plan', { changed: formatNumber(changes.filter(x => x.kind === 'changed').length),
        fresh: formatNumber(changes.filter(x => x.kind === 'new').length), same: formatNumber(plan.filter(x => x.kind === 'same').length) })}</strong></p>
      <${PlanTable} steps=${plan} label=${t('import.title', { ns })} left=${left} onFlip=${flip} />
      <${AllRecipients} ns=${ns} keys=${changes.map(step => step.key)} />
      <${ConflictMarkerWarning} contents=${changes.map(step => step.after)} />
      <${AuthorCommentFields} comment=${comment} onComment=${setComment} />`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button id="import-now" class="primary" type="submit" disabled=${busy || !changes.length}>${t('publish.now', { ns })}</button></div>
  </form></${Dialog}>`;
}
