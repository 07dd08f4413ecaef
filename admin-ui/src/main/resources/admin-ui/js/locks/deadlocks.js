// Deadlocks, each with a diagram of its wait cycle and an action that breaks it.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ListState } from '../components/list.js';
import { usePolled } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { shortNames, withOwnerLabels } from '../logic/instance-names.js';
import { link } from '../state.js';
import { actionOn } from './remove-entry-dialog.js';
import { TableHead } from './shared.js';
import { DeadlockSummary } from './summaries.js';

const nameOf = one => one.owner || one.session;

/** The wait cycle as a chain that ends where it starts. It is laid out as text, so long names wrap and are never clipped. */
function CycleDiagram({ cycle }) {
  const names = shortNames(cycle);
  return html`<ol class="cycle">${cycle.map((one, i) => html`<li><strong>${names[i]}</strong>
    <span>${t('deadlock.waits', { name: one.waitsFor.name })} →</span></li>`)}<li><strong>${names[0]}</strong></li></ol>`;
}

/** @param name the waiter @param next the client that waits for this waiter's lock */
function WaitRow({ one, name, next, answer, at, onTake }) {
  const { waitsFor } = one;
  const take = () => onTake({ lock: waitsFor, entry: { ...waitsFor, owner: one.owner, session: one.session }, held: false });
  const action = t(`locks.${actionOn(waitsFor, false)}`);
  return html`<tr><th scope="row" title=${`${nameOf(one)} ${one.session}`}>${name}</th>
    <td data-label=${t('locks.deadlocks.holds')}><a class="mono" href=${link('locks', one.holds.path)}>${one.holds.name}</a>${!one.holds.held && html` <span class="badge flat">${t('deadlock.ahead')}</span>`}</td>
    <td data-label=${t('locks.deadlocks.waits')}><a class="mono" href=${link('locks', waitsFor.path)}>${waitsFor.name}</a></td>
    <td><${Age} ms=${one.sinceMs} now=${answer.nowMs} at=${at} /></td>
    <td>${t(waitsFor.closesSession ? 'deadlock.frees.now' : 'deadlock.frees', { owner: next, waiter: name, name: one.holds.name })}</td>
    <td class="row-actions">${onTake && waitsFor.entry && html`<button type="button" class="danger" onClick=${take}
      aria-label=${`${action} ${nameOf(one)}`}>${action}…</button>`}</td></tr>`;
}

/** Either the certain or the possible deadlocks, with a banner. */
function Cycles({ certain, sessions, answer, at, onTake }) {
  const cycles = answer.deadlocks.filter(deadlock => Boolean(deadlock.certain) === certain).map(deadlock => withOwnerLabels(deadlock.cycle, sessions));
  if (cycles.length === 0) return null;
  const n = formatNumber(cycles.length);
  return html`${certain ? html`<div class="banner bad" role="alert">${t('locks.deadlocks.long', { n })}</div>`
    : html`<div class="banner warn" role="status">${t('locks.deadlocks.possible', { n })}</div>`}
    ${cycles.map(cycle => html`<${DeadlockSummary} names=${shortNames(cycle)} /><div class="part" key=${cycle[0].waitsFor.token}><${CycleDiagram} cycle=${cycle} /><table class="stacked">
      <${TableHead} names=${['owner', 'deadlocks.holds', 'deadlocks.waits', 'since.held', 'deadlocks.frees']} last=${t('locks.actions')} />
      <tbody>${cycle.map((one, i) => html`<${WaitRow} one=${one} name=${shortNames(cycle)[i]} next=${shortNames(cycle).at(i - 1)} answer=${answer} at=${at} onTake=${onTake} />`)}</tbody>
    </table></div>`)}`;
}

/** Renders nothing without deadlocks. @param sessions sessions by ID @param onTake called with the request to cancel; absent without permission */
export function Deadlocks({ sessions, onTake }) {
  const list = usePolled(api.deadlocks, 1);
  const { answer, at, error } = list;
  if (!answer || answer.deadlocks.length === 0) return error?.status !== 403 && html`<${ListState} ...${list} optional />`;
  return html`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${t('locks.deadlocks')}>
    ${[true, false].map(certain => html`<${Cycles} certain=${certain} sessions=${sessions} answer=${answer} at=${at} onTake=${onTake} />`)}
  </section>`;
}
