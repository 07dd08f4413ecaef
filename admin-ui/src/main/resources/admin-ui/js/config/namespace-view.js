// The page of a namespace: keys, releases, drafts and instances.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { isCrashDismissed } from '../attention.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Icon } from '../components/icon.js';
import { lazy, NoPlaceholder } from '../components/lazy.js';
import { Popup } from '../components/popup.js';
import { currentTab, Tabs } from '../components/tabs.js';
import { usePermission } from '../hooks/permission.js';
import { formatNumber, t } from '../i18n.js';
import { toKey } from '../logic/keys.js';
import { link, route, toast } from '../state.js';
import { ActiveRollouts } from './active-rollouts.js';
import { CrashNotice } from './crash-notice.js';
import { KeyTable } from './key-table.js';
import { colorOf, loadNamespaces, namespaces } from './namespaces.js';
import { RowEditsBar } from './row-edits-bar.js';
import { rowEdits } from './row-edits.js';
import { TimePicker } from './time-picker.js';

const DeletedKeys = lazy(() => import('./deleted-keys.js').then(m => m.DeletedKeys));
const Drafts = lazy(() => import('./drafts.js').then(m => m.Drafts));
const Subscribers = lazy(() => import('./subscribers.js').then(m => m.Subscribers));
const GrayReleasePanel = lazy(() => import('./gray-release.js').then(m => m.GrayReleasePanel));
const PointInTimeView = lazy(() => import('./point-in-time.js').then(m => m.PointInTimeView));
const CompareNamespaces = lazy(() => import('./compare-namespaces.js').then(m => m.CompareNamespaces));
const Releases = lazy(() => import('./releases.js').then(m => m.Releases));
const ImportDialog = lazy(() => import('./import-dialog.js').then(m => m.ImportDialog), NoPlaceholder);
const SettingsDialog = lazy(() => import('./settings-dialog.js').then(m => m.SettingsDialog), NoPlaceholder);
const ExportDialog = lazy(() => import('./export-dialog.js').then(m => m.ExportDialog), NoPlaceholder);

const TABS = ['keys', 'releases', 'drafts', 'clients', 'compare', 'deleted'];

/** @param {{ns: string, keys: ReturnType<typeof import('../hooks/live-values.js').useKeys>, nsState: import('./namespaces.js').NamespaceState, onNewKey: () => void}} props */
export function NamespaceView({ ns, keys, nsState, onNewKey }) {
  const { names } = keys;
  const [dialog, setDialog] = useState(/** @type {'import'|'export'|'settings'|'remove'|null} */ (null));
  const close = () => setDialog(null);
  const write = usePermission('write', `config:${ns}`).some;
  const administer = usePermission('administer', `config:${ns}`).allowed;
  const known = namespaces.value?.find(one => one.name === ns);
  const shown = currentTab(TABS);
  const at = route.value.query.get('at') ?? '';
  const counts = { keys: names?.length, drafts: new Set(nsState.drafts.map(draft => draft.request ?? draft.key)).size };
  const remove = async () => {
    await api.deleteNamespace(ns);
    toast(t('namespace.removed', { ns }));
    await loadNamespaces();
    location.hash = link('config');
  };
  // A deleted namespace still has releases and deleted keys.
  if (namespaces.value && !known && names?.length === 0 && shown === 'keys' && !rowEdits.value.size) {
    return html`<div class="empty"><h1>${t('namespace.absent', { ns })}</h1><p>${t('namespace.absent.text')}</p><a href=${`${link('config', ns)}?tab=deleted`}>${t('deleted.title')}</a></div>`;
  }
  return html`
    <div class="row namespace-heading"><h1 class="ns" data-color=${colorOf(ns)}>${ns}</h1>
      ${known?.review && html`<span class="badge flat"><${Icon} name="review" />${t('namespace.review')}</span>`}
      <span class="quiet">${known?.description}</span><span class="spacer"></span>
      ${write && html`<button type="button" id="import" onClick=${() => setDialog('import')}><${Icon} name="upload" /><span>${t('import.open')}</span></button>`}
      <button type="button" id="export" disabled=${!names?.length} onClick=${() => setDialog('export')}>
        <${Icon} name="download" /><span>${t('export.go')}</span></button>
      ${write && html`<button type="button" class="primary" id="new-key-here" onClick=${onNewKey}><${Icon} name="plus" /><span>${t('key.new')}</span></button>`}
      ${administer && html`<${Popup} id="namespace-menu" icon="more" label=${t('namespace.menu')} items=${[
        { name: t('namespace.settings'), icon: 'settings', act: () => setDialog('settings') },
        { name: t('namespace.remove'), icon: 'delete', danger: true, act: () => setDialog('remove') },
      ]} />`}
    </div>
    ${nsState.crashes.filter(crash => !isCrashDismissed(crash)).map(crash => html`<div key=${crash.release} class="banner bad" role="status"><${CrashNotice} crash=${crash} /></div>`)}
    <${Tabs} tabs=${TABS.map(tab => ({ name: tab, text: t(`tab.${tab}`), count: counts[tab] && formatNumber(counts[tab]) }))} shown=${shown}>${shown === 'keys' && html`<${TimePicker} at=${at} />`}</${Tabs}>
    <${ActiveRollouts} compact=${shown !== 'keys'} ns=${ns} rollouts=${nsState.rollouts} mayWrite=${write} onChanged=${nsState.refresh} />
    ${nsState.gray.filter(release => !release.rollout).map(release => html`<${GrayReleasePanel} key=${release.number} brief ns=${ns} release=${release} all=${nsState.gray} mayWrite=${write} onChanged=${nsState.refresh} />`)}
    <div class="fill" role="tabpanel" id=${`panel-${shown}`} aria-labelledby=${`tab-${shown}`}>
      ${shown === 'keys' && at && html`<${PointInTimeView} key=${at} ns=${ns} at=${at} gray=${nsState.gray} mayWrite=${write} />`}
      ${shown === 'keys' && !at && html`<${KeyTable} ns=${ns} keys=${keys} nsState=${nsState} mayWrite=${write} onNewKey=${onNewKey} />`}
      ${shown === 'releases' && html`<${Releases} ns=${ns} mayWrite=${write} />`}
      ${shown === 'drafts' && html`<${Drafts} ns=${ns} nsState=${nsState} review=${Boolean(known?.review)} />`}
      ${shown === 'clients' && html`<${Subscribers} ns=${ns} example=${names?.length ? toKey(names[0]) : 'key'} />`}
      ${shown === 'compare' && html`<${CompareNamespaces} ns=${ns} />`}
      ${shown === 'deleted' && html`<${DeletedKeys} ns=${ns} mayWrite=${write} />`}
    </div>
    <${RowEditsBar} ns=${ns} names=${names} formats=${nsState.formats} onNewKey=${onNewKey} />
    ${dialog === 'import' && html`<${ImportDialog} ns=${ns} onClose=${close} />`}
    ${dialog === 'export' && html`<${ExportDialog} ns=${ns} onClose=${close} />`}
    ${dialog === 'settings' && html`<${SettingsDialog} ns=${ns} onClose=${close} />`}
    ${dialog === 'remove' && html`<${ConfirmDialog} danger title=${t('namespace.remove.title', { ns })} text=${t('namespace.remove.text')}
      go=${t('namespace.remove.go')} act=${remove} onClose=${close} />`}`;
}
