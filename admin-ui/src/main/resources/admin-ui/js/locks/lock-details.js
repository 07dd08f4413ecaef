// One lock with its holders and its full queue.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { RestInTree } from '../components/list.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { useSessions } from '../hooks/sessions.js';
import { formatNumber, t } from '../i18n.js';
import { withOwnerLabels } from '../logic/instance-names.js';
import { link, route, setQuery, useTitle } from '../state.js';
import { LastRenewal } from './last-renewal.js';
import { LockHistory } from './lock-history.js';
import { actionOn, RemoveEntryDialog } from './remove-entry-dialog.js';
import { HeldSince, LockKind, MinHold, TableHead, TokenCell } from './shared.js';
import { LockSummary } from './summaries.js';

function EntryRow({ place, entry, session, held, answer, at, onTake }) {
  const action = actionOn(entry, held);
  return html`<tr>
    <td>${place}</td>
    <td>${t(`locks.mode.${entry.mode === 'DELAY' && entry.minHoldUntilMs ? 'MIN_HOLD' : entry.mode}`)}<${MinHold} entry=${entry} answer=${answer} at=${at} /></td>
    <th scope="row">${entry.owner || '–'}</th>
    <td class="mono" data-label=${t('locks.session')}>${session
      ? html`<a href=${`${link('sessions')}?filter=${session.id}`}>${session.id}</a><${LastRenewal} session=${session} />` : entry.session}</td>
    <${TokenCell} token=${entry.token} />
    <td data-label=${t('locks.since.long')}><${Age} ms=${entry.sinceMs} now=${answer.nowMs} at=${at} /></td>
    <td data-label=${t('locks.granted.long')}>${held ? html`<${HeldSince} entry=${entry} answer=${answer} at=${at} />` : '–'}</td>
    <td class="row-actions">${onTake && html`<button type="button" class=${held ? 'plain danger' : 'plain'} onClick=${onTake}
      aria-label=${t(`locks.${action}.of`, { owner: entry.owner || entry.session })}>${t(`locks.${action}`)}…</button>`}</td>
  </tr>`;
}

/** A path has two if a lock and a semaphore share a name. */
function Queue({ lock, sessions, answer, at, onTake }) {
  const holders = withOwnerLabels(lock.holders, sessions);
  const row = (entry, place, held) => html`<${EntryRow} key=${entry.entry} place=${place} entry=${entry} session=${sessions.get(entry.session)} held=${held} answer=${answer} at=${at}
    onTake=${onTake && (() => onTake({ lock, entry, held }))} />`;
  return html`<${LockSummary} lock=${lock} holders=${holders} now=${answer.nowMs} />
    <section class="panel scroll" tabindex="0" aria-label=${t('locks.title')}>
      <table class="stacked">
        <${TableHead} names=${['place', 'mode', 'owner', 'session', 'token', 'since.long', 'granted.long']} last=${t('locks.actions')} />
        <tbody>
          ${holders.map(e => row(e, html`<span class="badge ok">${t('locks.holds')}</span>`, true))}
          ${withOwnerLabels(lock.queue, sessions).map((e, i) => row(e, formatNumber(i + 1), false))}
        </tbody>
      </table>
      <${RestInTree} shown=${lock.holders.length + lock.queue.length} total=${lock.held + lock.waiting} path=${lock.path} />
    </section>`;
}

export function LockDetails({ path }) {
  const [taking, setTaking] = useState(/** @type {any} */ (null));
  const mayTake = usePermission('administer', `path:${path}`).allowed;
  const { answer, at, error, refresh } = usePolled(() => api.lock(path), 1, [path]);
  const sessions = useSessions();
  const lock = answer?.locks[0];
  const asked = route.value.query.get('take') && mayTake && lock?.held === 1 && lock.holders[0];
  useEffect(() => {
    if (!asked) return;
    setTaking({ lock, entry: withOwnerLabels([asked], sessions)[0], held: true });
    setQuery({ take: '' }, true);
  }, [Boolean(asked)]);
  useTitle(lock?.name ?? path, t('locks.title'));
  if (!answer) return html`<${PagePlaceholder} title=${path} error=${error} />`;
  return html`<div class="page">
    <p><a href="#/locks">${t('locks.back')}</a></p>
    <h1><span class="mono">${lock ? lock.name : path}</span>${lock && html`<${LockKind} lock=${lock} />`}</h1>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    ${!lock && html`<section class="panel"><p class="empty">${t(answer.layout === 'UNKNOWN' ? 'locks.unknown' : 'locks.unused')}</p></section>`}
    ${answer.locks.map(one => html`<${Queue} key=${one.kind} lock=${one} sessions=${sessions} answer=${answer} at=${at} onTake=${mayTake && setTaking} />`)}
    <${LockHistory} path=${path} />
    ${taking && html`<${RemoveEntryDialog} ...${taking} onClose=${() => setTaking(null)}
      onDone=${() => { setTaking(null); refresh(); }} />`}
  </div>`;
}
