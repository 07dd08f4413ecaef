// Validates a value on the server while the user types.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { isText } from '../logic/draft.js';

/** @typedef {{key: string, format: string, line: number, column: number, path: string, message: string}} Finding */

const DEBOUNCE_MS = 500;
/** @type {Finding[]} */
const NONE = [];

/** @param {import('../logic/content.js').Content|null} content null if the value is unedited @return {Finding[]} */
export function useFindings(ns, name, content) {
  const [state, setState] = useState({ of: '', findings: NONE });
  const text = content && isText(content) ? content.value : null;
  useEffect(() => {
    if (text === null) return undefined;
    const stop = new AbortController();
    const update = findings => stop.signal.aborted || setState({ of: text, findings });
    const timer = setTimeout(() => api.publishRelease(ns, { changes: [{ key: name, value: text }], dryRun: true }, stop.signal)
      .then(answer => update(answer.warnings ?? NONE), e => update(e.body?.findings ?? NONE)), DEBOUNCE_MS);
    return () => { clearTimeout(timer); stop.abort(); };
  }, [text]);
  // keep the previous findings until the next response, so that markers do not flicker
  return text === null ? NONE : state.findings;
}

/** @param {{findings: Finding[], onShow?: (finding: Finding) => void}} props `onShow` moves the cursor to a finding */
export const FindingList = ({ findings, onShow }) => html`<ul class="findings">${findings.map(finding => {
  const text = finding.line ? t('finding.at', finding) : `${finding.path || '/'}: ${finding.message}`;
  return html`<li>${onShow && finding.line ? html`<button type="button" class="plain" onClick=${() => onShow(finding)}>${text}</button>` : text}</li>`;
})}</ul>`;
