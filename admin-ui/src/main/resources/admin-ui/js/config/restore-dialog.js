// Restores an earlier version by publishing it again, with the same diff and conflict check as any publish.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Dialog } from '../components/dialog.js';
import { ValueDiff } from '../components/value-diff.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { author } from '../state.js';
import { AuthorCommentFields } from './author-comment-fields.js';
import { ConflictMarkerWarning } from './conflict-marker-warning.js';
import { versionLabel } from './conflict.js';
import { AllRecipients } from './recipients.js';
import { catchVersionConflict } from './version-conflict.js';

/** @param revision the version to restore, with its value @param newest the current version */
export function RestoreDialog({ ns, name, revision, newest, onClose, onRestored }) {
  const n = revision.version;
  const [comment, setComment] = useState(t('history.comment', { n }));
  /** The displayed version, on which the restore is conditional. */
  const [shown, setShown] = useState(newest);
  const [late, setLate] = useState(false);
  const restore = () => api.rollback(ns, name, n, shown.version, author.value, comment);
  const { submit, busy, error } = useSubmit(() => catchVersionConflict(ns, name, restore), answer => {
    setLate(Boolean(answer.inTheWay));
    if (answer.inTheWay) setShown(answer.inTheWay);
    else onRestored({ ...answer, value: revision.value, encoding: revision.encoding });
  });
  return html`<${Dialog} title=${t('history.restore.title', { name: `${ns}/${name}`, n })} onClose=${onClose}>
    <form onSubmit=${submit}>
      ${late && html`<div class="banner warn" role="alert">${shown.version
        ? t('history.late', { n: shown.version, author: shown.author || '–' }) : t('history.late.deleted')}</div>`}
      <${ValueDiff} name=${name} before=${shown} after=${revision} labels=${[`${t('history.now')}: ${versionLabel(shown)}`, `${t('history.then')}: ${t('key.version', { n })}`]} />
      <${AllRecipients} ns=${ns} keys=${[name]} />
      <${ConflictMarkerWarning} contents=${[revision]} />
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <${AuthorCommentFields} comment=${comment} onComment=${setComment} required />
      <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button id="restore-now" class="primary" type="submit" disabled=${busy}>${t('history.restore.go', { ns })}</button></div>
    </form></${Dialog}>`;
}
