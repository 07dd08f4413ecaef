// Merge conflict markers break consumers and are easy to miss in a long value.
import { html } from '../../vendor/ui.js';
import { t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { hasConflictMarkers } from '../logic/merge.js';

/** Renders a required checkbox if any value contains conflict markers. @param {{contents: import('../logic/content.js').Content[]}} props */
export const ConflictMarkerWarning = ({ contents }) => contents.some(one => isText(one) && hasConflictMarkers(one.value)) && html`<div class="banner warn" role="alert">${t('publish.marked')}
  <label class="choice"><input type="checkbox" name="marked" required />${t('publish.marked.go')}</label></div>`;
