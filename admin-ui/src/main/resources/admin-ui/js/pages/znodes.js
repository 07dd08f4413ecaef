// The Znodes page: the tree as ZooKeeper clients see it. Changes require edit mode.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { lazy } from '../components/lazy.js';
import { ListState, Pager, useCursor, usePage } from '../components/list.js';
import { Skeleton } from '../components/skeleton.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { formatDateTime, formatNumber, t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';
import { decodeName, nameLabel } from '../logic/znode-names.js';
import { ownerOf } from '../logic/znode.js';
import { formatZxid } from '../logic/zxid.js';
import { link, route, unsavedWork, useTitle } from '../state.js';
import { ZnodeData } from '../znodes/data.js';
import { CopyZnodeDialog, DeleteZnodeDialog, NewZnodeDialog } from '../znodes/dialogs.js';

const DataEditor = lazy(() => import('../znodes/data-editor.js').then(m => m.DataEditor));

const childPath = (path, name) => (path === '/' ? `/${name}` : `${path}/${name}`);
const at = path => `${link('tree')}?path=${encodeURIComponent(path)}`;

/** A link whose label is decoded and truncated. The tooltip then has the whole name. */
function NameLink({ path, name }) {
  const label = nameLabel(name);
  return html`<a href=${at(path)} title=${label === name ? undefined : decodeName(name)}>${escapeInvisible(label)}</a>`;
}

function Crumbs({ path }) {
  const names = path.split('/').filter(Boolean);
  return html`<nav class="row mono crumbs" aria-label=${t('tree.path')}>
    <a href=${at('/')}>/</a>
    ${names.map((name, i) => html`<${NameLink} path=${`/${names.slice(0, i + 1).join('/')}`} name=${name} />${i < names.length - 1 ? html`<span class="quiet">/</span>` : ''}`)}
  </nav>`;
}

function StatTable({ stat }) {
  const shown = {
    czxid: formatZxid(stat.czxid), mzxid: formatZxid(stat.mzxid), pzxid: formatZxid(stat.pzxid),
    ctime: stat.ctime ? formatDateTime(stat.ctime) : '–', mtime: stat.mtime ? formatDateTime(stat.mtime) : '–',
    version: stat.version, cversion: stat.cversion, aversion: stat.aversion,
    ephemeralOwner: stat.ephemeralOwner, dataLength: formatNumber(stat.dataLength), numChildren: formatNumber(stat.numChildren),
  };
  return html`<table class="stat"><tbody>${Object.entries(shown).map(([name, value]) =>
    html`<tr><th scope="row" class="mono quiet">${name}</th><td class="mono">${value}</td></tr>`)}</tbody></table>`;
}

/** Links to the key or lock that a znode represents. */
function Owner({ path }) {
  const owner = ownerOf(path);
  if (!owner) return null;
  return html`<p class="banner plain">${t(`tree.${owner.kind}`)} <a href=${link(...owner.place)}>${owner.name}</a></p>`;
}

const Acl = ({ acl }) => html`<section class="panel"><h2>ACL</h2><ul class="rules mono">${acl.map(one => html`<li>${one.scheme}:${one.id} ${one.perms}</li>`)}</ul></section>`;

const WATCHES_S = 15;
const WATCHES_SHOWN = 20;

/** Sessions that watch the znode. Requires permission to view the cluster. */
function Watches({ path }) {
  const mayRead = usePermission('read', 'server').allowed;
  const list = usePolled(mayRead ? () => api.watches(path) : null, WATCHES_S, [path, mayRead]);
  const page = usePage(list.answer?.sessions ?? [], [path], WATCHES_SHOWN);
  if (!list.answer) return html`<${ListState} ...${list} optional />`;
  return html`<section class="panel" id="watches"><h2>${t('tree.watches')} <span class="quiet">${formatNumber(list.answer.sessions.length)}</span></h2>
    <ul class="rules mono">${page.rows.map(id => html`<li><a href=${`${link('sessions')}?filter=${id}`}>${id}</a></li>`)}</ul><${Pager} ...${page} /></section>`;
}

