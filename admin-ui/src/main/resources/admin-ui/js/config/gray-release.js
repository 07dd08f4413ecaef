// An active gray release: edit its targets, promote it, or abort it.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { Skeleton } from '../components/skeleton.js';
import { contentOf, ValueChange } from '../components/value.js';
import { useSubmit } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { audienceOf, choiceOf, describeAudience } from '../logic/audience.js';
import { overridingReleases } from '../logic/delivery.js';
import { escapeInvisible } from '../logic/invisible.js';
import { stepOf } from '../logic/plan.js';
import { author, toast } from '../state.js';
import { GrayTargets } from './audience-picker.js';
import { confirmChange } from './change.js';
import { DeliveryProgress, InstanceTable, StateCounts } from './delivery.js';
import { PlanTable } from './plan-table.js';
import { InstanceNames, RecipientWarnings, useRecipients } from './recipients.js';

/** A longer list may scroll, so it must be reachable with the keyboard. */
const CHANGES_UNSCROLLED = 3;

/** The changes of a gray release as `published → gray`, or the reverse for an abort. */
export const ChangeList = ({ changes, reverse }) => (changes ? html`<ul class="changes" tabindex=${changes.length > CHANGES_UNSCROLLED ? 0 : undefined}>${changes.map(({ key, before, after }) => html`<li key=${key}>
  <span class="mono"><${KeyName} name=${key} /></span>: <${ValueChange} name=${key} before=${contentOf(reverse ? after : before)} after=${contentOf(reverse ? before : after)} /></li>`)}</ul>`
  : html`<${Skeleton} rows=${1} />`);

function AbortDialog({ ns, release, onClose, onDone }) {
  const changes = useChanges(ns, release.number);
  const abort = () => api.abortGray(ns, release.number, author.value).then(() => toast(t('gray.aborted')));
  return html`<${ConfirmDialog} danger title=${t('gray.abort.title', { n: release.number })} text=${t('gray.abort.text')} go=${t('gray.abort')}
    act=${abort} onClose=${onClose} onDone=${onDone}>
    <${ChangeList} changes=${changes} reverse /><${InstanceNames} clients=${release.clients} /></${ConfirmDialog}>`;
}

function EditTargetsDialog({ ns, release, onClose, onDone }) {
  const keys = release.keys.map(one => one.key);
  const [choice, setChoice] = useState(choiceOf(release));
  const [seen] = useState(release.version);
  const recipients = useRecipients(ns, keys, { audience: audienceOf(choice), except: release.number });
  const changes = useChanges(ns, release.number);
  const { submit, busy, error } = useSubmit(() => api.changeAudience(ns, release.number, seen, audienceOf(choice), author.value), onDone);
  return html`<${Dialog} title=${t('gray.widen')} onClose=${onClose}><form onSubmit=${submit}>
    <${ChangeList} changes=${changes} />
    <${GrayTargets} choice=${choice} recipients=${recipients} onChange=${setChoice} />
    <${RecipientWarnings} of=${recipients} />
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="primary" type="submit" disabled=${busy || !recipients.ready}>${t('gray.widen.go')}</button></div>
  </form></${Dialog}>`;
}

/** Returns the changes of a gray release, or null while loading. */
function useChanges(ns, n) {
  const [changes, setChanges] = useState(/** @type {any[]|null} */ (null));
  useEffect(() => { api.grayRelease(ns, n).then(answer => setChanges(answer.changes), e => toast(e.message, 'bad')); }, [n]);
  return changes;
}

const toStep = ({ key, before, after, outdated }) => ({ ...stepOf(key, contentOf(before), contentOf(after)), late: outdated });

const Details = ({ ns, release }) => html`<${PlanTable} ns=${ns} steps=${useChanges(ns, release.number)?.map(toStep) ?? []} /><${InstanceTable} clients=${release.clients} />`;

/** @return {Promise<import('./change.js').Change>} */
async function promotionOf(ns, { number, comment, approved }) {
  const { changes } = await api.grayRelease(ns, number);
  return {
    ns, whole: true, title: t('gray.promote.title', { ns }), form: { comment }, steps: changes.map(toStep),
    stored: {
      gray: number, conditional: true, needsOverride: policy => policy.review && !approved,
      send: (signed, steps) => api.promoteGray(ns, number, { ...signed, versions: api.versionsOf(steps) }),
    },
  };
}

/**
 * @param all all gray releases of the namespace
 * @param brief collapse the changes and instances
 * @param withProgress false if the page has its own progress bar
 * @param onChanged reloads the gray releases
 * @param onAborted called after an abort
 */
export function GrayReleasePanel({ ns, release, all, brief, withProgress = true, mayWrite = true, onChanged, onAborted }) {
  const [dialog, setDialog] = useState(/** @type {'abort'|'widen'|null} */ (null));
  const [open, setOpen] = useState(false);
  const close = () => setDialog(null);
  const ended = () => { close(); onChanged(); onAborted?.(); };
  return html`<section class="part gray" aria-label=${t('gray.name', { n: release.number })}>
    <div class="row"><span class="badge warn"><${Icon} name="gray" />${t('gray.name', { n: release.number })}</span>
      <strong>${escapeInvisible(describeAudience(release))}</strong>
      <span class="quiet">${release.author} · <${Age} ms=${release.timeMs} />${release.comment && ` · “${release.comment}”`}</span>
      ${!withProgress && html`<${StateCounts} counts=${release} except=${['applied']} />`}
      <span class="spacer"></span>
      ${mayWrite && html`
        <button type="button" class="danger" onClick=${() => setDialog('abort')}>${t('gray.abort')}</button>
        <button type="button" onClick=${() => setDialog('widen')}>${t('gray.widen')}</button>
        <button type="button" class="primary" onClick=${() => confirmChange(promotionOf(ns, release))}>${t('gray.promote')}</button>`}</div>
    ${withProgress && html`<${DeliveryProgress} ns=${ns} name=${release.keys.length === 1 ? release.keys[0].key : ''} counts=${release} gray=${release.number} />`}
    ${overridingReleases(release, all).map(other => html`<p key=${other.number} class="quiet">${t('gray.above', { n: other.number })}</p>`)}
    ${brief ? html`<details onToggle=${e => setOpen(e.target.open)}><summary>${t('gray.details')}</summary>
        ${open && html`<${Details} ns=${ns} release=${release} />`}</details>`
      : html`<${InstanceTable} clients=${release.clients} />`}
    ${dialog === 'abort' && html`<${AbortDialog} ns=${ns} release=${release} onClose=${close} onDone=${ended} />`}
    ${dialog === 'widen' && html`<${EditTargetsDialog} ns=${ns} release=${release} onClose=${close} onDone=${() => { close(); onChanged(); }} />`}
  </section>`;
}
