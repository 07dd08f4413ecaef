// Resolves a conflict with a version that was stored during editing.
import { html } from '../../vendor/ui.js';
import { Dialog } from '../components/dialog.js';
import { ValueDiff, versionLabel } from '../components/value-diff.js';
import { t } from '../i18n.js';
import { canMerge, draftOf, keepMine, mergeBoth } from '../logic/draft.js';
import { toast } from '../state.js';

/** @param onDecided called with the draft rebased on their version, and whether it is ready to publish */
export function ConflictDialog({ title, text, name, draft, theirs, onDecided, onClose }) {
  const both = () => {
    const names = { theirs: versionLabel(theirs), mine: t('conflict.mine') };
    const merged = mergeBoth(draft, theirs, names);
    if (merged.conflicts) toast(t('conflict.marked', { n: merged.conflicts }), 'bad');
    onDecided(merged.draft, merged.conflicts === 0);
  };
  return html`<${Dialog} title=${title} onClose=${onClose}><div class="conflict">
    <div class="banner warn" role="alert">${text}</div>
    <h3>${t('conflict.they')}</h3>
    <${ValueDiff} name=${name} before=${draft.base} after=${theirs} labels=${[versionLabel(draft.base), versionLabel(theirs)]} />
    <h3>${t('conflict.you')}</h3>
    <${ValueDiff} name=${name} before=${draft.base} after=${draft} labels=${[versionLabel(draft.base), t('conflict.mine')]} />
    <div class="actions">
      <button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button type="button" id="take-theirs" onClick=${() => onDecided(draftOf(theirs), false)}>${t('conflict.take')}</button>
      <button type="button" id="keep-mine" onClick=${() => onDecided(keepMine(draft, theirs), true)}>${t('conflict.keep')}</button>
      ${canMerge(draft, theirs) && html`
        <button type="button" id="merge" class="primary" onClick=${both}>${t('conflict.merge')}</button>`}
    </div>
  </div></${Dialog}>`;
}
