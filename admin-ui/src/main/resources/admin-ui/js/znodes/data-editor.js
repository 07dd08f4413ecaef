// Edits the data of a znode, or creates the znode.
import { html, useEffect, useLayoutEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { ValueEditor } from '../editor/value-editor.js';
import { useDraft } from '../hooks/draft.js';
import { useSubmit } from '../hooks/requests.js';
import { useSaveShortcut } from '../hooks/unsaved-edits.js';
import { t } from '../i18n.js';
import { toBytes } from '../logic/content.js';
import { ABSENT, draftOf, isText, sameVersion, withContent } from '../logic/draft.js';
import { formatOf } from '../logic/formats.js';
import { hasConflictMarkers } from '../logic/merge.js';
import { toast } from '../state.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Content } from '../logic/content.js' */
/** @import { Draft, Version } from '../logic/draft.js' */

const ConflictDialog = lazy(() => import('../editor/conflict.js').then(m => m.ConflictDialog), NoPlaceholder);

/** A znode's versions start at 0, which in a draft means that it does not exist. @param {Schema<'Znode'>|null} znode @return {Version} */
function versionOf(znode) {
  if (!znode) return { ...ABSENT, label: t('value.none') };
  const { data, encoding = 'utf-8', stat } = znode;
  return {
    value: data ?? '',
    encoding,
    version: stat.version + 1,
    created: stat.czxid,
    label: t('key.version', { n: stat.version }),
  };
}

/** @param {string} path */
const read = async path => versionOf(await api.znode(path).catch(api.orIfAbsent(null)));

/** Writes a draft unless the znode has changed, and returns the znode's latest version. @param {string} path @param {Draft} draft */
async function write(path, draft) {
  const { base } = draft;
  // The server compares only the version number, which a re-created znode may have reached again.
  const before = await read(path);
  if (!sameVersion(before, base)) return { saved: false, latest: before };
  try {
    await api.writeZnode(path, toBytes(draft), base.version ? base.version - 1 : undefined);
  } catch (e) {
    const latest = await read(path);
    if (sameVersion(latest, base)) throw e;
    return { saved: false, latest };
  }
  return { saved: true, latest: await read(path) };
}

/**
 * The edits outlast a znode that is deleted or cannot be read.
 * @param {{path: string, znode: Schema<'Znode'>|null, absent: boolean, onSaved: () => void}} props `znode` is null
 *   while it is loading, cannot be read, or is `absent`
 */
export function DataEditor({ path, znode, absent, onSaved }) {
  const [newest, setNewest] = useState(/** @type {Version|null} */ (null));
  useLayoutEffect(() => {
    if (znode || absent) setNewest(versionOf(znode));
  }, [znode, absent]);
  const { draft, dirty, editor, put, type, rebase } = useDraft(path, newest);
  /** A concurrent version that the user has not resolved yet. */
  const [theirs, setTheirs] = useState(/** @type {Version|null} */ (null));
  /** @param {Draft} edit */
  const send = async edit => {
    if (isText(edit) && hasConflictMarkers(edit.value) && !confirm(t('tree.marked'))) return;
    const { saved, latest } = await write(path, edit);
    setNewest(latest);
    if (saved) {
      const { value, encoding, base } = edit;
      const label = t('key.version', { n: base.version });
      rebase({ value, encoding, version: base.version + 1, created: base.created ?? latest.created, label });
      toast(t('tree.saved'));
    } else setTheirs(latest);
  };
  const { run, busy, error } = useSubmit(send, onSaved);
  const isNew = draft?.base.version === 0;
  useEffect(() => {
    if (isNew) editor.current?.focus();
  }, [isNew, editor]);
  const canSave = dirty || isNew;
  useSaveShortcut(() => canSave && run(draft));
  if (!draft || !newest || !(znode || absent || dirty)) return null;
  /** @param {Draft} next @param {boolean} ready */
  const decided = (next, ready) => {
    put(next);
    setTheirs(null);
    if (ready) run(next);
  };
  const behind = !sameVersion(newest, draft.base);
  /** @param {Version} version */
  const notice = version => t(version.version ? 'tree.behind' : 'tree.behind.deleted');
  return html`<section class="panel part" id="znode-data"><h2>${t('tree.data')}</h2>
    ${dirty && behind && !busy && html`<div class="banner warn" role="alert">${notice(newest)}</div>`}
    ${isNew && !behind && html`<p class="quiet">${t('tree.absent')}</p>`}
    <${ValueEditor} name=${path} draft=${draft} editor=${editor} format=${formatOf(path)} fixed=${false} mayWrite
      onText=${type} onContent=${(/** @type {Content} */ content) => put(withContent(draft, content))} />
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <div class="actions">
      <button type="button" id="revert" disabled=${!dirty} onClick=${() => put(draftOf(draft.base))}>${t('key.revert')}</button>
      <button type="button" id="save-znode" class="primary" title="Ctrl-S" disabled=${busy || !canSave}
        onClick=${() => run(draft)}>${t(isNew ? 'create' : 'access.save')}</button></div>
    ${
      theirs &&
      html`<${ConflictDialog} title=${path} text=${notice(theirs)} name=${path} draft=${draft} theirs=${theirs}
      onDecided=${decided} onClose=${() => setTheirs(null)} />`
    }
  </section>`;
}
