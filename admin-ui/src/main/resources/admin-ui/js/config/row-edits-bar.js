// Lists the new keys among the edits of the key table, and publishes or discards all edits.
import { html, useLayoutEffect, useMemo } from '../../vendor/ui.js';
import { KeyName } from '../components/key-name.js';
import { useLeaveGuard, useSaveShortcut } from '../hooks/unsaved-edits.js';
import { formatNumber, t } from '../i18n.js';
import { hasKey } from '../logic/keys.js';
import { confirmChange } from './change.js';
import { FileEditDialog } from './file-edit-dialog.js';
import { discardRowEdits, openFile, rowEdits, unstage } from './row-edits.js';
import { EditableValue } from './row-value.js';

/** @import { Formats } from '../logic/formats.js' */
/** @import { Step } from '../logic/plan.js' */

/** The edits as a download, for a user who can no longer sign in. @param {Step[]} steps */
const asFile = steps => ({
  value: steps
    .map(({ key, after }) => (after ? `${key}=${after.value}\n` : `# ${key} ${t('publish.deleted')}\n`))
    .join(''),
  encoding: 'utf-8',
});

/** @param {{step: Step}} props */
const NewRow = ({ step }) => html`<tr class="edited">
  <th scope="row" class="mono long"><${KeyName} name=${step.key} /></th>
  <td class="brief"><div><${EditableValue} name=${step.key} step=${step} mayWrite /></div></td></tr>`;

/** @param {{ns: string, names: string[]|null, formats: Formats|null, onNewKey: () => void}} props */
export function RowEditsBar({ ns, names, formats, onNewKey }) {
  const edits = rowEdits.value;
  const steps = useMemo(() => [...edits.values()], [edits]);
  const n = formatNumber(steps.length);
  const publish = () => confirmChange({ ns, title: t('edits.title', { n, ns }), steps, onDone: () => unstage(steps) });
  useLayoutEffect(() => discardRowEdits, []);
  useLeaveGuard(
    `${ns}.txt`,
    useMemo(() => (steps.length ? asFile(steps) : null), [steps]),
  );
  useSaveShortcut(() => steps.length > 0 && publish());
  // This includes an edited key that another user has deleted.
  const unlisted = steps.filter(step => !hasKey(names ?? [], step.key));
  const rows = unlisted.map(step => html`<${NewRow} key=${step.key} step=${step} />`);
  const file = openFile.value;
  return html`
    ${
      steps.length > 0 &&
      html`<div id="edits">
      ${rows.length > 0 && html`<div class="scroll"><table id="new-rows"><tbody>${rows}</tbody></table></div>`}
      <div class="banner warn"><span role="status">${t('edits.count', { n })}</span><span class="spacer"></span>
        <button type="button" id="add-row" onClick=${onNewKey}>${t('key.new')}</button>
        <button type="button" id="discard-edits" onClick=${discardRowEdits}>${t('key.revert')}</button>
        <button type="button" id="publish-edits" class="primary" title="Ctrl-S" onClick=${publish}>
          ${t('key.publish', { ns })}</button></div></div>`
    }
    ${file && html`<${FileEditDialog} key=${file.key} ns=${ns} initial=${file} formats=${formats} />`}`;
}
