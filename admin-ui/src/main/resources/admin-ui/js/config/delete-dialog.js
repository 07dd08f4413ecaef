// Deletes the displayed version of a key. Its history is retained and can be restored.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { ValueDiff } from '../components/value-diff.js';
import { ValueChange } from '../components/value.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { author, toast } from '../state.js';
import { AuthorCommentFields } from './author-comment-fields.js';
import { versionLabel } from './conflict.js';
import { AllRecipients } from './recipients.js';
import { catchVersionConflict } from './version-conflict.js';

export function DeleteDialog({ ns, name, shown, newest, onClose, onRemoved }) {
  const [comment, setComment] = useState('');
  /** The version to delete. If it is newer than the one initially shown, the user must confirm reviewing it. */
  const [target, setTarget] = useState(newest.version ? newest : shown);
  const remove = async () => {
    const answer = await api.remove(ns, name, target.version, author.value, comment);
    toast(t('remove.done', { name }));
    return answer;
  };
  const { submit, busy, error } = useSubmit(() => catchVersionConflict(ns, name, remove), answer => {
    if (answer.inTheWay?.version) setTarget(answer.inTheWay);
    else onRemoved(answer.inTheWay ?? answer);
  });
  const news = target.version !== shown.version;
  return html`<${Dialog} small=${!news} title=${t('remove.title', { name: `${ns}/${name}` })} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t('remove.text')}</p>
      ${!news && html`<p><${ValueChange} name=${name} before=${target} after=${null} /></p>`}
      <${AllRecipients} ns=${ns} keys=${[name]} />
      ${news && html`
        <div class="banner warn" role="alert">${t('conflict.text', { n: target.version, author: target.author || '–' })}</div>
        <${ValueDiff} name=${name} before=${shown} after=${target} labels=${[versionLabel(shown), versionLabel(target)]} />
        <label class="row"><input key=${target.version} name="seen" type="checkbox" required />
          ${t('remove.newer', { n: target.version })}</label>`}
      ${!busy && newest.version > target.version && html`
        <div class="banner warn" role="alert">${t('publish.meanwhile', { n: newest.version })}</div>`}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <${AuthorCommentFields} comment=${comment} onComment=${setComment} />
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="danger" type="submit" disabled=${busy}>${t('remove.now', { ns })}</button>
      </div>
    </form>
  </${Dialog}>`;
}
