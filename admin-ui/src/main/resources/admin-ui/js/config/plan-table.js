// Preview of the changes to one or more keys.
import { html, useEffect, useState } from '../../vendor/ui.js';
import { KeyName } from '../components/key-name.js';
import { Pager, usePage } from '../components/list.js';
import { ValueDiff, versionLabel } from '../components/value-diff.js';
import { useValues, ValueChange } from '../components/value.js';
import { t } from '../i18n.js';
import { ABSENT, isPlainLine, isText } from '../logic/draft.js';
import { withValue } from '../logic/plan.js';
import { keysTogether, PropertyChanges } from './property-changes.js';

const PAGE = 500;

/** A value that contains a secret becomes editable when it is revealed. */
function ValueField({ step, expanded, onEdit }) {
  const { key, before, after } = step;
  const { values, masked } = useValues(key, [before, after]);
  const [hidden, setHidden] = useState(masked);
  const [plain] = useState(isPlainLine(after));
  const edit = value => onEdit([withValue(step, { value, encoding: 'utf-8' })]);
  const label = t('key.editor', { name: key });
  return html`<div class="change">${!expanded && html`${values[0]} → ${hidden && values[1]} `}${hidden
    ? html`<button type="button" class="plain reveal" aria-label=${`${t('change.reveal')} ${key}`} onClick=${() => setHidden(false)}>${t('change.reveal')}</button>`
    : plain ? html`<textarea class="mono" rows=${Math.min(8, after.value.split('\n').length)} spellcheck=${false} aria-label=${label}
        value=${after.value} onInput=${e => edit(e.target.value)}></textarea>`
      : html`<code-editor label=${label} value=${after.value} onedit=${e => edit(e.detail)}></code-editor>`}</div>`;
}

/**
 * @param {{ns: string, steps: import('../logic/plan.js').Step[], open?: string, left?: string[], onLeft?: any, onEdit?: any, linkOf?: any, actionOf?: any}} props `open`: the key to expand;
 *   `left`: keys that the user excluded
 */
export function PlanTable({ ns, steps, open = '', left = [], onLeft, onEdit, linkOf, actionOf }) {
  const [seen, setSeen] = useState(open);
  useEffect(() => { if (open) setSeen(open); }, [open]);
  const page = usePage(steps, [], PAGE);
  const together = keysTogether(steps.filter(step => !left.includes(step.key)));
  const diff = ({ key, before, after }) => html`<tr key="seen"><td colspan="5"><${ValueDiff} name=${key} before=${before ?? ABSENT} after=${after ?? ABSENT}
    labels=${[before && !before.version ? t('history.now') : versionLabel(before), t(after ? 'publish.after' : 'publish.deleted')]} /></td></tr>`;
  return html`<table class="plan stacked"><tbody>${page.rows.map(step => html`<tr key=${step.key}>
      ${onLeft && steps.length > 1 && html`<td><input type="checkbox" aria-label=${step.key} checked=${!left.includes(step.key)}
        onChange=${e => onLeft(e.target.checked ? left.filter(key => key !== step.key) : [...left, step.key])} /></td>`}
      <th scope="row" class="mono long">${linkOf?.(step.key) ?? html`<${KeyName} name=${step.key} />`}</th><td><span class="badge flat ${step.after ? '' : 'bad'}">${t(`import.${step.kind}`)}</span></td>
      <td class="plan-change">${onEdit && step.after && isText(step.after) ? html`<${ValueField} step=${step} expanded=${seen === step.key} onEdit=${onEdit} />`
        : seen !== step.key && html`<${ValueChange} name=${step.key} before=${step.before} after=${step.after} />`}</td>
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(seen === step.key)} aria-label=${`${t('releases.see')} ${step.key}`}
        onClick=${() => setSeen(seen === step.key ? '' : step.key)}>${t('releases.see')}</button>${actionOf?.(step.key)}</td></tr>
    <${PropertyChanges} ns=${ns} name=${step.key} before=${step.before} after=${step.after} together=${together} />
    ${seen === step.key && diff(step)}`)}</tbody></table>
  <${Pager} ...${page} />`;
}
