import { html } from '../../vendor/ui.js';
import { DifferenceCount, useValues } from '../components/value.js';
import { sameEntry } from '../logic/comparison.js';

/**
 * The value cells of a comparison row. A cell is highlighted if it differs from an adjacent one.
 * @param {{row: import('../logic/comparison.js').Row, labels: string[], action?: (column: number) => any}} props `labels`: column names, shown on narrow screens
 */
export function ValueCells({ row: { key, entries }, labels, action }) {
  const { values, reveal } = useValues(key, entries);
  const differs = i => entries.slice(Math.max(0, i - 1), i + 2).some(other => !sameEntry(other, entries[i]));
  return entries.map((entry, i) => html`<td key=${i} class="side-value ${differs(i) ? 'differs' : ''}" data-ns=${labels[i]}>
    ${action?.(i)}${values[i]}<${DifferenceCount} a=${entries[i - 1]} b=${entry} />${i === entries.length - 1 && reveal}</td>`);
}
