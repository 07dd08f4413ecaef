// An active gray release: edit its targets, promote it, or abort it.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { Icon } from '../components/icon.js';
import { Skeleton } from '../components/skeleton.js';
import { ValueDiff } from '../components/value-diff.js';
import { contentOf, ValueChange } from '../components/value.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { audienceOf, choiceOf, describeAudience } from '../logic/audience.js';
import { overridingReleases } from '../logic/delivery.js';
import { ABSENT } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { author, toast } from '../state.js';
import { GrayTargets } from './audience-picker.js';
import { DeliveryProgress, InstanceTable, StateCounts } from './delivery.js';
import { AllRecipients, InstanceNames, useRecipients } from './recipients.js';
import { isVersionConflict } from './version-conflict.js';

/** A longer list may scroll, so it must be reachable with the keyboard. */
const CHANGES_UNSCROLLED = 3;

/** The changes of a gray release as `published → gray`, or the reverse for an abort. */
export const ChangeList = ({ changes, reverse }) => (changes ? html`<ul class="changes" tabindex=${changes.length > CHANGES_UNSCROLLED ? 0 : undefined}>${changes.map(({ key, before, after }) => html`<li key=${key}>
  <span class="mono">${escapeInvisible(key)}</span>: <${ValueChange} name=${key} before=${contentOf(reverse ? after : before)} after=${contentOf(reverse ? before : after)} /></li>`)}</ul>`
  : html`<${Skeleton} rows=${1} />`);

async function abort(ns, number) {
  await api.abortGray(ns, number, author.value);
  toast(t('gray.aborted'));
}

function AbortDialog({ ns, release, onClose, onDone }) {
  const [changes] = useChanges(ns, release.number);
  return html`<${ConfirmDialog} danger title=${t('gray.abort.title', { n: release.number })} text=${t('gray.abort.text')} go=${t('gray.abort')}
    act=${() => abort(ns, release.number)} onClose=${onClose} onDone=${onDone}>
    <${ChangeList} changes=${changes} reverse /><${InstanceNames} clients=${release.clients} /></${ConfirmDialog}>`;
}

function EditTargetsDialog({ ns, release, onClose, onDone }) {
  const keys = release.keys.map(one => one.key);
  const [choice, setChoice] = useState(choiceOf(release));
  const [seen] = useState(release.version);
  const recipients = useRecipients(ns, keys, { audience: audienceOf(choice), except: release.number });
  const [changes] = useChanges(ns, release.number);
  const { submit, busy, error } = useSubmit(() => api.changeAudience(ns, release.number, seen, audienceOf(choice), author.value), onDone);
  return html`<${Dialog} title=${t('gray.widen')} onClose=${onClose}><form onSubmit=${submit}>
    <${ChangeList} changes=${changes} />
    <${GrayTargets} choice=${choice} recipients=${recipients} onChange=${setChoice} />
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy || !recipients.ready}>${t('gray.widen.go')}</button></div>
  </form></${Dialog}>`;
}

/**
 * Returns the changes of a gray release (null while loading) and a function that reloads them.
 * @return {[any[]|null, () => Promise<void>]}
 */
function useChanges(ns, n) {
  const [changes, setChanges] = useState(/** @type {any[]|null} */ (null));
  const look = () => api.grayRelease(ns, n).then(answer => setChanges(answer.changes), e => toast(e.message, 'bad'));
  useEffect(() => { look(); }, [n]);
  return [changes, look];
}

/** Diffs of a gray release, with a warning for keys that were published after it started. */
const Changes = ({ changes }) => changes.map(({ key, before, after, outdated }) => html`<section key=${key} class="part gray-change" aria-label=${key}>
  <h2 class="mono">${escapeInvisible(key)}</h2>
  ${outdated && html`<div class="banner warn" role="alert">${before.version
    ? t('gray.since', { n: before.version, author: before.author || '–', why: before.comment ? ` (“${before.comment}”)` : '' }) : t('gray.since.deleted')}</div>`}
  <${ValueDiff} name=${key} before=${before.value === null ? ABSENT : before} after=${after.value === null ? ABSENT : after}
    labels=${[before.version ? `${t('gray.others')}: ${t('key.version', { n: before.version })}` : t('gray.others'), t('gray.some')]} /></section>`);

const Details = ({ ns, release }) => {
  const [changes] = useChanges(ns, release.number);
  return html`${changes && html`<${Changes} changes=${changes} />`}<${InstanceTable} clients=${release.clients} />`;
};

