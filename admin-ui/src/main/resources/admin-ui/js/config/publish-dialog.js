// The last look before a value goes out: what changes, for whom, by whom, and why; then whether it arrives. The change names the
// version on the left; if that is not the newest any more, the server refuses it and the reader decides.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { audienceOf, isEverybody, isNobody, ONE_IN_TEN } from '../logic/audience.js';
import { draftOf, isText } from '../logic/draft.js';
import { formatOf } from '../logic/formats.js';
import { Age } from '../components/age.js';
import { useSubmit } from '../hooks/requests.js';
import { ValueDiff } from '../components/value-diff.js';
import { Dialog } from '../components/dialog.js';
import { usePermission } from '../hooks/permission.js';
import { author, setQuery, toast } from '../state.js';
import { AudiencePicker, useSubscribers } from './audience-picker.js';
import { ConflictResolver, versionLabel } from './conflict.js';
import { InstanceTable, DeliveryProgress, useDelivery } from './delivery.js';
import { FindingList } from './validation.js';
import { GrayReleasePanel } from './gray-release.js';
import { ConflictMarkerWarning } from './conflict-marker-warning.js';
import { flagsOf } from './namespaces.js';
import { catchVersionConflict } from './version-conflict.js';
import { AuthorCommentFields } from './author-comment-fields.js';

/** What only this page can know of a text; the server finds the rest. */
const encodingWarning = (name, draft) => (isText(draft) || formatOf(name) === 'text' ? '' : t('publish.bytes'));

/** A value on its way to the applications. */
function Published({ ns, name, value, version, zxid, onClose }) {
  const report = useDelivery(ns, zxid);
  const end = useRef(/** @type {any} */ (null));
  useEffect(() => end.current.focus(), []); // Enter goes on
  return html`<div class="part" id="arriving">
    <p><strong>${t('key.published', { n: version })}</strong></p>
    ${report && html`<${DeliveryProgress} ns=${ns} name=${name} value=${value} counts=${report} latency=${report.latencyMicros} /><${InstanceTable} clients=${report.clients} />`}
    <div class="actions"><button type="button" id="arrived" ref=${end} class=${report && !report.pending ? 'primary' : ''} onClick=${onClose}>${t('close')}</button></div>
  </div>`;
}

/** A value that some applications have; what comes next is offered here too. */
const GrayStarted = ({ ns, gray, nsState, onClose }) => html`<div class="part" id="arriving">
  <${GrayReleasePanel} ns=${ns} release=${nsState.gray.find(one => one.number === gray.number) ?? gray} all=${nsState.gray} onChanged=${nsState.refresh}
    onEnded=${() => { onClose(); setQuery({ tab: 'delivery' }); }} />
  <div class="actions"><button type="button" onClick=${onClose}>${t('close')}</button></div>
</div>`;

/**
 * @param review whether the namespace takes approved drafts only
 * @param someFirst whether the choice begins with some applications
 * @param onPublished told the server's answer when all applications get the value
 */
