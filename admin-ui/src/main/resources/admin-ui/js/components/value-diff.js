// Side-by-side diff of two values. Secrets are masked until revealed, and binary values show their size.
import { html, useEffect, useMemo, useRef, useState } from '../../vendor/ui.js';
import { languageOf } from '../editor/preload.js';
import { formatNumber, t } from '../i18n.js';
import { toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { maskSecrets } from '../logic/secrets.js';
import { BinaryValue } from './binary-value.js';
import { Icon } from './icon.js';
import { DifferenceCount, useReveal } from './value.js';

export const versionLabel = version => version?.label ?? (version?.version ? t('key.version', { n: version.version }) : t('publish.new'));

export const sizeOf = content => formatNumber(toBytes(content).length);

/** @param before,after the values to compare @param labels column headings */
export function ValueDiff({ name, before, after, labels }) {
  const view = useRef(/** @type {any} */ (null));
  const [below, setBelow] = useState(0);
  const [differences, setDifferences] = useState(0);
  const texts = isText(before) && isText(after);
  const [revealed, reveal] = useReveal(name);
  const plain = texts ? [before.value, after.value] : [];
  const masked = useMemo(() => maskSecrets(name, plain), [name, texts, before.value, after.value]);
  const [left, right] = revealed ? plain : masked;
  useEffect(() => {
    if (texts) view.current.texts = { before: left, after: right, language: languageOf(name, after.value) };
  }, [left, right, texts]);
  return html`<div class="compare">
    <div class="sides quiet"><span>${labels[0]}</span><span class="row">${labels[1]}<${DifferenceCount} a=${before} b=${after} /><span class="spacer"></span>
      ${masked.some((text, i) => text !== plain[i]) && reveal}
      ${texts && differences > 1 && html`<button type="button" class="plain" aria-label=${t('diff.previous')} title=${t('diff.previous')} onClick=${() => view.current.showPrevious()}><${Icon} name="up" /></button>
        <button type="button" class="plain" aria-label=${t('diff.next')} title=${t('diff.next')} onClick=${() => view.current.showNext()}><${Icon} name="down" /></button>`}</span></div>
    ${texts ? html`<diff-view ref=${view} label-before=${labels[0]} label-after=${labels[1]}
        onbelow=${e => { setBelow(e.detail.below); setDifferences(e.detail.all); }}></diff-view>
        <button type="button" class="plain below" hidden=${!below} onClick=${() => view.current.showNext()}>${t('diff.below', { n: below })}</button>`
      : html`<div class="sides"><${BinaryValue} name=${name} content=${before} /><${BinaryValue} name=${name} content=${after} /></div>`}
  </div>`;
}
