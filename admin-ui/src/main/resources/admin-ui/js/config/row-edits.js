// The changes that are collected in the key table and published together. Each is based on the version that the user
// saw when editing began.
import { signal } from '../../vendor/ui.js';
import { formatOf } from '../logic/formats.js';
import { stepOf } from '../logic/plan.js';

/** @import { Step } from '../logic/plan.js' */

/** The edits of the displayed namespace, by key. */
export const rowEdits = signal(/** @type {Map<string, Step>} */ (new Map()));

/** The step whose value is open in the file editor. */
export const openFile = signal(/** @type {Step|null} */ (null));

/** Records steps, and drops the edits of the keys that they leave unchanged. @param {Step[]} steps */
export function stage(steps) {
  const next = new Map(rowEdits.value);
  for (const step of steps) {
    if (step.kind === 'same') next.delete(step.key);
    else next.set(step.key, step);
  }
  rowEdits.value = next;
}

/** Drops exactly these steps, and retains any later edit of their keys. @param {Step[]} steps */
export function unstage(steps) {
  rowEdits.value = new Map([...rowEdits.value].filter(([, step]) => !steps.includes(step)));
}

export function discardRowEdits() {
  rowEdits.value = new Map();
  openFile.value = null;
}

/** Adds a new key, whose row starts in edit mode. @param {string} key */
export function addRow(key) {
  const step = rowEdits.value.get(key) ?? stepOf(key, null, { value: '', encoding: 'utf-8' });
  stage([step]);
  if (formatOf(key) !== 'text') openFile.value = step;
}
