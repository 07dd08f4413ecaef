// The page of one key: editor, versions and delivery status.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { Popup } from '../components/popup.js';
import { Skeleton } from '../components/skeleton.js';
import { currentTab, Tabs } from '../components/tabs.js';
import { sizeOf } from '../components/value-diff.js';
import { useNewest } from '../hooks/live-values.js';
import { usePermission } from '../hooks/permission.js';
import { useLeaveGuard, useSaveShortcut } from '../hooks/unsaved-edits.js';
import { t } from '../i18n.js';
import { keyTarget } from '../logic/access.js';
import { audienceOf, choiceOf, isBlank, NOTHING_CHOSEN } from '../logic/audience.js';
import { lineEnd } from '../logic/content.js';
import { ABSENT, draftOf, isEdited, isText, withContent } from '../logic/draft.js';
import { formatOf, schemaOf } from '../logic/formats.js';
import { escapeInvisible } from '../logic/invisible.js';
import { formOf, NO_PLAN } from '../logic/rollout.js';
import { link, route, setQuery, toast, unsavedWork } from '../state.js';
import { ActiveRollouts } from './active-rollouts.js';
import { KeyHistory } from './key-history.js';
import { KeySummary } from './key-summary.js';
import { flagsOf, loadNamespaces, NamespaceLink, namespaceOf, rolloutsOf } from './namespaces.js';
import { OtherEditors } from './other-editors.js';
import { useFindings } from './validation.js';
import { ValueEditor } from './value-editor.js';

/** @typedef {import('../logic/draft.js').Draft} Draft */

const KeyDelivery = lazy(() => import('./key-delivery.js').then(m => m.KeyDelivery));
const GrayReleasePanel = lazy(() => import('./gray-release.js').then(m => m.GrayReleasePanel));
const PublishDialog = lazy(() => import('./publish-dialog.js').then(m => m.PublishDialog), NoPlaceholder);
const DeleteDialog = lazy(() => import('./delete-dialog.js').then(m => m.DeleteDialog), NoPlaceholder);

const TABS = ['value', 'history', 'delivery'];

function Meta({ draft, format, children }) {
  const { base } = draft;
  return html`<p class="quiet row" id="meta">
    ${base.version ? html`<span class="badge flat">${t('key.version', { n: base.version })}</span>` : t('key.absent')}
    ${base.author && html`<span>${t('key.by', { author: base.author })}</span>`}
    ${base.timeMs && html`<${Age} ms=${base.timeMs} />`}
    ${base.comment && html`<span>“${base.comment}”</span>`}
    ${children}
    <span class="spacer"></span>
    ${isText(draft) && lineEnd(draft.value) === '\r\n' && html`<span class="badge flat">CRLF</span>`}
    <span>${t(`format.${format}`)}</span><span>${t('key.size', { n: sizeOf(draft) })}</span>
  </p>`;
}

const flash = element => matchMedia('(prefers-reduced-motion: reduce)').matches
  || element?.animate([{ opacity: 0.3 }, { opacity: 1 }], 900);

/** Holds the editor's content. New versions replace it automatically unless it has edits or a dialog is open. */
function useDraft(newest, busy, editor) {
  const [draft, setDraft] = useState(/** @type {Draft|null} */ (null));
  /** The last version that this user published, which needs no notification. */
  const own = useRef(/** @type {number|null} */ (null));
  const put = next => {
    setDraft(next);
    if (editor.current) editor.current.value = next.value;
  };
  useEffect(() => {
    if (!newest || (draft && (busy || isEdited(draft) || newest.version === draft.base.version))) return;
    setDraft(draftOf(newest));
    editor.current?.receive(newest.value);
    if (!draft || newest.version === own.current) return;
    flash(editor.current);
    toast(newest.version ? t('key.arrived', { n: newest.version }) : t('key.vanished'));
  }, [newest, busy]);
  return { draft, put, type: text => setDraft(old => old && withContent(old, { value: text, encoding: 'utf-8' })), own };
}

const Breadcrumb = ({ ns, name }) => html`<div class="where"><${NamespaceLink} ns=${ns} /><span aria-hidden="true">/</span>
  <h1 class="mono">${escapeInvisible(name)}</h1></div>`;

