// The Configuration page: the key tree on the left, and the selected namespace or key on the right.
import { html, useEffect, useMemo, useState } from '../../vendor/ui.js';
import { Icon } from '../components/icon.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { ListState } from '../components/list.js';
import { pendingChange } from '../config/change.js';
import { NewKeyDialog, NewNamespaceDialog } from '../config/create-dialogs.js';
import { KeyTree } from '../config/key-tree.js';
import { KeyView } from '../config/key-view.js';
import { NamespaceView } from '../config/namespace-view.js';
import { colorOf, lastNamespace, loadNamespaces, namespaceOf, namespacesError, rememberNamespace, useNamespaces, useNamespaceState } from '../config/namespaces.js';
import { loadWhenIdle } from '../editor/preload.js';
import { useKeys, useStreamCheck } from '../hooks/live-values.js';
import { usePermission } from '../hooks/permission.js';
import { t } from '../i18n.js';
import { filterKeys } from '../logic/keys.js';
import { withQuery } from '../logic/routes.js';
import { link, route, setQuery, useTitle } from '../state.js';

const ChangeDialog = lazy(() => import('../config/change-dialog.js').then(m => m.ChangeDialog), NoPlaceholder);

/** Navigates while preserving the sidebar's filter and open folders. */
const go = (parts, more = {}) => {
  const { query } = route.value;
  location.hash = withQuery(link('config', ...parts), { filter: query.get('filter') ?? '', open: query.get('open') ?? '', ...more });
};

function Sidebar({ ns, namespaces, names, refusal, selected, nsState, onNewNamespace, onNewKey }) {
  const filter = route.value.query.get('filter') ?? '';
  const shown = useMemo(() => names && filterKeys(names, filter), [names, filter]);
  const mayName = usePermission('administer', 'config:').some;
  const mayWrite = usePermission('write', `config:${ns}`).some;
  return html`<aside class="side" aria-label=${t('config.keys')}>
    <div class="tools">
      <select id="namespace" aria-label=${t('config.namespace')} value=${ns} onChange=${e => { location.hash = link('config', e.target.value); }}>
        ${namespaces.map(one => html`<option value=${one.name}><span class="ns" data-color=${one.color || undefined}>${one.name}</span></option>`)}
      </select>
      ${mayName ? html`<button id="new-namespace" class="plain" onClick=${onNewNamespace} title=${t('namespace.new')}
        aria-label=${t('namespace.new')}><${Icon} name="plus" /></button>` : html`<span></span>`}
      <input id="filter" type="search" placeholder=${t('config.filter')} aria-label=${t('config.filter')} value=${filter}
        onInput=${e => setQuery({ filter: e.target.value }, true)} />
      ${mayWrite && html`<button id="new-key" class="plain" onClick=${onNewKey} disabled=${!ns} title=${t('key.new')}
        aria-label=${t('key.new')}><${Icon} name="plus" /></button>`}
    </div>
    ${shown ? html`<${KeyTree} key=${ns} names=${shown} filter=${filter} selected=${selected} nsState=${nsState} onSelect=${key => go([ns, key])} />`
      : ns && html`<div class="tree"><${ListState} error=${refusal} /></div>`}
  </aside>`;
}

function NoNamespaces({ namespaces, onNewNamespace }) {
  const may = usePermission('administer', 'config:').some;
  if (!namespaces) return html`<${ListState} error=${namespacesError.value} refresh=${loadNamespaces} />`;
  return html`<div class="empty"><h1>${t('config.title')}</h1><p>${t(may ? 'config.first' : 'config.nothing')}</p>
    ${may && html`<button class="primary" onClick=${onNewNamespace}><${Icon} name="plus" />${t('namespace.new')}</button>`}</div>`;
}

export function ConfigPage() {
  const namespaces = useNamespaces();
  const [asked, ...levels] = route.value.rest;
  const key = levels.length ? levels.join('/') : undefined; // accept unescaped slashes in the key
  const last = lastNamespace();
  const ns = asked || (namespaces?.some(one => one.name === last) ? last : namespaces?.[0]?.name) || '';
  const keys = useKeys(ns);
  const { names } = keys;
  // a namespace has no drafts or gray releases until it exists
  const existing = namespaces?.some(one => one.name === ns) ? ns : '';
  const nsState = useNamespaceState(existing);
  useStreamCheck(existing, keys);
  useEffect(() => { if (names && namespaces && !namespaceOf(ns)) loadNamespaces(); }, [names]); // the first key creates its namespace
  useEffect(() => { if (asked) rememberNamespace(asked); }, [asked]);
  useEffect(() => { if (names) loadWhenIdle(); }, [names === null]);
  useTitle(key ?? '', ns, t('nav.config'));
  const [dialog, setDialog] = useState(/** @type {'namespace'|'key'|null} */ (null));
  const wanted = route.value.query.get('new');
  useEffect(() => {
    if (wanted !== 'key') return;
    setDialog(wanted);
    setQuery({ new: '' }, true);
  }, [wanted]);
  const close = () => setDialog(null);
  const all = namespaces ?? [];
  const change = pendingChange.value;
  useEffect(() => (change ? nsState.refresh : undefined), [change]); // reloads when the dialog closes
  const newKey = () => setDialog('key');
  return html`<div class="config">
    <${Sidebar} ns=${ns} namespaces=${ns && !all.some(one => one.name === ns) ? [...all, { name: ns }] : all} names=${names} refusal=${keys.error}
      selected=${key} nsState=${nsState} onNewNamespace=${() => setDialog('namespace')} onNewKey=${newKey} />
    <section class="work own" data-color=${colorOf(ns)} aria-label=${key ?? t('config.title')}>
      ${key ? html`<${KeyView} key=${`${ns}/${key}`} ns=${ns} name=${key} names=${names} nsState=${nsState} />`
        : ns ? html`<${NamespaceView} key=${ns} ns=${ns} keys=${keys} nsState=${nsState} onNewKey=${newKey} />`
          : html`<${NoNamespaces} namespaces=${namespaces} onNewNamespace=${() => setDialog('namespace')} />`}
    </section>
    ${change && html`<${ChangeDialog} key=${change.id} change=${change} onChanged=${nsState.refresh} />`}
    ${dialog === 'namespace' && html`<${NewNamespaceDialog} onClose=${close} onMade=${name => loadNamespaces().then(() => go([name]))} />`}
    ${dialog === 'key' && html`<${NewKeyDialog} names=${names} besideTable=${!key} onClose=${close} onMade=${name => go([ns, name], { edit: 1 })} />`}
  </div>`;
}
