// The text of a draft, for the editor.
import * as api from '../api.js';
import { t } from '../i18n.js';
import { ABSENT, canMerge, draftOf, withContent, mergeBoth } from '../logic/draft.js';
import { toast } from '../state.js';
import { versionLabel } from './conflict.js';

/**
 * A draft of somebody, joined with what others have published since; whole on the version that its author saw where that can't be: then the
 * reader decides when he publishes.
 * @return {Promise<import('../logic/draft.js').Draft>}
 */
export async function loadDraft(ns, name, newest) {
  const { base, after, author } = await api.draft(ns, name);
  // where that version is not kept any more, all that differs from the present one is shown
  const seen = base === newest.version ? newest : base ? await api.revision(ns, name, base).catch(() => newest) : ABSENT;
  const draft = withContent(draftOf(seen), after);
  if (seen.version === newest.version || !canMerge(draft, newest)) return draft;
  const { draft: merged, conflicts } = mergeBoth(draft, newest, { theirs: versionLabel(newest), mine: t('flag.draft') });
  toast(conflicts ? t('conflict.marked', { n: conflicts }) : t('key.joined', { author, n: newest.version }), conflicts ? 'bad' : 'ok');
  return merged;
}
