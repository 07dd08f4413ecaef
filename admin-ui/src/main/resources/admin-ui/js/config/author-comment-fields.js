import { html } from '../../vendor/ui.js';
import { AuthorField } from '../components/author-field.js';
import { t } from '../i18n.js';

export const AuthorCommentFields = ({ comment, onComment, required }) => html`<div class="signature">
  <${AuthorField} />
  <label class="field"><span>${t('sign.comment')}</span>
    <input name="comment" maxlength="500" required=${required} value=${comment} onInput=${e => onComment(e.target.value)} /></label>
</div>`;
