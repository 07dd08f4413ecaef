// Loads a saved draft into the editor.
import * as api from '../api.js';
import { versionLabel } from '../components/value-diff.js';
import { t } from '../i18n.js';
import { ABSENT, canMerge, draftOf, mergeBoth, withContent } from '../logic/draft.js';
import { toast } from '../state.js';

/**
 * Merges a draft with the versions published since it was saved. If it cannot be merged, it keeps its original base, and the publish
 * dialog reports the conflict.
 * @return {Promise<{draft: import('../logic/draft.js').Draft, saved: any}>}
 */
export async function loadDraft(ns, name, newest) {
  const saved = await api.draft(ns, name);
  const { base, after, author } = saved;
  // if the base version is no longer retained, an empty one makes every difference a conflict
  const seen = base === newest.version ? newest : base ? await api.revision(ns, name, base).catch(api.orIfAbsent({ ...ABSENT, version: base })) : ABSENT;
  const draft = withContent(draftOf(seen), after);
  if (seen.version === newest.version || !canMerge(draft, newest)) return { draft, saved };
  const { draft: merged, conflicts } = mergeBoth(draft, newest, { theirs: versionLabel(newest), mine: t('flag.draft') });
  toast(conflicts ? t('conflict.marked', { n: conflicts }) : t('key.joined', { author, n: newest.version }), conflicts ? 'bad' : 'ok');
  return { draft: merged, saved };
}
