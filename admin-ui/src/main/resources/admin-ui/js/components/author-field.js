import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { author, setAuthor } from '../state.js';

/** The author of a change: the signed-in user, or a text field if authentication is disabled. */
export function AuthorField() {
  const name = me.value?.name;
  return html`<label class="field"><span>${t('sign.author')}</span>
    ${name ? html`<output name="author">${name}</output>`
      : html`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${author.value}
        onInput=${e => setAuthor(e.target.value)} />`}</label>`;
}
