// Text with marks of an unfinished merge breaks whoever reads it, and is easily overlooked in a long one.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { hasConflictMarkers } from '../logic/merge.js';

/** A question that a form with such contents is not sent without. @param {{contents: import('../logic/content.js').Content[]}} props */
export const ConflictMarkerWarning = ({ contents }) => contents.some(one => isText(one) && hasConflictMarkers(one.value)) && html`<div class="banner warn" role="alert">${t('publish.marked')}
  <label class="choice"><input type="checkbox" name="marked" required />${t('publish.marked.go')}</label></div>`;