export function PublishDialog({ ns, name, draft, newest, comment, findings, nsState, review, someFirst, onDraft, onComment, onClose, onPublished }) {
  /** A version that the reader has not decided about. */
  const [theirs, setTheirs] = useState(newest.version === draft.base.version ? null : newest);
  const [some, setSome] = useState(/** @type {import('../logic/audience.js').Choice|null} */ (someFirst ? ONE_IN_TEN : null));
  const [sent, setSent] = useState(/** @type {any} */ (null));
  /** Past the review. */
  const [override, setOverride] = useState(false);
  const followers = useSubscribers(ns, [name]);
  const { draft: proposed } = flagsOf(nsState, name);
  const mayOverride = usePermission('administer', `config:${ns}`).allowed && review;
  const proposes = review && !override;
  const first = some && !isEverybody(audienceOf(some)) ? audienceOf(some) : undefined;

  /** Whether the button beside the one for Enter was pressed. */
  const asDraft = useRef(false);
  const saveDraft = event => {
    asDraft.current = true;
    event.target.form.requestSubmit();
    asDraft.current = false;
  };

  const act = async () => {
    const signed = { author: author.value, comment };
    if (proposes || asDraft.current) {
      await api.saveDraft(ns, name, draft, { base: draft.base.version, over: proposed?.version ?? 0, first, ...signed })
        .catch(e => { nsState.refresh(); throw e; }); // somebody else has proposed something
      return { proposed: true };
    }
    const changes = [{ ...api.toChange(name, draft), ifVersion: draft.base.version }];
    return catchVersionConflict(ns, name, async () => {
      if (first) return { gray: await api.startGray(ns, { ...first, ...signed, changes }) };
      if (!override) return api.publish(ns, name, draft, draft.base.version, author.value, comment);
      const release = await api.publishRelease(ns, { ...signed, changes, override });
      return { ...release, version: release.changes?.[0].version ?? draft.base.version };
    });
  };
  const { submit, busy, error } = useSubmit(act, answer => {
    if (answer.inTheWay) setTheirs(answer.inTheWay);
    else if (answer.proposed) {
      toast(t(review ? 'publish.proposed' : 'publish.drafted'));
      nsState.refresh();
      onClose();
    } else if (answer.gray) {
      nsState.refresh();
      onDraft(draftOf(draft.base)); // what some have now is a matter of the gray release
      setSent(answer);
    } else {
      onPublished(answer);
      // whoever waits for nobody is not kept
      if (followers?.length) setSent(answer);
      else onClose();
    }
  });
  const decided = (next, ready) => {
    onDraft(next);
    if (ready) setTheirs(null);
    else onClose();
  };
  const title = t(sent ? 'publish.arrives' : 'publish.title', { name: `${ns}/${name}` });
  if (sent) {
    return html`<${Dialog} title=${title} onClose=${onClose}>${sent.gray
      ? html`<${GrayStarted} ns=${ns} gray=${sent.gray} nsState=${nsState} onClose=${onClose} />`
      : html`<${Published} ns=${ns} name=${name} value=${draft} version=${sent.version} zxid=${sent.zxid} onClose=${onClose} />`}</${Dialog}>`;
  }
  const warning = encodingWarning(name, draft);
  return html`<${Dialog} key=${theirs !== null} title=${title} onClose=${onClose}>
    ${theirs ? html`<${ConflictResolver} name=${name} draft=${draft} theirs=${theirs} onDecided=${decided} onClose=${onClose} />`
      : html`<form onSubmit=${submit}>
      <${ValueDiff} name=${name} before=${draft.base} after=${draft} labels=${[versionLabel(draft.base), t('publish.after')]} />
      ${warning && html`<div class="banner warn" role="alert">${warning}</div>`}
      <${ConflictMarkerWarning} contents=${[draft]} />
      ${findings.length > 0 && html`<div class="banner warn" role="alert"><${FindingList} findings=${findings} /></div>`}
      ${!busy && newest.version !== draft.base.version && html`
        <div class="banner warn" role="alert">${t('publish.meanwhile', { n: newest.version })}</div>`}
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <${AudiencePicker} ns=${ns} keys=${[name]} some=${some} onChange=${setSome} />
      <${AuthorCommentFields} comment=${comment} onComment=${onComment} required=${override} />
      ${proposed && html`<p class="banner plain" id="over">${t('publish.over', { author: proposed.author })} <${Age} ms=${proposed.timeMs} /></p>`}
      ${review && html`<p class="banner plain">${t('publish.review')}${mayOverride && html`<label class="choice">
        <input type="checkbox" name="override" checked=${override} onChange=${e => setOverride(e.target.checked)} />${t('publish.override')}</label>`}</p>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        ${!proposes && html`<button type="button" name="draft" disabled=${busy || isNobody(some)} onClick=${saveDraft}>${t('publish.draft')}</button>`}
        <button id="publish-now" class="primary" type="submit" disabled=${busy || isNobody(some)}>
          ${t(proposes ? 'publish.propose' : first ? 'publish.first' : 'publish.now', { ns })}</button>
      </div>
    </form>`}
  </${Dialog}>`;
}
