// An active gray release: edit its targets, promote it, or abort it.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { audienceOf, choiceOf, describeAudience, isNobody } from '../logic/audience.js';
import { overridingReleases } from '../logic/delivery.js';
import { ABSENT } from '../logic/draft.js';
import { escapeInvisible } from '../logic/invisible.js';
import { Age } from '../components/age.js';
import { useSubmit } from '../hooks/requests.js';
import { ValueDiff } from '../components/value-diff.js';
import { Dialog } from '../components/dialog.js';
import { Icon } from '../components/icon.js';
import { Skeleton } from '../components/skeleton.js';
import { author, toast } from '../state.js';
import { GrayTargets, useSubscribers } from './audience-picker.js';
import { InstanceTable, DeliveryProgress } from './delivery.js';
import { AbortGrayDialog, abortGrayRelease } from './abort-gray.js';
import { isVersionConflict } from './version-conflict.js';

function EditTargetsDialog({ ns, release, onClose, onDone }) {
  const keys = release.keys.map(one => one.key);
  const [choice, setChoice] = useState(choiceOf(release));
  const [seen] = useState(release.version);
  const followers = useSubscribers(ns, keys);
  const { submit, busy, error } = useSubmit(() => api.changeAudience(ns, release.number, seen, audienceOf(choice)), onDone);
  return html`<${Dialog} title=${t('gray.widen')} onClose=${onClose}><form onSubmit=${submit}>
    <${GrayTargets} ns=${ns} keys=${keys} choice=${choice} clients=${followers ?? []} onChange=${setChoice} />
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy || isNobody(choice)}>${t('gray.widen.go')}</button></div>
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
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      ${outdated && html`<button type="button" id="keep-published" disabled=${keep.busy} onClick=${keep.submit}>${t('gray.keep')}</button>`}
      <button class="primary" type="submit" disabled=${promote.busy || !changes}>${t(outdated ? 'gray.replace' : 'gray.promote')}</button></div>
  </form></${Dialog}>`;
}

/**
 * @param all all gray releases of the namespace
 * @param brief collapse the changes and instances
 * @param onChanged reloads the gray releases
 * @param onEnded called after a promotion or abort
 */
export function GrayReleasePanel({ ns, release, all, brief, mayWrite = true, onChanged, onEnded }) {
  const [dialog, setDialog] = useState(/** @type {'promote'|'abort'|'widen'|null} */ (null));
  const [open, setOpen] = useState(false);
  const close = () => setDialog(null);
  const ended = () => { close(); onChanged(); onEnded?.(); };
  return html`<section class="part gray" aria-label=${t('gray.name', { n: release.number })}>
    <div class="row"><span class="badge warn"><${Icon} name="gray" />${t('gray.name', { n: release.number })}</span>
      <strong>${describeAudience(release) || t('audience.all')}</strong>
      <span class="quiet">${release.author} · <${Age} ms=${release.timeMs} />${release.comment && ` · “${release.comment}”`}</span>
      <span class="spacer"></span>
      ${mayWrite && html`
        <button type="button" class="danger" onClick=${() => setDialog('abort')}>${t('gray.abort')}</button>
        <button type="button" onClick=${() => setDialog('widen')}>${t('gray.widen')}</button>
        <button type="button" class="primary" onClick=${() => setDialog('promote')}>${t('gray.promote')}</button>`}</div>
    <${DeliveryProgress} ns=${ns} name=${release.keys.length === 1 ? release.keys[0].key : ''} counts=${release} />
    ${overridingReleases(release, all).map(other => html`<p key=${other.number} class="quiet">${t('gray.above', { n: other.number })}</p>`)}
    ${brief ? html`<details onToggle=${e => setOpen(e.target.open)}><summary>${t('gray.details')}</summary>
        ${open && html`<${Details} ns=${ns} release=${release} />`}</details>`
      : html`<${InstanceTable} clients=${release.clients} />`}
    ${dialog === 'promote' && html`<${PromoteDialog} ns=${ns} release=${release} onAbort=${() => abortGrayRelease(ns, release.number)} onClose=${close} onDone=${ended} />`}
    ${dialog === 'abort' && html`<${AbortGrayDialog} ns=${ns} number=${release.number} onClose=${close} onDone=${ended} />`}
    ${dialog === 'widen' && html`<${EditTargetsDialog} ns=${ns} release=${release} onClose=${close} onDone=${() => { close(); onChanged(); }} />`}
  </section>`;
}
