// Download and upload of text and binary values.
import { html, useRef } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { fromBytes, toBytes } from '../logic/content.js';

const KEPT_MS = 60_000;

/** @param {string} name @param {Blob} blob */
export function saveFile(name, blob) {
  const file = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = file;
  link.download = name.split('/').at(-1) ?? name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(file), KEPT_MS);
}

export function Download({ name, content, id }) {
  return html`<button type="button" class="plain" id=${id} onClick=${() => saveFile(name, new Blob([toBytes(content)]))}>${t('file.save')}</button>`;
}

export function Upload({ onContent }) {
  const input = useRef(/** @type {any} */ (null));
  const read = async () => {
    const [file] = input.current.files;
    input.current.value = ''; // allows selecting the same file again
    if (file) onContent(fromBytes(new Uint8Array(await file.arrayBuffer())));
  };
  return html`<input type="file" hidden ref=${input} onChange=${read} />
    <button type="button" class="plain" onClick=${() => input.current.click()}>${t('file.load')}</button>`;
}
