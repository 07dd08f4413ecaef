import { html } from '../../vendor/ui.js';
import { me } from '../identity.js';
import { t } from '../i18n.js';
import { author, setAuthor } from '../state.js';

/** In whose name a change is made. The server knows who has signed in; all others say it themselves. */
export function AuthorField() {
  const name = me.value?.name;
  return html`<label class="field"><span>${t('sign.author')}</span>
    ${name ? html`<output name="author">${name}</output>`
      : html`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${author.value}
        onInput=${e => setAuthor(e.target.value)} />`}</label>`;
}
