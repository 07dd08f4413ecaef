// Requests the confirmation of a change. The Configuration page shows the dialog, so it outlives the row or panel that opened it.
import { signal } from '../../vendor/ui.js';
import * as api from '../api.js';
import { contentOf } from '../components/value.js';
import { t } from '../i18n.js';
import { basedOn } from '../logic/plan.js';
import { toast } from '../state.js';

/** @typedef {import('../logic/plan.js').Step} Step */
/** @typedef {{author: string, comment: string, override?: boolean}} Signed */
/** @typedef {import('../logic/confirmation.js').Form} Form */
/**
 * @typedef {object} Change
 * @property {string} ns
 * @property {string} title
 * @property {Step[]} steps
 * @property {Form} [form]
 * @property {string} [note] a further consequence
 * @property {string[]} [warnings] about the source of the values
 * @property {boolean} [endsRollouts] whether it ends all rollouts and schedules of the namespace
 * @property {boolean} [whole] whether the server also applies the keys that the user may not read, which `steps` omits
 * @property {boolean} [selectable] whether keys can be left out
 * @property {boolean} [editable] whether the values can be edited
 * @property {(signed: Signed, steps: Step[]) => Promise<any>} [restore] publishes earlier values, which need no validation or rollout
 * @property {import('./submit-change.js').Stored} [stored] set if the server already has the values
 * @property {(form: Form) => void} [onForm]
 * @property {(theirs: any) => void} [onConflict] resolves a concurrent update instead of the dialog; receives the first key's version
 * @property {(result: import('./submit-change.js').Result, keys: string[]) => void} [onDone] called when the server has accepted the change to these keys
 */

export const pendingChange = signal(/** @type {Change & {id: number}|null} */ (null));
let count = 0;

export const closeChange = () => { pendingChange.value = null; };
addEventListener('hashchange', closeChange);

/** @param {Change|Promise<Change>} change */
export function confirmChange(change) {
  const { hash } = location;
  Promise.resolve(change).then(loaded => {
    if (location.hash.split('?')[0] === hash.split('?')[0]) pendingChange.value = { ...loaded, id: ++count };
  }, e => toast(e.message, 'bad'));
}

/**
 * Returns the steps from the current values to these. A key that is no longer at its base version is marked as late.
 * @param {string} ns @param {[key: string, after: Step['after'], base: number][]} values `base`: the version from which the user started, or 0 for no key
 */
export async function stepsTo(ns, values) {
  const planned = new Map((await api.planChanges(ns, new Map(values.map(([key, after]) => [key, after])))).map(step => [step.key, step]));
  return values.map(([key, , base]) => basedOn(/** @type {Step} */ (planned.get(key)), base));
}

/** @return {Promise<Change>} */
export async function rollbackOf(ns, n, onDone) {
  const { changes } = await api.release(ns, n);
  if (changes.some(change => !change.before.kept)) throw new Error(t('releases.gone'));
  return {
    ns, onDone, whole: true, title: t('releases.undo.title', { n, ns }), form: { comment: t('releases.undo.comment', { n }) },
    steps: await stepsTo(ns, changes.map(({ key, before, kind, version }) => [key, contentOf(before), kind === 'DELETE' ? 0 : version])),
    restore: (signed, shown) => api.undoRelease(ns, n, { ...signed, versions: api.versionsOf(shown) }),
  };
}

/** @param base the displayed version of the key @return {Promise<Change>} */
export async function restoreOf(ns, key, n, base, onDone) {
  return {
    ns, onDone, title: t('history.restore.title', { name: `${ns}/${key}`, n }), form: { comment: t('history.comment', { n }) },
    steps: await stepsTo(ns, [[key, contentOf(await api.revision(ns, key, n)), base]]),
    restore: (signed, [{ before }]) => api.rollback(ns, key, before?.version ?? 0, { ...signed, version: n }),
  };
}
