// Drafts, grouped into the requests in which they were saved. The server lists what the user may do with each.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { contentOf } from '../components/value.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { formatNumber, t } from '../i18n.js';
import { describeAudience } from '../logic/audience.js';
import { escapeInvisible } from '../logic/invisible.js';
import { stepOf } from '../logic/plan.js';
import { NO_PLAN, planOf } from '../logic/rollout.js';
import { link, route, setQuery, toast } from '../state.js';
import { confirmChange } from './change.js';
import { PlanTable } from './plan-table.js';
import { isAudited } from './read-audit.js';
import { describePlan, DraftState } from './rollout-summary.js';

const toStep = ({ key, before, after }) => stepOf(key, contentOf(before), contentOf(after));
const toSeen = ({ key, version }) => ({ key, version });
const allow = (drafts, ...actions) => drafts.every(draft => actions.some(action => draft.actions?.includes(action)));

/** Loads the requests again, so that the dialog acts on exactly the versions that it shows. @return {Promise<import('./change.js').Change>} */
async function changeOf(ns, requests, approves) {
  const drafts = (await Promise.all(requests.map(request => api.drafts(ns, request)))).flatMap(answer => answer.drafts);
  if (!drafts.length) throw new Error(t('drafts.changed'));
  if (new Set(drafts.map(draft => JSON.stringify([draft.first, draft.plan]))).size > 1) throw new Error(t('drafts.mixed'));
  const [{ first, plan }] = drafts;
  const seen = steps => drafts.filter(draft => steps.some(step => step.key === draft.key)).map(toSeen);
  return {
    ns, title: t(approves ? 'drafts.ask.approve' : 'drafts.ask.publish', { n: formatNumber(drafts.length), ns }), selectable: !approves,
    steps: drafts.map(toStep).map(step => (step.kind === 'same' ? { ...step, kind: 'changed' } : step)), // publishing removes such a draft too
    form: { comment: [...new Set(drafts.map(draft => draft.comment))].filter(Boolean).join('; ') },
    stored: {
      approves, audience: first, label: approves ? t('drafts.approve') : undefined,
      needsOverride: () => !approves && !allow(drafts, 'publish'),
      plan: (policy, override) => plan ?? (first || override ? undefined : policy.plan ?? planOf({ ...NO_PLAN, stepped: policy.required })),
      send: (signed, steps, shown) => (approves ? api.approve(ns, seen(steps)) : api.publishRelease(ns, { ...signed, drafts: seen(steps), rollout: Boolean(shown) })),
    },
  };
}

function Request({ ns, drafts, selected, onSelect, onChanged }) {
  const [{ request, author, timeMs, comment, first, plan }] = drafts;
  const [element, loaded] = useLoadWhenVisible(async () => !await isAudited(ns) && (await api.drafts(ns, request)).drafts);
  const [ending, setEnding] = useState('');
  const late = drafts.filter(draft => draft.outdated);
  const name = drafts.slice(0, 3).map(draft => draft.key).join(', ');
  const end = async event => {
    if (ending === 'decline') await api.decline(ns, drafts.map(toSeen), event.target.elements.comment.value);
    else for (const { key, version } of drafts) await api.discardDraft(ns, key, version);
    toast(t(`drafts.done.${ending}`, { n: formatNumber(drafts.length) }));
  };
  const linkOf = key => html`<a href=${link('config', ns, key)}>${escapeInvisible(key)}</a> `;
  const button = (action, act, style = '') => html`<button type="button" name=${action} class=${style} onClick=${act}>${t(`drafts.${action}`)}</button>`;
  return html`<section class="part request" ref=${element} aria-label=${name}>
    <div class="row">${onSelect && allow(drafts, 'publish') && html`<input type="checkbox" aria-label=${name} checked=${selected} onChange=${onSelect} />`}
      <strong>${escapeInvisible(author)}</strong>${comment && html`<span>“${escapeInvisible(comment)}”</span>`}<span class="quiet"><${Age} ms=${timeMs} /></span>
      <${DraftState} draft=${late[0] ?? drafts.find(draft => draft.declined || draft.approvalsMissing) ?? drafts[0]} /><span class="spacer"></span>
      ${['discard', 'decline'].map(action => allow(drafts, action) && button(action, () => setEnding(action), 'danger'))}
      ${drafts.some(draft => allow([draft], 'approve')) && button('approve', () => confirmChange(changeOf(ns, [request], true)), 'primary')}
      ${allow(drafts, 'publish', 'override') && button('publish', () => confirmChange(changeOf(ns, [request], false)), allow(drafts, 'publish') ? 'primary' : '')}</div>
    ${(first || plan) && html`<p class="quiet">${plan ? describePlan(plan) : `${t('audience.some')}: ${describeAudience(first)}`}</p>`}
    ${loaded ? html`<${PlanTable} ns=${ns} steps=${loaded.map(toStep)} linkOf=${linkOf} />` : html`<p class="mono">${drafts.map(draft => linkOf(draft.key))}</p>`}
    ${late.length > 0 && html`<p class="banner warn">${t('drafts.late')}${late.map(({ key, kind }) => (kind === 'PUT'
      ? html`<a class="button merge" href=${`${link('config', ns, key)}?take=1`}>${t('conflict.merge')} ${escapeInvisible(key)}</a>` : html`<span>${escapeInvisible(key)}</span>`))}</p>`}
    ${ending && html`<${ConfirmDialog} danger title=${t(`drafts.ask.${ending}`, { n: formatNumber(drafts.length), ns })} text=${name} go=${t(`drafts.${ending}`)} act=${end}
      onClose=${() => setEnding('')} onDone=${() => { setEnding(''); onChanged(); }}>${ending === 'decline'
        && html`<label class="field"><span>${t('drafts.reason')}</span><input name="comment" required maxlength="500" /></label>`}</${ConfirmDialog}>`}
  </section>`;
}

/** @param {{ns: string, nsState: import('./namespaces.js').NamespaceState, review: boolean}} props */
export function Drafts({ ns, nsState: { drafts, refresh }, review }) {
  const [chosen, setChosen] = useState(/** @type {string[]} */ ([]));
  const asked = drafts.find(draft => draft.key === route.value.query.get('draft'));
  useEffect(() => {
    if (!asked) return;
    setQuery({ draft: '' }, true);
    confirmChange(changeOf(ns, [asked.request], false));
  }, [Boolean(asked)]);
  if (!drafts.length) return html`<p class="empty">${t(review ? 'drafts.none.review' : 'drafts.none')}</p>`;
  const requests = [...new Set(drafts.map(draft => draft.request))];
  const picked = requests.filter(request => chosen.includes(request));
  return html`<div class="part" id="drafts">${requests.map(request => {
    const own = drafts.filter(draft => draft.request === request);
    return html`<${Request} key=${`${request} ${own.map(draft => draft.live)}`} ns=${ns} drafts=${own} selected=${picked.includes(request)} onChanged=${refresh}
      onSelect=${requests.length > 1 && (e => setChosen(e.target.checked ? [...picked, request] : picked.filter(other => other !== request)))} />`;
  })}
    ${picked.length > 0 && html`<div class="actions"><button type="button" id="publish-drafts" class="primary" onClick=${() => confirmChange(changeOf(ns, picked, false))}>${t('drafts.together')}</button></div>`}</div>`;
}
