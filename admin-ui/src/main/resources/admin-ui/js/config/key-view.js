// The page of one key: editor, versions and delivery status.
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from '../../vendor/ui.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { Popup } from '../components/popup.js';
import { Skeleton } from '../components/skeleton.js';
import { currentTab, Tabs } from '../components/tabs.js';
import { sizeOf } from '../components/value-diff.js';
import { ValueEditor } from '../editor/value-editor.js';
import { useDraft } from '../hooks/draft.js';
import { useNewest } from '../hooks/live-values.js';
import { usePermission } from '../hooks/permission.js';
import { useSaveShortcut } from '../hooks/unsaved-edits.js';
import { t } from '../i18n.js';
import { keyTarget } from '../logic/access.js';
import { audienceOf, choiceOf, isBlank, NOTHING_CHOSEN } from '../logic/audience.js';
import { ABSENT, draftOf, isEdited, isText, withContent } from '../logic/draft.js';
import { formatOf, schemaOf } from '../logic/formats.js';
import { stepOf } from '../logic/plan.js';
import { formOf } from '../logic/rollout.js';
import { link, route, setQuery, toast, unsavedWork } from '../state.js';
import { ActiveRollouts } from './active-rollouts.js';
import { closeChange, confirmChange, pendingChange } from './change.js';
import { NewKeyDialog } from './create-dialogs.js';
import { describeRenamedKey } from './descriptions.js';
import { KeyDescription } from './key-description.js';
import { KeyHistory } from './key-history.js';
import { KeySummary } from './key-summary.js';
import { flagsOf, NamespaceLink } from './namespaces.js';
import { OtherEditors } from './other-editors.js';
import { EditorFindings, useFindings } from './validation.js';

