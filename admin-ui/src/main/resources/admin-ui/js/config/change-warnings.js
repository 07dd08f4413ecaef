// The warnings beside the buttons of a confirmation.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { formatOf } from '../logic/formats.js';
import { escapeInvisible } from '../logic/invisible.js';
import { hasConflictMarkers } from '../logic/merge.js';
import { isMergeable, mergeStep } from '../logic/plan.js';
import { subscribe } from '../stream/subscribe.js';
import { Acknowledge } from './recipients.js';
import { rolloutName } from './rollout-summary.js';

/** @import { Warning } from '../logic/affected-work.js' */
/** @import { Step } from '../logic/plan.js' */

const NAMES_SHOWN = 5;

/** @param {string[]} names */
function listNames(names) {
  const more = names.length > NAMES_SHOWN ? [`+${formatNumber(names.length - NAMES_SHOWN)}`] : [];
  return escapeInvisible([...names.slice(0, NAMES_SHOWN), ...more].join(', '));
}

/** Problems with the values that only the browser looks for. @param {{steps: Step[]}} props */
export function ValueWarnings({ steps }) {
  const binary = steps.some(({ key, after }) => after && !isText(after) && formatOf(key) !== 'text');
  const marked = steps.some(({ after }) => after && isText(after) && hasConflictMarkers(after.value));
  return html`${binary && html`<div class="banner warn" role="alert">${t('publish.bytes')}</div>`}
    ${marked && html`<${Acknowledge} name="marked" text=${t('publish.marked')} label=${t('publish.marked.go')} />`}`;
}

/** Warns if the server predicts that deleted keys could not be restored. @param {{ns: string, steps: Step[]}} props */
export function DeletionWarning({ ns, steps }) {
  const [losses, setLosses] = useState(/** @type {string[]} */ ([]));
  useEffect(() => {
    const deletions = steps.filter(step => step.before && !step.after);
    let isCurrent = true;
    setLosses([]);
    if (deletions.length) {
      api
        .partsOf(ns, deletions)
        .then(parts => api.preflight(ns, parts))
        .then(
          report => isCurrent && setLosses(report.irreversible),
          () => {}, // Publishing reports why the deletion is rejected.
        );
    }
    return () => {
      isCurrent = false;
    };
  }, [ns, steps]);
  const text = t('remove.final', { reasons: losses.join('; ') });
  return losses.length > 0 && html`<div class="banner warn" role="alert">${text}</div>`;
}

/** @param {{warnings: Warning[]}} props */
export const WorkWarnings = ({ warnings }) =>
  warnings.map(({ id, kind, required, keys, authors, rollout }) => {
    const text = t(`affected.${kind}`, {
      keys: listNames(keys),
      author: listNames(authors),
      name: rollout && rolloutName(rollout),
    });
    return required
      ? html`<${Acknowledge} key=${id} name=${kind} text=${text} />`
      : html`<p key=${id} class="banner plain">${text}</p>`;
  });

/** Merges the steps that have no conflicting lines, and fails if there is none. @param {string} ns @param {Step[]} steps */
async function mergeAll(ns, steps) {
  const bases = await Promise.all(
    steps.map(step => api.revision(ns, step.key, step.base ?? 0).catch(api.orIfAbsent(null))),
  );
  const merged = steps.flatMap((step, i) => mergeStep(step, bases[i]) ?? []);
  if (!merged.length) throw new Error(t('change.unmergeable', { keys: listNames(steps.map(step => step.key)) }));
  return merged;
}

/**
 * Requires a decision about the keys that were published after the user chose their values.
 * @param {{ns: string, late: Step[], canMerge: boolean, onMerged: (steps: Step[]) => void}} props
 */
export function LateChanges({ ns, late, canMerge, onMerged }) {
  const mergeable = canMerge ? late.filter(isMergeable) : [];
  const { submit, busy, error } = useSubmit(() => mergeAll(ns, mergeable), onMerged);
  const changed = late.filter(step => step.before);
  const deleted = late.filter(step => !step.before).map(step => step.key);
  const authors = listNames([...new Set(changed.map(step => step.before?.author || t('change.unknownAuthor')))]);
  const text = [
    changed.length > 0 && t('change.late', { keys: listNames(changed.map(step => step.key)), authors }),
    deleted.length > 0 && t('change.late.deleted', { keys: listNames(deleted) }),
    error?.message,
  ];
  const merge = html`<button type="button" name="merge" disabled=${busy} onClick=${submit}>${t('conflict.merge')}</button>`;
  return html`<${Acknowledge} name="overwrite" label=${t('change.overwrite')}
    text=${[text.filter(Boolean).join(' '), mergeable.length > 0 && merge]} />`;
}

/** Returns the latest concurrent change to one of the keys, until the steps are reloaded. @param {string} ns @param {Step[]} steps */
export function useConcurrentChange(ns, steps) {
  const [found, setFound] = useState(/** @type {{key?: string, version?: number}|null} */ (null));
  useEffect(() => {
    setFound(null);
    if (ns.includes('/')) return undefined; // a remote cluster has no event stream
    const keys = new Set(steps.map(step => step.key));
    /** @param {{key?: string}} event */
    const isShown = event => keys.has(event.key ?? '');
    return subscribe(ns, events => setFound(old => events.findLast(isShown) ?? old));
  }, [ns, steps]);
  return found;
}
