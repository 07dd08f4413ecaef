// Version history of a key: diff, blame and restore.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Icon } from '../components/icon.js';
import { lazy } from '../components/lazy.js';
import { ListState } from '../components/list.js';
import { Skeleton } from '../components/skeleton.js';
import { ValueDiff, versionLabel } from '../components/value-diff.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { keyTarget } from '../logic/access.js';
import { ABSENT, isText } from '../logic/draft.js';
import { link, route, setQuery } from '../state.js';
import { confirmChange, restoreOf } from './change.js';
import { VersionList } from './version-list.js';

const Blame = lazy(() => import('./blame.js').then(m => m.Blame));

/** Loads a version. A deletion is returned as ABSENT with its version number. @return {{revision?: any, error?: Error}} */
function useRevision(ns, name, version) {
  const [state, setState] = useState(/** @type {{version: number, revision?: any, error?: Error}} */ ({ version: -1 }));
  useEffect(() => {
    if (!version) return undefined;
    let gone = false;
    const update = answer => gone || setState({ version, revision: answer.value === null ? { ...answer, ...ABSENT, version, deleted: true } : answer });
    api.revision(ns, name, version).then(update, error => gone || setState({ version, error }));
    return () => { gone = true; };
  }, [version]);
  if (!version) return { revision: ABSENT };
  return state.version === version ? state : {};
}

const VersionSelect = ({ name, label, value, revisions, onChange }) => html`<label class="choice">${label}
  <select name=${name} value=${value} onChange=${e => onChange(Number(e.target.value))}>
    ${revisions.map(one => html`<option value=${one.version}>${t('key.version', { n: one.version })}</option>`)}
    ${revisions.at(-1)?.version === 1 && html`<option value="0">${t('publish.new')}</option>`}</select></label>`;

function VersionDetails({ ns, name, revisions, version, against, newest, mayWrite }) {
  const after = useRevision(ns, name, version);
  const before = useRevision(ns, name, against);
  const error = after.error ?? before.error;
  // with the newest version selected, offer to restore the version it is compared with
  const back = version === newest.version ? before.revision : after.revision;
  const canRestore = mayWrite && back && back.version > 0 && back.version !== newest.version && !back.deleted;
  const lines = route.value.query.get('lines') === '1' && after.revision && isText(after.revision);
  return html`<div class="fill">
    <div class="row">
      <${VersionSelect} name="against" label=${t('history.from')} value=${against} revisions=${revisions} onChange=${n => setQuery({ against: n }, true)} />
      <${VersionSelect} name="version" label=${t('history.to')} value=${version} revisions=${revisions} onChange=${n => setQuery({ version: n, against: '' }, true)} />
      <button type="button" id="lines" aria-pressed=${String(lines)} onClick=${() => setQuery({ lines: lines ? '' : '1' }, true)}>${t('history.lines')}</button>
      <span class="spacer"></span>
      ${canRestore && html`<button type="button" id="restore" onClick=${() => confirmChange(restoreOf(ns, name, back.version, newest.version))}>
        <${Icon} name="undo" />${t('history.restore', { n: back.version, ns })}</button>`}</div>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    ${lines ? html`<${Blame} ns=${ns} name=${name} revisions=${revisions.filter(one => one.version <= version)} />`
      : after.revision && before.revision ? html`<${ValueDiff} name=${name} before=${before.revision} after=${after.revision}
        labels=${[versionLabel({ version: against }), t('key.version', { n: version })]} />` : !error && html`<${Skeleton} />`}
  </div>`;
}

/** Links to the key's audit log, for administrators. */
function AuditLink({ ns, name }) {
  const offered = usePermission('administer', 'server').allowed && me.value?.signInRequired;
  const address = `${link('access', 'audit')}?target=${encodeURIComponent(keyTarget(ns, name))}`;
  return offered && html`<p class="trail"><a href=${address}>${t('history.audit')}</a></p>`;
}

/** Every change of the key reloads the history, so polling only notices evicted versions. */
const POLL_S = 300;

async function loadHistory(ns, name) {
  const { revisions } = await api.history(ns, name).catch(api.orIfAbsent({ revisions: [] }));
  return { revisions, grayEvents: await api.grayEventsOf(ns, name, revisions.at(-1)?.timeMs ?? 0).catch(api.orIfAbsent([])) };
}

/** @param gray the key's active gray releases */
export function KeyHistory({ ns, name, newest, gray, mayWrite }) {
  const history = usePolled(() => loadHistory(ns, name), POLL_S, [ns, name]);
  useEffect(history.refresh, [newest.version, gray.map(release => `${release.number} ${release.version}`).join()]);
  if (!history.answer) return html`<${ListState} ...${history} />`;
  const { revisions, grayEvents } = history.answer;
  const list = chosen => html`<${VersionList} ns=${ns} name=${name} revisions=${revisions} grayEvents=${grayEvents} newest=${newest} chosen=${chosen}
    onChoose=${n => setQuery({ version: n, against: '' }, true)} />`;
  if (!revisions.length) return grayEvents.length ? list(0) : html`<p class="empty">${t('history.none')}</p>`;
  const { query } = route.value;
  const at = Math.max(0, revisions.findIndex(one => String(one.version) === query.get('version')));
  const { version } = revisions[at];
  const against = query.has('against') ? Number(query.get('against')) : (revisions[at + 1]?.version ?? 0);
  return html`<${AuditLink} ns=${ns} name=${name} />
    <div class="history">
      ${list(version)}
      <${VersionDetails} ns=${ns} name=${name} revisions=${revisions} version=${version} against=${against} newest=${newest}
        mayWrite=${mayWrite} />
    </div>`;
}
