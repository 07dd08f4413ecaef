// Inline rendering of values. All lists use these components, so secrets are always masked and invisible characters always shown.
import { html, useMemo, useState } from '../../vendor/ui.js';
import { formatNumber, t } from '../i18n.js';
import { toBytes } from '../logic/content.js';
import { countDifferingLines, excerptsOf, isShortLine } from '../logic/excerpt.js';

/** Returns whether secrets are revealed, and the button that toggles it. @param {string} name the key @return {[boolean, any]} */
export function useReveal(name) {
  const [revealed, setRevealed] = useState(false);
  const text = t(revealed ? 'value.hide' : 'value.reveal');
  return [revealed, html`<button type="button" class="plain reveal" aria-label=${`${text} ${name}`} onClick=${() => setRevealed(!revealed)}>${text}</button>`];
}

function Excerpt({ content, parts }) {
  if (!content) return html`<span class="quiet">${t('value.none')}</span>`;
  if (!parts) return html`<span class="quiet">${t('value.bytes')}, ${t('key.size', { n: formatNumber(content.bytes ?? toBytes(content).length) })}</span>`;
  if (!content.value) return html`<span class="quiet">${t('value.empty')}</span>`;
  return html`<bdi class="value mono" dir="ltr">${parts[0]}${parts[1] && html`<mark>${parts[1]}</mark>`}${parts[2]}</bdi>`;
}

/**
 * Renders values of one key so that their differences are highlighted. `reveal` is a button if they contain a secret; `masked` is whether one is hidden.
 * @param {string} name @param {any[]} contents null or undefined where the key does not exist
 */
export function useValues(name, contents) {
  const [revealed, button] = useReveal(name);
  const { excerpts, hasSecret } = useMemo(() => excerptsOf(name, contents, revealed), [name, revealed, ...contents]);
  return {
    values: contents.map((content, i) => html`<${Excerpt} content=${content} parts=${excerpts[i]} />`),
    reveal: hasSecret && button,
    masked: hasSecret && !revealed,
  };
}

export function Value({ name, content }) {
  const { values, reveal } = useValues(name, [content]);
  return html`${values[0]}${reveal}`;
}

/** The number of differing lines of multi-line values, whose excerpts show only the first. */
export function DifferenceCount({ a, b }) {
  const n = useMemo(() => countDifferingLines(a, b), [a, b]);
  return n > 0 && html` <span class="badge flat">${t('value.lines', { n: formatNumber(n) })}</span>`;
}

/** Renders `old → new`. @param {{name: string, before: any, after: any, inButton?: boolean}} props `inButton` omits the reveal button */
export function ValueChange({ name, before, after, inButton }) {
  const { values, reveal } = useValues(name, [before, after]);
  return html`<span class="change">${values[0]} → ${values[1]}<${DifferenceCount} a=${before} b=${after} />${!inButton && reveal}</span>`;
}

/** Converts one side of a change in API form, where a null value means that the key does not exist. */
export const contentOf = side => (side.value === null ? null : side);

/** Like ValueChange, for sides in API form. Renders nothing unless both values are short and still retained. */
export const ShortChange = ({ name, before, after, inButton }) => [before, after].every(side => side.kept !== false && (side.value === null || isShortLine(side)))
  && html`<${ValueChange} name=${name} before=${contentOf(before)} after=${contentOf(after)} inButton=${inButton} />`;