const KeyDelivery = lazy(() => import('./key-delivery.js').then(m => m.KeyDelivery));
const GrayReleasePanel = lazy(() => import('./gray-release.js').then(m => m.GrayReleasePanel));
const ConflictDialog = lazy(() => import('../editor/conflict.js').then(m => m.ConflictDialog), NoPlaceholder);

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
    <span>${t(`format.${format}`)}</span><span>${t('key.size', { n: sizeOf(draft) })}</span>
  </p>`;
}

const flash = element => matchMedia('(prefers-reduced-motion: reduce)').matches
  || element?.animate([{ opacity: 0.3 }, { opacity: 1 }], 900);

/** Receives the keystrokes until the value has loaded. */
function TypeAhead({ name, typed }) {
  const field = useRef(/** @type {any} */ (null));
  useLayoutEffect(() => field.current.focus(), []);
  return html`<textarea ref=${field} class="mono" spellcheck=${false} aria-label=${t('key.editor', { name })} placeholder=${t('loading')}
    onInput=${e => { typed.current = e.target.value; }}></textarea>`;
}

const Breadcrumb = ({ ns, name }) => html`<div class="where"><${NamespaceLink} ns=${ns} /><span aria-hidden="true">/</span>
  <h1 class="mono"><${KeyName} name=${name} /></h1></div>`;

/** @param {{ns: string, name: string, names: string[]|null, nsState: import('./namespaces.js').NamespaceState}} props */
export function KeyView({ ns, name, names, nsState }) {
  const [newest, learn, refusal] = useNewest(ns, name);
  const write = usePermission('write', keyTarget(ns, name));
  const [renaming, setRenaming] = useState(false);
  /** The new name of the key, whose page opens after the outcome has been shown. */
  const [renamed, setRenamed] = useState('');
  useEffect(() => { if (renamed && !pendingChange.value) location.hash = link('config', ns, renamed); }, [renamed, pendingChange.value]);
  /** A concurrent version that the user has not resolved yet. */
  const [theirs, setTheirs] = useState(/** @type {any} */ (null));
  /** The last version that this user published, which needs no notification. */
  const own = useRef(/** @type {number|null} */ (null));
  const { draft, dirty, editor, put, type } = useDraft(name, newest, ({ version }) => {
    if (version === own.current) return;
    flash(editor.current);
    toast(version ? t('key.arrived', { n: version }) : t('key.vanished'));
  });
  /** Survives closing the confirmation, for example to resolve conflicts. */
  const form = useRef(/** @type {import('./change.js').Form} */ ({}));
  const { findings } = useFindings(ns, useMemo(() => (draft && dirty && isText(draft) ? [stepOf(name, null, draft)] : []), [dirty, draft?.value]));
  /** Shows what the server has after a change: the new version, or the base if a draft, gray release or rollout holds the value. */
  const settle = (base, content) => result => {
    // The user can continue typing while the dialog loads, and after closing it during the request.
    const value = content && isText(content) && editor.current?.isConnected ? editor.current.value : content?.value;
    const show = shown => put(value === content?.value ? draftOf(shown) : withContent(draftOf(shown), { value, encoding: 'utf-8' }));
    if (!result.zxid) return show(base);
    const version = content ? { ...result, value: content.value, encoding: content.encoding, version: result.changes[0].version } : { ...ABSENT, zxid: result.zxid };
    own.current = version.version;
    learn(version);
    return show(version);
  };
  const review = (edit, more = {}) => confirmChange({
    ns, title: t('publish.title', { name: `${ns}/${name}` }), steps: [stepOf(name, edit.base.version ? edit.base : null, edit)], form: { ...form.current, ...more },
    onForm: next => { form.current = next; }, onDone: settle(edit.base, edit), onConflict: version => { closeChange(); learn(version); setTheirs(version); },
  });
  const publish = more => (newest?.version === draft?.base.version ? review(draft, more) : setTheirs(newest));
  const publishAsBefore = () => publish(form.current.choice && isBlank(audienceOf(form.current.choice)) ? { choice: null } : {});
  useSaveShortcut(() => dirty && write.allowed && publishAsBefore());
  useEffect(() => { if (!dirty) form.current = {}; }, [dirty]);
  /** The `edit` parameter focuses the editor. */
  const edits = newest && draft && route.value.query.get('edit');
  const typed = useRef('');
  useLayoutEffect(() => {
    if (!edits) return;
    setQuery({ edit: '' }, true);
    if (typed.current) editor.current?.typeAhead(typed.current);
    typed.current = '';
    editor.current?.focus();
  }, [Boolean(edits)]);

  const taken = newest && draft && route.value.query.get('take');
  const take = async () => {
    const { loadDraft } = await import('./load-draft.js');
    const loaded = await loadDraft(ns, name, newest);
    if (unsavedWork.guard && !unsavedWork.guard()) return;
    put(loaded.draft);
    if (!isEdited(loaded.draft)) return;
    const { saved } = loaded;
    form.current = { saved, comment: saved.comment, choice: saved.first && choiceOf(saved.first), plan: saved.plan && formOf(saved.plan) };
  };
  useEffect(() => {
    if (!taken) return;
    setQuery({ take: '' }, true);
    take().catch(e => toast(e.message, 'bad'));
  }, [Boolean(taken)]);

  const refused = refusal && html`<div class="banner bad" role="alert">${refusal.message}</div>`;
  const placeholder = route.value.query.get('edit') ? html`<${TypeAhead} name=${name} typed=${typed} />` : html`<${Skeleton} />`;
  if (!draft || !newest) return html`<${Breadcrumb} ns=${ns} name=${name} />${refused || placeholder}`;

  const fixed = !write.allowed && write.because !== '';
  const { draft: proposed, gray, rollouts } = flagsOf(nsState, name);
  const format = formatOf(name, nsState.formats);
  const removal = stepOf(name, draft.base, null);
  const remove = () => confirmChange({ ns, title: t('remove.title', { name: `${ns}/${name}` }), note: t('remove.text'), steps: [removal], onDone: settle(draft.base, null) });
  // After a conflict, overwriting would move the earlier value and discard the concurrent one.
  const rename = key => confirmChange({
    ns, title: t('key.rename.title', { name: `${ns}/${name}` }), note: t('key.rename.note'), steps: [stepOf(key, null, draft.base), removal],
    onDone: result => { describeRenamedKey(ns, name, key); if (result.zxid) setRenamed(key); },
    onConflict: () => { closeChange(); toast(t('key.rename.late'), 'bad'); },
  });
  const decided = (next, ready) => {
    put(next);
    setTheirs(null);
    if (ready) review(next);
  };
  const shown = currentTab(TABS);
  return html`
    <div class="row"><${Breadcrumb} ns=${ns} name=${name} /><span class="spacer"></span>
      ${dirty && html`<span class="badge warn">${t('key.edited')}</span>`}
      ${(write.allowed || dirty) && html`
        <button id="revert" onClick=${() => put(draftOf(draft.base))} disabled=${!dirty}>${t('key.revert')}</button>`}
      ${write.allowed && html`
        <button id="publish-some" disabled=${!dirty && draft.base.version > 0} title=${t('key.some.long')} onClick=${() => publish({ choice: form.current.choice ?? NOTHING_CHOSEN, plan: undefined })}>${t('key.some')}</button>
        <button id="publish" class="primary" disabled=${!dirty && draft.base.version > 0} title="Ctrl-S"
          onClick=${publishAsBefore}>${t('key.publish', { ns })}</button>
        <${Popup} id="key-menu" icon="more" label=${t('key.menu')} items=${[
          { id: 'rename', name: t('key.rename'), icon: 'edit', disabled: dirty || !draft.base.version, act: () => setRenaming(true) },
          { id: 'delete', name: t('key.delete'), icon: 'delete', danger: true, disabled: !draft.base.version, act: remove }]} />`}
    </div>
    ${refused}
    ${fixed && html`<p id="fixed" class="quiet">${t('key.fixed', { ns })}</p>`}
    <${KeyDescription} ns=${ns} name=${name} mayWrite=${write.allowed} exists=${Boolean(newest.version || proposed || gray.length || rollouts.length)} />
    <${Meta} draft=${draft} format=${format}>${write.allowed && html`<${OtherEditors} ns=${ns} name=${name} dirty=${dirty} />`}</${Meta}>
    ${proposed && html`<div class="banner plain" id="proposed"><${Icon} name="draft" />${t('key.proposed', { author: proposed.author })}
      <a href=${`${link('config', ns)}?tab=drafts`}>${t('key.proposed.see')}</a>
      ${write.allowed && proposed.kind === 'PUT' && html`<button type="button" id="take-draft" onClick=${() => setQuery({ take: '1' }, true)}>${t('key.proposed.take')}</button>`}
      <${Age} ms=${proposed.timeMs} /></div>`}
    <${ActiveRollouts} ns=${ns} rollouts=${rollouts} mayWrite=${write.allowed} onChanged=${nsState.refresh} />
    ${gray.map(release => html`<${GrayReleasePanel} key=${release.number} brief withProgress=${!newest.version} ns=${ns} release=${release} all=${nsState.gray} mayWrite=${write.allowed} onChanged=${nsState.refresh} />`)}
    ${dirty && newest.version !== draft.base.version && html`<div class="banner warn" role="alert">
      ${newest.version ? t('key.behind', { n: newest.version }) : t('key.behind.deleted')}
      <button onClick=${publishAsBefore}>${t('key.compare')}</button></div>`}
    <${Tabs} tabs=${TABS.map(tab => ({ name: tab, text: t(`tab.${tab}`) }))} shown=${shown} />
    <div class="fill" id="panel-value" role="tabpanel" aria-labelledby="tab-value" hidden=${shown !== 'value'}>
      <${ValueEditor} name=${name} draft=${draft} editor=${editor} format=${format} schema=${schemaOf(name, nsState.formats)} fixed=${fixed} mayWrite=${write.allowed}
        onText=${type} onContent=${content => put(withContent(draft, content))}><${EditorFindings} findings=${findings} editor=${editor} /></${ValueEditor}>
      ${shown === 'value' && newest.version > 0 && html`<${KeySummary} ns=${ns} name=${name} newest=${newest} />`}
    </div>
    <div class="fill" id="panel-history" role="tabpanel" aria-labelledby="tab-history" hidden=${shown !== 'history'}>
      ${shown === 'history' && html`<${KeyHistory} ns=${ns} name=${name} newest=${newest} gray=${nsState.gray} mayWrite=${write.allowed} />`}
    </div>
    <div class="fill" id="panel-delivery" role="tabpanel" aria-labelledby="tab-delivery" hidden=${shown !== 'delivery'}>
      ${shown === 'delivery' && html`<${KeyDelivery} ns=${ns} name=${name} newest=${newest} />`}
    </div>
    ${theirs && html`<${ConflictDialog} title=${t('publish.title', { name: `${ns}/${name}` })}
      text=${theirs.version ? t('conflict.text', { n: theirs.version, author: theirs.author || '–' }) : t('conflict.deleted')}
      name=${name} draft=${draft} theirs=${theirs} onDecided=${decided} onClose=${() => setTheirs(null)} />`}
    ${renaming && html`<${NewKeyDialog} names=${names} renamed=${name} onClose=${() => setRenaming(false)} onMade=${rename} />`}`;
}
