// Hooks for views that hold unpublished edits.
import { useEffect, useLayoutEffect, useRef } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { unsavedWork } from '../state.js';

/**
 * Asks for confirmation before leaving unsaved edits. A layout effect, because the next click may navigate.
 * @param {string} name file name, if the user has to download the edits @param {import('../logic/content.js').Content|null} content null without edits
 */
export function useLeaveGuard(name, content) {
  useLayoutEffect(() => {
    unsavedWork.guard = content && (() => confirm(t('key.unsaved')));
    unsavedWork.unsaved = content && { name, content };
    return () => { unsavedWork.guard = null; unsavedWork.unsaved = null; };
  }, [content]);
}

/** Handles Ctrl-S anywhere on the page while no dialog is open. The action is deferred so that it sees the latest input. */
export function useSaveShortcut(act) {
  const latest = useRef(act);
  latest.current = act;
  useEffect(() => {
    const onKeyDown = event => {
      if (event.key !== 's' || !(event.ctrlKey || event.metaKey) || event.altKey) return;
      event.preventDefault(); // suppress the browser's save dialog
      setTimeout(() => document.querySelector('dialog[open]') || latest.current());
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}