/** Confirms a promotion. It is conditional on the displayed versions, and reloads them after a conflict. */
function PromoteDialog({ ns, release, onClose, onAbort, onDone }) {
  const [changes, look] = useChanges(ns, release.number);
  const promote = useSubmit(async () => {
    const versions = Object.fromEntries((changes ?? []).map(change => [change.key, change.before.version]));
    try {
      await api.promoteGray(ns, release.number, { author: author.value, comment: release.comment, versions });
    } catch (e) {
      if (isVersionConflict(e)) await look();
      throw e;
    }
    toast(t('gray.promoted', { ns }));
  }, onDone);
  const keep = useSubmit(onAbort, onDone);
  const error = promote.error ?? keep.error;
  const outdated = changes?.some(change => change.outdated);
  return html`<${Dialog} title=${t('gray.promote.title', { ns })} onClose=${onClose}><form onSubmit=${promote.submit}>
    <p>${t('gray.promote.text', { keys: release.keys.map(one => one.key).join(', ') })}</p>
    <div class="about" tabindex="0" role="group" aria-label=${t('gray.details')}>${changes ? html`<${Changes} changes=${changes} />` : html`<${Skeleton} rows=${3} />`}</div>
    <${AllRecipients} ns=${ns} keys=${release.keys.map(one => one.key)} except=${release.number} />
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      ${outdated && html`<button type="button" id="keep-published" disabled=${keep.busy} onClick=${keep.submit}>${t('gray.keep')}</button>`}
      <button class="primary" type="submit" disabled=${promote.busy || !changes}>${t(outdated ? 'gray.replace' : 'gray.promote')}</button></div>
  </form></${Dialog}>`;
}

/**
 * @param all all gray releases of the namespace
 * @param brief collapse the changes and instances
 * @param withProgress false if the page has its own progress bar
 * @param onChanged reloads the gray releases
 * @param onEnded called after a promotion or abort
 */
export function GrayReleasePanel({ ns, release, all, brief, withProgress = true, mayWrite = true, onChanged, onEnded }) {
  const [dialog, setDialog] = useState(/** @type {'promote'|'abort'|'widen'|null} */ (null));
  const [open, setOpen] = useState(false);
  const close = () => setDialog(null);
  const ended = () => { close(); onChanged(); onEnded?.(); };
  return html`<section class="part gray" aria-label=${t('gray.name', { n: release.number })}>
    <div class="row"><span class="badge warn"><${Icon} name="gray" />${t('gray.name', { n: release.number })}</span>
      <strong>${escapeInvisible(describeAudience(release))}</strong>
      <span class="quiet">${release.author} · <${Age} ms=${release.timeMs} />${release.comment && ` · “${release.comment}”`}</span>
      ${!withProgress && html`<${StateCounts} counts=${release} except=${['applied']} />`}
      <span class="spacer"></span>
      ${mayWrite && html`
        <button type="button" class="danger" onClick=${() => setDialog('abort')}>${t('gray.abort')}</button>
        <button type="button" onClick=${() => setDialog('widen')}>${t('gray.widen')}</button>
        <button type="button" class="primary" onClick=${() => setDialog('promote')}>${t('gray.promote')}</button>`}</div>
    ${withProgress && html`<${DeliveryProgress} ns=${ns} name=${release.keys.length === 1 ? release.keys[0].key : ''} counts=${release} gray=${release.number} />`}
    ${overridingReleases(release, all).map(other => html`<p key=${other.number} class="quiet">${t('gray.above', { n: other.number })}</p>`)}
    ${brief ? html`<details onToggle=${e => setOpen(e.target.open)}><summary>${t('gray.details')}</summary>
        ${open && html`<${Details} ns=${ns} release=${release} />`}</details>`
      : html`<${InstanceTable} clients=${release.clients} />`}
    ${dialog === 'promote' && html`<${PromoteDialog} ns=${ns} release=${release} onAbort=${() => abort(ns, release.number)} onClose=${close} onDone=${ended} />`}
    ${dialog === 'abort' && html`<${AbortDialog} ns=${ns} release=${release} onClose=${close} onDone=${ended} />`}
    ${dialog === 'widen' && html`<${EditTargetsDialog} ns=${ns} release=${release} onClose=${close} onDone=${() => { close(); onChanged(); }} />`}
  </section>`;
}
