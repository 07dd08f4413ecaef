// Validates values on the server with a dry run.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';

/** @typedef {{key: string, format: string, line: number, column: number, path: string, message: string}} Finding */

const DEBOUNCE_MS = 500;
/** `enforced`: whether the server would reject the values. */
const VALID = { findings: /** @type {Finding[]} */ ([]), enforced: false };

/** Ignores other errors, which the write itself reports. */
async function validate(ns, steps, signal) {
  const releases = await api.partsOf(ns, steps).catch(() => []);
  const parts = await Promise.all(releases.map(part => api.publishRelease(ns, { changes: api.toChanges(part).map(change => ({ ...change, ifVersion: undefined })), dryRun: true }, signal)
    .catch(e => e.body ?? {})));
  return { findings: parts.flatMap(part => part.findings ?? part.warnings ?? []), enforced: parts.some(part => part.findings) };
}

/** Keeps the previous findings until the next response, so that they do not flicker. @param {import('../logic/plan.js').Step[]} steps must be memoized */
export function useFindings(ns, steps) {
  const [state, setState] = useState({ of: /** @type {any} */ (null), ...VALID });
  useEffect(() => {
    const stop = new AbortController();
    const timer = setTimeout(() => validate(ns, steps.filter(step => step.after), stop.signal).then(found => stop.signal.aborted || setState({ of: steps, ...found })), state.of ? DEBOUNCE_MS : 0);
    return () => { clearTimeout(timer); stop.abort(); };
  }, [steps]);
  return { ...(steps.length ? state : VALID), known: state.of === steps };
}

/** Marks the findings in an editor, and lists them. @param {{findings: Finding[], editor: {current: any}}} props */
export function EditorFindings({ findings, editor }) {
  useEffect(() => { if (editor.current) editor.current.marks = findings; }, [findings]);
  return findings.length > 0 && html`<${FindingList} findings=${findings} onShow=${finding => editor.current.goTo(finding)} />`;
}

/** @param {{findings: Finding[], withKeys?: boolean, onShow?: (finding: Finding) => void}} props `onShow` moves the cursor to a finding */
export const FindingList = ({ findings, withKeys, onShow }) => html`<ul class="findings">${findings.map(finding => {
  const text = finding.line ? t('finding.at', finding) : `${finding.path || '/'}: ${finding.message}`;
  return html`<li>${withKeys && `${escapeInvisible(finding.key)}: `}${onShow && finding.line ? html`<button type="button" class="plain" onClick=${() => onShow(finding)}>${text}</button>` : text}</li>`;
})}</ul>`;
