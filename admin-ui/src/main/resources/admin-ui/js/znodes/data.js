// Displays and edits the data of a znode.
import { html, useLayoutEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { BinaryValue } from '../components/value-diff.js';
import { useReveal } from '../components/value.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { toBytes } from '../logic/content.js';
import { isText } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { maskSecrets } from '../logic/secrets.js';
import { toast } from '../state.js';

/** @param content null if the znode has no data @param version the current version, which replaces the text unless it has edits */
export function ZnodeData({ path, content, version, editing, onSaved }) {
  const current = { text: content?.value ?? '', version };
  const [base, setBase] = useState(current);
  const [text, setText] = useState(base.text);
  useLayoutEffect(() => {
    if (text !== base.text) return;
    setBase(current);
    setText(current.text);
  }, [version]);
  const [revealed, reveal] = useReveal(path);
  const { submit, busy, error } = useSubmit(async () => {
    await api.writeZnode(path, toBytes({ value: text, encoding: 'utf-8' }), base.version);
    setBase({ text, version: base.version + 1 });
    toast(t('tree.saved'));
  }, onSaved);
  if (content && !isText(content)) return html`<${BinaryValue} name=${path} content=${content} />`;
  if (!editing && !content) return html`<p class="quiet">${t('tree.nodata')}</p>`;
  if (!editing) {
    const [masked] = maskSecrets(path, [content.value]);
    return html`<pre class="value mono" tabindex="0">${escapeInvisible(revealed ? content.value : masked)}</pre>${masked !== content.value && html`<p>${reveal}</p>`}`;
  }
  return html`<form class="part" onSubmit=${submit}>
    <textarea name="data" class="mono" rows="10" aria-label=${t('tree.data')} spellcheck=${false} value=${text} onInput=${e => setText(e.target.value)}></textarea>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button class="primary" type="submit" disabled=${busy || text === base.text}>${t('access.save')}</button></div></form>`;
}
