// The edited value of a key or a znode.
import { useLayoutEffect, useRef, useState } from '../../vendor/ui.js';
import { draftOf, isEdited, sameVersion, withContent } from '../logic/draft.js';
import { useLeaveGuard } from './unsaved-edits.js';

/** @import { CodeEditor } from '../editor/code-editor.js' */
/** @import { Draft, Version } from '../logic/draft.js' */

/**
 * Holds the editor's content, and asks before the user leaves edits behind. New versions replace the content unless it has edits.
 * @param {string} name @param {Version|null} newest
 * @param {(newest: Version) => void} [onReplaced] called when a new version replaces the one that was shown
 */
export function useDraft(name, newest, onReplaced) {
  const [draft, setDraft] = useState(/** @type {Draft|null} */ (null));
  const editor = useRef(/** @type {CodeEditor|null} */ (null));
  const dirty = draft !== null && isEdited(draft);
  useLeaveGuard(name, dirty ? draft : null);
  // A layout effect, so that no keystroke can arrive between the check and the replacement.
  useLayoutEffect(() => {
    if (!newest || dirty || (draft && sameVersion(newest, draft.base))) return;
    setDraft(draftOf(newest));
    editor.current?.receive(newest.value);
    if (draft) onReplaced?.(newest);
  }, [newest, dirty, draft, onReplaced]);
  /** @param {Draft} next */
  const put = next => {
    setDraft(next);
    if (editor.current) editor.current.value = next.value;
  };
  /** @param {string} value */
  const type = value => setDraft(old => old && withContent(old, { value, encoding: 'utf-8' }));
  /** Keeps the content, which the user may have edited further while it was saved. @param {Version} base */
  const rebase = base => setDraft(old => old && { ...old, base });
  return { draft, dirty, editor, put, type, rebase };
}
