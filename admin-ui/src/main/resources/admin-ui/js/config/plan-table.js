// Preview of the changes to several keys.
import { html, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ValueDiff } from '../components/value-diff.js';
import { ValueChange } from '../components/value.js';
import { formatNumber, t } from '../i18n.js';
import { ABSENT } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { splitIntoReleases } from '../logic/plan.js';
import { versionLabel } from './conflict.js';

const PAGE = 500;

/** @typedef {import('../logic/plan.js').Step} Step */

/** Converts steps to changes that are conditional on the displayed versions. @param {Step[]} steps */
export const toChanges = steps => steps.map(({ key, before, after }) => ({ ...api.toChange(key, after), ifVersion: before?.version ?? 0 }));

/** @param {string} ns @param {{author: string, comment: string}} signed @param {Step[]} steps */
const publish = (ns, signed, steps) => api.publishRelease(ns, { ...signed, changes: toChanges(steps) });

/** Publishes steps in as few releases as possible. A retry skips the steps that were already published. */
export function usePublishSteps(send = publish) {
  const done = useRef(/** @type {WeakSet<Step>} */ (new WeakSet()));
  return async (/** @type {string} */ ns, /** @type {{author: string, comment: string}} */ signed, /** @type {Step[]} */ steps) => {
    const parts = splitIntoReleases(steps.filter(step => !done.current.has(step)));
    if (parts.length > 1 && send === publish) await api.preflight(ns, parts);
    for (const part of parts) {
      await send(ns, signed, part);
      for (const step of part) done.current.add(step);
    }
  };
}

/**
 * @param {{steps: Step[], label: string, open?: string, left?: Set<string>, onFlip?: (key: string) => void}} props `open`: initially
 *   expanded key; `left`: keys that the user excluded
 */
export function PlanTable({ steps, label, open = '', left, onFlip }) {
  const [seen, setSeen] = useState(open);
  const [shown, setShown] = useState(PAGE);
  const releases = splitIntoReleases(steps.filter(step => step.kind !== 'same' && !left?.has(step.key))).length;
  return html`${releases > 1 && html`<p class="banner plain">${t('import.releases', { n: formatNumber(releases) })}</p>`}
  <div class="scroll plan" tabindex="0" role="group" aria-label=${label}><table id="plan" class="stacked"><tbody>${steps.slice(0, shown).map(step => html`<tr key=${step.key}>
      ${onFlip && html`<td>${step.kind !== 'same' && html`<input type="checkbox" aria-label=${step.key} checked=${!left?.has(step.key)} onChange=${() => onFlip(step.key)} />`}</td>`}
      <th scope="row" class="mono long">${escapeInvisible(step.key)}</th><td><span class="badge flat">${t(`import.${step.kind}`)}</span></td>
      <td class="plan-change">${step.kind !== 'same' && html`<${ValueChange} name=${step.key} before=${step.before} after=${step.after} />`}</td>
      <td class="row-actions">${step.kind !== 'same' && html`<button type="button" class="plain" aria-expanded=${String(seen === step.key)} aria-label=${`${t('releases.see')} ${step.key}`}
        onClick=${() => setSeen(seen === step.key ? '' : step.key)}>${t('releases.see')}</button>`}</td></tr>
    ${seen === step.key && html`<tr key="seen"><td colspan="5"><${ValueDiff} name=${step.key} before=${step.before ?? ABSENT} after=${step.after ?? ABSENT}
      labels=${[versionLabel(step.before ?? ABSENT), t('publish.after')]} /></td></tr>`}`)}</tbody></table></div>
  ${steps.length > shown && html`<p class="row"><span class="quiet">${t('delivery.cut', { shown: formatNumber(shown), total: formatNumber(steps.length) })}</span>
    <button type="button" onClick=${() => setShown(shown + PAGE)}>${t('timeline.more')}</button></p>`}`;
}