/** The znode has the first page. The others are loaded here, so that turning a page does not reload the editor. */
function Children({ path, znode, seconds }) {
  const { cursor, paging } = useCursor([path]);
  const later = usePolled(cursor ? () => api.znode(path, cursor) : null, seconds, [path, cursor]);
  const list = cursor ? later : { answer: znode };
  return html`<section class="panel" id="children"><h2>${t('tree.children')} <span class="quiet">${formatNumber(znode.stat.numChildren)}</span></h2>
    <ul class="rules mono">${list.answer?.children.map(name => html`<li><${NameLink} path=${childPath(path, name)} name=${name} /></li>`)}</ul>
    <${ListState} ...${list} ...${paging(list.answer?.next)} /></section>`;
}

const POLL_S = 3;
/** Polling must not flood the audit log. */
const AUDITED_POLL_S = 3600;

export function ZnodesPage() {
  const path = route.value.query.get('path') || '/';
  useTitle(nameLabel(path), t('nav.tree'));
  const overriding = api.overridingAcls.value;
  useEffect(() => () => { api.overridingAcls.value = false; }, []);
  const seconds = overriding ? AUDITED_POLL_S : POLL_S;
  const { answer: last, error, refresh } = usePolled(() => api.znode(path), seconds, [path, overriding]);
  const absent = error?.status === 404;
  const answer = absent ? null : last;
  const mayWrite = usePermission('write', `path:${path}`).allowed;
  const restricted = error?.status === 403 || answer?.acl?.every(one => one.id !== 'anyone' || one.perms !== 'cdrwa');
  const mayOverride = usePermission('administer', 'server').allowed && (restricted || overriding);
  const [editing, setEditing] = useState(false);
  const [dialog, setDialog] = useState(/** @type {'new'|'copy'|'remove'|null} */ (null));
  const toggleEditing = ({ target }) => {
    if (!unsavedWork.guard || unsavedWork.guard()) setEditing(target.checked);
    else target.checked = true;
  };
  const close = () => setDialog(null);
  useEffect(() => { if (!answer && dialog !== 'new') close(); }, [Boolean(answer)]); // it must not reopen for another znode
  return html`<div class="page">
    <div class="row"><h1 class="unseen">${t('nav.tree')}</h1><${Crumbs} path=${path} /><span class="spacer"></span>
      ${editing && html`<button type="button" id="new-znode" onClick=${() => setDialog('new')}>${t('tree.new')}</button>
        <button type="button" id="copy-znode" disabled=${path === '/' || answer?.below === undefined} onClick=${() => setDialog('copy')}>${t('tree.copy')}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${path === '/' || !answer} onClick=${() => setDialog('remove')}>${t('key.delete')}</button>`}
      ${mayOverride && html`<label class="choice"><input type="checkbox" id="override-acl" role="switch" checked=${overriding}
        onChange=${e => { api.overridingAcls.value = e.target.checked; }} />${t('tree.override')}</label>`}
      ${mayWrite && html`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${editing} onChange=${toggleEditing} />${t('tree.edit')}</label>`}</div>
    <${Owner} path=${path} />
    ${!answer && !(absent && editing) && (error ? html`<p class="banner bad" role="alert">${error.message}</p>` : html`<${Skeleton} />`)}
    <div class="columns">
      <div class="part">
        ${editing ? html`<${DataEditor} key=${path} path=${path} znode=${answer} absent=${absent} onSaved=${refresh} />`
          : answer && html`<section class="panel"><h2>${t('tree.data')}</h2><${ZnodeData} key=${path} znode=${answer} /></section>`}
        ${answer && html`<${Children} path=${path} znode=${answer} seconds=${seconds} />`}
      </div>
      ${answer && html`<div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${t('key.version', { n: answer.stat.version })} · ${t('key.size', { n: formatNumber(answer.stat.dataLength) })}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${StatTable} stat=${answer.stat} /></div></details>
        ${answer.acl && html`<${Acl} acl=${answer.acl} />`}
        <${Watches} path=${path} />
      </div>`}</div>
    ${dialog === 'new' && html`<${NewZnodeDialog} parent=${path} onClose=${close} onDone=${made => { close(); location.hash = at(made); }} />`}
    ${dialog === 'copy' && answer && html`<${CopyZnodeDialog} path=${path} below=${answer.below} onClose=${close} onDone=${made => { close(); location.hash = at(made); }} />`}
    ${dialog === 'remove' && answer && html`<${DeleteZnodeDialog} path=${path} stat=${answer.stat} below=${answer.below} onClose=${close}
      onDone=${() => { close(); location.hash = at(path.slice(0, path.lastIndexOf('/')) || '/'); }} />`}
  </div>`;
}
