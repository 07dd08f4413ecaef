// Deadlocks, each with a diagram of its wait cycle and an action that breaks it.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { cycleLayout, shortNames } from '../logic/wait-cycle.js';
import { withOwnerLabels } from '../logic/instance-names.js';
import { Age } from '../components/age.js';
import { usePolled } from '../hooks/requests.js';
import { link } from '../state.js';
import { TableHead } from './shared.js';
import { DeadlockSummary } from './summaries.js';

const ROOM = { width: 440, height: 180, gap: 60 };
const LETTERS = 22;
const short = text => (text.length > LETTERS ? `${text.slice(0, LETTERS - 1)}…` : text);
const nameOf = one => one.owner || one.session;

/** Each arrow points from a waiter to the holder of the labeled lock. */
function CycleDiagram({ cycle }) {
  const points = cycleLayout(cycle.length, ROOM);
  const text = cycle.map(one => t('deadlock.waits', { owner: nameOf(one), name: one.waitsFor.name })).join('; ');
  return html`<svg class="circle" viewBox=${`0 0 ${ROOM.width} ${ROOM.height}`} role="img" aria-label=${text}>
    <defs><marker id="arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8" /></marker></defs>
    ${points.map((point, i) => html`<path d=${`M${point.from.x} ${point.from.y}Q${point.bend.x} ${point.bend.y} ${point.to.x} ${point.to.y}`} marker-end="url(#arrow)" />
      <text x=${(point.bend.x * 2 + point.from.x + point.to.x) / 4} y=${(point.bend.y * 2 + point.from.y + point.to.y) / 4 + (point.bend.y > ROOM.height / 2 ? 12 : -10)} class="mono">${short(cycle[i].waitsFor.name)}</text>`)}
    ${points.map((point, i) => html`<text x=${point.x} y=${point.y} font-weight="600">${short(nameOf(cycle[i]).split(' · ')[0])}</text>`)}
  </svg>`;
}

/** @param name the waiter @param next the client that waits for this waiter's lock */
function WaitRow({ one, name, next, answer, at, onTake }) {
  const { waitsFor } = one;
  const take = () => onTake({ lock: waitsFor, entry: { entry: waitsFor.entry, token: waitsFor.token, owner: one.owner, session: one.session }, held: false });
  return html`<tr><th scope="row" title=${`${nameOf(one)} ${one.session}`}>${name}</th>
    <td><a class="mono" href=${link('locks', one.holds.path)}>${one.holds.name}</a></td>
    <td><a class="mono" href=${link('locks', waitsFor.path)}>${waitsFor.name}</a></td>
    <td><${Age} ms=${one.sinceMs} now=${answer.nowMs} at=${at} /></td>
    <td>${t('deadlock.frees', { owner: next, name: one.holds.name })}</td>
    <td class="row-actions">${onTake && waitsFor.entry && html`<button type="button" class="danger" onClick=${take}
      aria-label=${`${t('deadlock.end')} ${nameOf(one)}`}>${t('deadlock.end')}</button>`}</td></tr>`;
}

/** Either the certain or the possible deadlocks, with a banner. */
function Cycles({ certain, sessions, answer, at, onTake }) {
  const cycles = answer.deadlocks.filter(deadlock => Boolean(deadlock.certain) === certain).map(deadlock => withOwnerLabels(deadlock.cycle, sessions));
  if (cycles.length === 0) return null;
  const n = formatNumber(cycles.length);
  return html`${certain ? html`<div class="banner bad" role="alert">${t('locks.deadlocks.long', { n })}</div>`
    : html`<div class="banner warn" role="status">${t('locks.deadlocks.possible', { n })}</div>`}
    ${cycles.map(cycle => html`<${DeadlockSummary} names=${shortNames(cycle)} /><div class="columns" key=${cycle[0].waitsFor.token}><table>
      <${TableHead} names=${['owner', 'deadlocks.holds', 'deadlocks.waits', 'since.held', 'deadlocks.frees']} last=${t('locks.actions')} />
      <tbody>${cycle.map((one, i) => html`<${WaitRow} one=${one} name=${shortNames(cycle)[i]} next=${shortNames(cycle).at(i - 1)} answer=${answer} at=${at} onTake=${onTake} />`)}</tbody>
    </table><${CycleDiagram} cycle=${cycle} /></div>`)}`;
}

/** Renders nothing without deadlocks. @param sessions sessions by ID @param onTake called with the request to cancel; absent without permission */
export function Deadlocks({ sessions, onTake }) {
  const { answer, at } = usePolled(api.deadlocks, 1);
  if (!answer || answer.deadlocks.length === 0) return null;
  return html`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${t('locks.deadlocks')}>
    ${[true, false].map(certain => html`<${Cycles} certain=${certain} sessions=${sessions} answer=${answer} at=${at} onTake=${onTake} />`)}
  </section>`;
}
