// The value editor and its toolbar.
import { html, useState } from '../../vendor/ui.js';
import { BinaryValue } from '../components/binary-value.js';
import { Download, Upload } from '../components/file-buttons.js';
import { Icon } from '../components/icon.js';
import { t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { canFormat } from '../logic/formats.js';
import { lineEndsIn } from '../logic/lines.js';
import { toast } from '../state.js';
import { indentsWithTab } from './code-editor.js';
import { languageOf } from './preload.js';

const LINE_END_NAMES = { '\n': 'LF', '\r\n': 'CRLF', '\r': 'CR' };

/** Sets the text only on a new element. After that, the element owns the text. */
function bind(element, ref, text, language, schema) {
  if (!element) return; // ref callbacks receive null before each render
  if (ref.current !== element) element.value = text;
  ref.current = element;
  element.language = language;
  element.schema = schema;
}

const Tool = ({ icon, label, id, act, pressed }) => html`<button type="button" class="plain" id=${id} title=${label} aria-label=${label} aria-pressed=${pressed}
  onClick=${act}><${Icon} name=${icon} /></button>`;

/**
 * @param schema the key's JSON Schema, if any
 * @param editor ref that receives the element
 * @param onText,onContent called when the user changes the value
 */
export function ValueEditor({ name, draft, editor, format, schema, fixed, mayWrite, onText, onContent, children }) {
  const [large, setLarge] = useState(false);
  const ends = isText(draft) ? lineEndsIn(draft.value) : [];
  const language = format === 'text' ? languageOf(name, draft.value) : format;
  const tidy = async () => {
    const { formatDocument } = await import('../logic/format-document.js');
    const text = editor.current.value;
    const value = canFormat(format) ? formatDocument(format, text) : null;
    if (value === null) toast(t('editor.format.not'), 'bad');
    else if (value === text) toast(t('editor.format.same'));
    else onContent({ value, encoding: 'utf-8' });
  };
  const onKeyDown = event => { if (event.key === 'Escape' && large && !event.defaultPrevented) setLarge(false); };
  return html`<div class="fill ${large ? 'large' : ''}" onKeyDown=${onKeyDown}>
    <div class="row">
      ${isText(draft) && html`<${Tool} icon="search" label=${t('editor.find')} act=${() => editor.current.find()} />
        ${mayWrite && canFormat(format) && html`<${Tool} icon="format" id="format" label=${t('editor.format')} act=${tidy} />`}`}
      ${mayWrite && isText(draft) && indentsWithTab(language) && html`<span class="quiet tab-hint">${t('editor.tab')}</span>`}
      <span class="spacer"></span>
      ${ends.some(end => end !== '\n') && html`<span class="badge flat">${ends.map(end => LINE_END_NAMES[end]).join(' + ')}</span>`}
      <${Download} id="download" name=${name} content=${draft} />
      ${mayWrite && html`<${Upload} onContent=${onContent} />`}
      <${Tool} icon=${large ? 'window' : 'fullscreen'} id="fullscreen" pressed=${String(large)} label=${t(large ? 'editor.small' : 'editor.large')} act=${() => setLarge(!large)} />
    </div>
    ${isText(draft) ? html`<code-editor label=${t('key.editor', { name })} fixed=${fixed} ref=${el => bind(el, editor, draft.value, language, schema)}
        onedit=${e => onText(e.detail)}></code-editor>`
      : html`<div class="panel"><${BinaryValue} name=${name} content=${draft} /><p>${t('key.binary')}</p></div>`}
    ${children}
  </div>`;
}