/** @param {{ns: string, name: string, nsState: import('./namespaces.js').NamespaceState}} props */
export function KeyView({ ns, name, nsState }) {
  const [newest, learn, refusal] = useNewest(ns, name);
  const write = usePermission('write', keyTarget(ns, name));
  const [dialog, setDialog] = useState(/** @type {'publish'|'remove'|null} */ (null));
  const editor = useRef(/** @type {any} */ (null));
  const { draft, put, type, own } = useDraft(newest, dialog !== null, editor);
  const dirty = draft !== null && isEdited(draft);
  // The comment, audience and plan are stored here so that they survive closing the publish dialog to resolve conflicts.
  const [comment, setComment] = useState('');
  const [choice, setChoice] = useState(/** @type {import('../logic/audience.js').Choice|null} */ (null));
  const [planForm, setPlanForm] = useState(NO_PLAN);
  /** The saved draft that was loaded into the editor, if any. */
  const [saved, setSaved] = useState(/** @type {any} */ (null));
  const findings = useFindings(ns, name, dirty ? draft : null);
  const close = () => setDialog(null);
  const publish = () => {
    if (choice && isBlank(audienceOf(choice))) setChoice(null);
    setDialog('publish');
  };
  const publishGray = () => {
    setChoice(choice ?? NOTHING_CHOSEN);
    setPlanForm(NO_PLAN);
    setDialog('publish');
  };
  useLeaveGuard(name, dirty ? draft : null);
  useSaveShortcut(() => dirty && write.allowed && publish());
  useEffect(() => {
    if (dirty) return;
    setComment('');
    setChoice(null);
    setPlanForm(NO_PLAN);
    setSaved(null);
  }, [dirty]);
  /** The `edit` parameter focuses the editor. */
  const edits = newest && draft && route.value.query.get('edit');
  useEffect(() => {
    if (!edits) return;
    setQuery({ edit: '' }, true);
    editor.current?.focus();
  }, [Boolean(edits)]);

  const taken = newest && draft && route.value.query.get('take');
  const take = async () => {
    if (unsavedWork.guard && !unsavedWork.guard()) return;
    const { loadDraft } = await import('./load-draft.js');
    const loaded = await loadDraft(ns, name, newest);
    put(loaded.draft);
    if (!isEdited(loaded.draft)) return;
    setSaved(loaded.saved);
    setComment(loaded.saved.comment);
    setChoice(loaded.saved.first ? choiceOf(loaded.saved.first) : null);
    setPlanForm(formOf(loaded.saved.plan));
  };
  useEffect(() => {
    if (!taken) return;
    setQuery({ take: '' }, true);
    take().catch(e => toast(e.message, 'bad'));
  }, [Boolean(taken)]);

  const refused = refusal && html`<div class="banner bad" role="alert">${refusal.message}</div>`;
  if (!draft || !newest) return html`<${Breadcrumb} ns=${ns} name=${name} />${refused || html`<${Skeleton} />`}`;

  const fixed = !write.allowed && write.because !== '';
  const { draft: proposed, gray } = flagsOf(nsState, name);
  const format = formatOf(name, nsState.formats);
  /** @param answer the server's response, which omits the value */
  const changed = (answer, content) => {
    const made = { ...answer, value: content.value, encoding: content.encoding };
    own.current = made.version;
    learn(made);
    put(draftOf(made));
  };
  const published = answer => {
    changed(answer, draft);
    if (!namespaceOf(ns)) loadNamespaces(); // the first key creates its namespace
    toast(t('key.published', { n: answer.version }));
  };
  const removed = answer => { close(); changed({ version: 0, zxid: answer.zxid }, ABSENT); };
  const restored = made => {
    own.current = made.version;
    learn(made);
    toast(t('history.restored', { n: made.version }));
    setQuery({ tab: 'delivery', version: '', against: '', lines: '' });
  };
  const shown = currentTab(TABS);
  return html`
    <div class="row"><${Breadcrumb} ns=${ns} name=${name} /><span class="spacer"></span>
      ${dirty && html`<span class="badge warn">${t('key.edited')}</span>`}
      ${(write.allowed || dirty) && html`
        <button id="revert" onClick=${() => put(draftOf(draft.base))} disabled=${!dirty}>${t('key.revert')}</button>`}
      ${write.allowed && html`
        <button id="publish-some" disabled=${!dirty && draft.base.version > 0} title=${t('key.some.long')} onClick=${publishGray}>${t('key.some')}</button>
        <button id="publish" class="primary" disabled=${!dirty && draft.base.version > 0} title="Ctrl-S"
          onClick=${publish}>${t('key.publish', { ns })}</button>
        <${Popup} id="key-menu" icon="more" label=${t('key.menu')} items=${[
          { id: 'delete', name: t('key.delete'), icon: 'delete', danger: true, disabled: !draft.base.version, act: () => setDialog('remove') }]} />`}
    </div>
    ${refused}
    ${fixed && html`<p id="fixed" class="quiet">${t('key.fixed', { because: write.because })}</p>`}
    <${Meta} draft=${draft} format=${format}>${write.allowed && html`<${OtherEditors} ns=${ns} name=${name} dirty=${dirty} />`}</${Meta}>
    ${proposed && html`<div class="banner plain" id="proposed"><${Icon} name="draft" />${t('key.proposed', { author: proposed.author })}
      <a href=${`${link('config', ns)}?tab=drafts&look=${encodeURIComponent(name)}`}>${t('key.proposed.see')}</a>
      ${write.allowed && proposed.kind === 'PUT' && html`<button type="button" id="take-draft" onClick=${() => setQuery({ take: '1' }, true)}>${t('key.proposed.take')}</button>`}
      <${Age} ms=${proposed.timeMs} /></div>`}
    <${ActiveRollouts} ns=${ns} rollouts=${rolloutsOf(nsState, name)} mayWrite=${write.allowed} onChanged=${nsState.refresh} />
    ${gray.filter(release => !release.rollout).map(release => html`<${GrayReleasePanel} key=${release.number} brief withProgress=${!newest.version} ns=${ns} release=${release} all=${nsState.gray} mayWrite=${write.allowed} onChanged=${nsState.refresh}
      onEnded=${() => setQuery({ tab: 'delivery' })} />`)}
    ${dirty && newest.version !== draft.base.version && html`<div class="banner warn" role="alert">
      ${newest.version ? t('key.behind', { n: newest.version }) : t('key.behind.deleted')}
      <button onClick=${publish}>${t('key.compare')}</button></div>`}
    <${Tabs} tabs=${TABS.map(tab => ({ name: tab, text: t(`tab.${tab}`) }))} shown=${shown} />
    <div class="fill" id="panel-value" role="tabpanel" aria-labelledby="tab-value" hidden=${shown !== 'value'}>
      <${ValueEditor} name=${name} draft=${draft} editor=${editor} format=${format} schema=${schemaOf(name, nsState.formats)} fixed=${fixed} mayWrite=${write.allowed} findings=${findings}
        onText=${type} onContent=${content => put(withContent(draft, content))} />
      ${shown === 'value' && newest.version > 0 && html`<${KeySummary} ns=${ns} name=${name} newest=${newest} />`}
    </div>
    <div class="fill" id="panel-history" role="tabpanel" aria-labelledby="tab-history" hidden=${shown !== 'history'}>
      ${shown === 'history' && html`<${KeyHistory} ns=${ns} name=${name} newest=${newest} gray=${gray} mayWrite=${write.allowed} onRestored=${restored} />`}
    </div>
    <div class="fill" id="panel-delivery" role="tabpanel" aria-labelledby="tab-delivery" hidden=${shown !== 'delivery'}>
      ${shown === 'delivery' && html`<${KeyDelivery} ns=${ns} name=${name} newest=${newest} />`}
    </div>
    ${dialog === 'publish' && html`<${PublishDialog} ns=${ns} name=${name} draft=${draft} newest=${newest} findings=${findings} nsState=${nsState}
      review=${Boolean(namespaceOf(ns)?.review)} onDraft=${put} comment=${comment} onComment=${setComment}
      choice=${choice} onChoice=${setChoice} planForm=${planForm} onPlanForm=${setPlanForm} saved=${saved} onSaved=${setSaved} onClose=${close} onPublished=${published} />`}
    ${dialog === 'remove' && html`<${DeleteDialog} ns=${ns} name=${name} shown=${draft.base} newest=${newest}
      onClose=${close} onRemoved=${removed} />`}`;
}
