// The properties that a change to a YAML, properties or JSON key affects. The server compares and masks them.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { KeyName } from '../components/key-name.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { formatNumber, t } from '../i18n.js';
import { isText } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';

/** @import { Result } from '../api/types.js' */
/** @import { Content } from '../logic/content.js' */
/** @typedef {NonNullable<Result<'compareProperties'>['properties']>} Diff */
/** @typedef {{ns: string, name: string, before?: string, after?: string} & Together} Texts */
/** @typedef {{written?: string, deleted?: string}} Together The keys of the whole change, one per line */

const DEBOUNCE_MS = 400;
const DOCUMENT_NAME = /\.(?:ya?ml|properties|json)$/i;

/** Returns what decides whether another key still overrides a property. @param {import('../logic/plan.js').Step[]} steps */
export function keysTogether(steps) {
  const changes = steps.filter(step => step.kind !== 'same');
  /** @param {boolean} exists */
  const lines = exists => changes.flatMap(step => (Boolean(step.after) === exists ? step.key : [])).join('\n');
  return changes.length > 1 ? { written: lines(true), deleted: lines(false) } : {};
}

/** @param {Texts} texts @param {AbortSignal} signal */
function compare({ ns, name, before, after, written, deleted }, signal) {
  const [writtenKeys, deletedKeys] = [written, deleted].map(keys => (keys ? keys.split('\n') : []));
  const together = written || deleted ? { writtenKeys, deletedKeys } : {};
  return api.compareProperties(ns, { key: name, before, after, ...together }, signal);
}

/**
 * Returns null until the first response, and then the latest response, so that typing does not cause flicker.
 * @param {Texts} texts @param {boolean} enabled
 */
function useComparison({ ns, name, before, after, written, deleted }, enabled) {
  const [result, setResult] = useState(/** @type {{properties?: Diff, failure?: string}|null} */ (null));
  const delayMs = useRef(0);
  useEffect(() => {
    if (!enabled) return undefined;
    const stop = new AbortController();
    const timer = setTimeout(async () => {
      const response = await compare({ ns, name, before, after, written, deleted }, stop.signal).catch(
        (/** @type {Error} */ e) => ({ failure: e.message }),
      );
      if (!stop.signal.aborted) setResult(response);
    }, delayMs.current);
    delayMs.current = DEBOUNCE_MS;
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [ns, name, before, after, written, deleted, enabled]);
  return result;
}

/** @param {{change: Diff['changes'][number]}} props */
function Property({ change: { name, condition, before, after, overriddenBy } }) {
  const [tone, label] =
    after === undefined
      ? ['bad', t('properties.removed')]
      : before === undefined
        ? ['ok', t('properties.added')]
        : ['', t('import.changed')];
  const values = [before, after]
    .filter(value => value !== undefined)
    .map(value => escapeInvisible(value && value === value.trim() ? value : `"${value}"`));
  return html`<li><span class="badge flat ${tone}">${label}</span>
    <span class="mono"><${KeyName} name=${name} /> = ${values.join(' → ')}
      ${condition && html`<span class="quiet"> (${escapeInvisible(condition)})</span>`}
      ${overriddenBy && html` <strong>${t('properties.overriddenBy', { key: escapeInvisible(overriddenBy) })}</strong>`}</span></li>`;
}

/** @param {{diff: Diff}} props */
function PropertyList({ diff: { removed, changed, added, overridden, changes, problem } }) {
  const total = removed + changed + added;
  if (!total) return html`<p class="quiet">${problem ? t('properties.incomparable') : t('properties.none')}</p>`;
  const counts = { removed: formatNumber(removed), changed: formatNumber(changed), added: formatNumber(added) };
  const cut =
    total > changes.length && t('list.cut', { shown: formatNumber(changes.length), total: formatNumber(total) });
  return html`<p class="quiet">${t('properties.counts', counts)} ${cut}</p>
    ${overridden && html`<p class="banner warn">${t('properties.overridden', { n: formatNumber(overridden) })}</p>`}
    <ul tabindex="0">${changes.map(change => html`<${Property} change=${change} />`)}</ul>`;
}

/** A large import compares only the keys that the user scrolls to. @param {Texts} texts */
function Row(texts) {
  const [element, visible] = useLoadWhenVisible(() => Promise.resolve(true));
  const result = useComparison(texts, Boolean(visible));
  const status = result?.failure
    ? t('properties.failed', { reason: result.failure })
    : !result && t('properties.comparing');
  const content = result?.properties
    ? html`<${PropertyList} diff=${result.properties} />`
    : status && DOCUMENT_NAME.test(texts.name) && html`<p class="quiet">${status}</p>`;
  return (content || !result) && html`<tr class="property-changes" ref=${element}><td colspan="5">${content}</td></tr>`;
}

/** Whether the name alone promises a list of properties. @param {import('../logic/plan.js').Step} step */
export const listsProperties = ({ key, before, after }) =>
  DOCUMENT_NAME.test(key) && [before, after].every(side => !side || isText(side));

/**
 * A row of a plan table. Only the server knows declared formats, so any value with a separator may be a document.
 * @param {{ns: string, name: string, before?: Content|null, after?: Content|null, together?: Together}} props
 */
export function PropertyChanges({ ns, name, before, after, together }) {
  const present = [before, after].flatMap(content => content ?? []);
  const possible =
    present.every(isText) && (DOCUMENT_NAME.test(name) || present.some(({ value }) => /[:=]/.test(value)));
  return (
    possible &&
    html`<${Row} key=${name} ns=${ns} name=${name} before=${before?.value} after=${after?.value} ...${together} />`
  );
}
