// Drafts, grouped into their review requests. The server lists what the user may do with each.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { KeyName } from '../components/key-name.js';
import { ListState } from '../components/list.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { formatNumber, t } from '../i18n.js';
import { me } from '../identity.js';
import { describeAudience } from '../logic/audience.js';
import { escapeInvisible } from '../logic/invisible.js';
import { link, route, setQuery, toast } from '../state.js';
import { confirmChange } from './change.js';
import { useDescriptions } from './descriptions.js';
import { PlanTable } from './plan-table.js';
import { isAudited } from './read-audit.js';
import {
  acceptLabel,
  allow,
  awaitsLastApproval,
  changeOf,
  commentOf,
  rescheduleOf,
  toSeen,
  toStep,
} from './review-actions.js';
import { describePlan, DraftState } from './rollout-summary.js';

/** @import { Draft } from './review-actions.js' */
/** @typedef {{ns: string, drafts: Draft[]}} RequestProps */
/** @typedef {'decline'|'discard'} EndAction */
/** @typedef {(action: EndAction, only?: Draft) => void} OnEnd */

/** @param {Draft[]} drafts */
const nameOf = drafts =>
  drafts
    .slice(0, 3)
    .map(draft => draft.key)
    .join(', ');

/**
 * @param {RequestProps & {action: EndAction, partial: boolean, onClose: () => void}} props `drafts`: as they were when
 *   it opened; `partial`: whether the request has other drafts that lose their approvals
 */
function EndDialog({ ns, drafts, action, partial, onClose }) {
  const n = formatNumber(drafts[0].requestDrafts ?? drafts.length);
  /** @param {{target: HTMLFormElement}} event */
  const end = async event => {
    if (action === 'decline') await api.decline(ns, drafts.map(toSeen), new FormData(event.target).get('comment'));
    else await api.discardDraft(ns, drafts[0].key, drafts[0].version, drafts[0].requestRevision);
    toast(t(`drafts.done.${action}`, { n }));
  };
  const reason = html`<label class="field"><span>${t('drafts.reason')}</span>
    <input name="comment" required maxlength="500" /></label>`;
  return html`<${ConfirmDialog} danger title=${t(`drafts.ask.${action}`, { n, ns })} text=${nameOf(drafts)}
    go=${t(`drafts.${action}`)} act=${end} onClose=${onClose}>${action === 'decline' && reason}
    ${partial && html`<p>${t('drafts.drop.text')}</p>`}</${ConfirmDialog}>`;
}

/** @param {string} name @param {() => void} act */
const button = (name, act, style = '', label = t(`drafts.${name}`)) =>
  html`<button type="button" name=${name} class=${style} onClick=${act}>${label}</button>`;

/** @param {RequestProps & {onEnd: OnEnd}} props */
function Actions({ ns, drafts, onEnd }) {
  const [{ request, plan, schedule }] = drafts;
  /** @param {Parameters<typeof changeOf>[2]} action */
  const opens = action => () => confirmChange(changeOf(ns, [request], action));
  const approves = drafts.some(draft => allow([draft], 'approve'));
  const accepts = approves && awaitsLastApproval(drafts);
  const ready = allow(drafts, 'publish');
  const publishLabel = t(!ready ? 'drafts.override' : plan?.at ? 'drafts.schedule' : 'drafts.publish');
  return [
    allow(drafts, 'discard') && button('discard', () => onEnd('discard'), 'danger'),
    allow(drafts, 'decline') && button('decline', () => onEnd('decline'), 'danger'),
    allow(drafts, 'publish', 'override') && button('publish', opens('publish'), ready ? 'primary' : '', publishLabel),
    approves && button('approve', opens('approve'), accepts ? '' : 'primary'),
    accepts && button('accept', opens('accept'), 'primary', acceptLabel(drafts[0])),
    schedule === 'missed' &&
      allow(drafts, 'discard') &&
      button('reschedule', () => confirmChange(rescheduleOf(ns, request)), 'primary'),
  ];
}

/** @param {RequestProps & {onEnd: OnEnd}} props */
function Outdated({ ns, drafts, onEnd }) {
  const items = drafts.map(draft => {
    const { key, kind } = draft;
    const drop = () => onEnd('discard', draft);
    const name = escapeInvisible(key);
    return kind === 'PUT'
      ? html`<a class="button merge" href="${link('config', ns, key)}?take=1">${t('conflict.merge')} ${name}</a>`
      : allow([draft], 'discard')
        ? button('drop', drop, '', `${t('drafts.discard')} ${name}`)
        : html`<span>${name}</span>`;
  });
  return html`<p class="banner warn">${t('drafts.late')}${items}</p>`;
}

/**
 * @param {RequestProps & {descriptions: Map<string, string>|null, review: boolean, selected: boolean,
 *   onSelect: false | (() => void), onEnd: OnEnd}} props
 */
function Request({ ns, drafts, descriptions, review, selected, onSelect, onEnd }) {
  const [{ request, author, requestAuthors = [author], requestDrafts = drafts.length, first, plan }] = drafts;
  const [element, steps] = useLoadWhenVisible(
    async () => !(await isAudited(ns)) && (await api.drafts(ns, request)).drafts.map(toStep),
  );
  const late = drafts.filter(draft => draft.outdated);
  const hidden = requestDrafts - drafts.length;
  const comment = commentOf(drafts);
  const targets = plan ? describePlan(plan) : first && `${t('audience.some')}: ${describeAudience(first)}`;
  /** @param {string} key */
  const linkOf = key => {
    const description = escapeInvisible(descriptions?.get(key) ?? '');
    return html`<a href=${link('config', ns, key)}><${KeyName} name=${key} /></a>
      ${description && html`<div class="description quiet">${description}</div>`}`;
  };
  // A reviewer who removed a key would become an author, and could no longer approve the rest.
  const mayDrop = requestDrafts > 1 && (!review || requestAuthors.includes(me.value?.name ?? ''));
  const droppable = new Map(drafts.filter(draft => allow([draft], 'discard')).map(draft => [draft.key, draft]));
  /** @param {string} key */
  const dropOf = key =>
    mayDrop &&
    droppable.has(key) &&
    html`<button type="button" name="remove" class="plain danger" aria-label=${t('drafts.drop.of', { key })}
      onClick=${() => onEnd('discard', droppable.get(key))}>${t('drafts.drop')}</button>`;
  const select = html`<input type="checkbox" aria-label=${nameOf(drafts)} checked=${selected} onChange=${onSelect} />`;
  const changes = steps
    ? html`<${PlanTable} ns=${ns} steps=${steps} linkOf=${linkOf} actionOf=${dropOf} />`
    : drafts.map(({ key }) => html`<div class="heading"><div class="mono">${linkOf(key)}</div>${dropOf(key)}</div>`);
  return html`<section class="part request" ref=${element} aria-label=${nameOf(drafts)}>
    <div class="row">
      ${onSelect && allow(drafts, 'publish') && select}
      <strong>${escapeInvisible(requestAuthors.join(', '))}</strong>
      ${comment && html`<span>“${escapeInvisible(comment)}”</span>`}
      <span class="quiet"><${Age} ms=${Math.max(...drafts.map(draft => draft.timeMs))} /></span>
      <${DraftState} draft=${late[0] ?? drafts.find(draft => draft.declined || draft.approvalsMissing) ?? drafts[0]} />
    </div>
    ${targets && html`<p class="quiet">${targets}</p>`}
    ${changes}
    ${hidden > 0 && html`<p class="banner plain">${t('drafts.hidden', { n: formatNumber(hidden) })}</p>`}
    ${late.length > 0 && html`<${Outdated} ns=${ns} drafts=${late} onEnd=${onEnd} />`}
    <div class="row"><span class="spacer"></span><${Actions} ns=${ns} drafts=${drafts} onEnd=${onEnd} /></div>
  </section>`;
}

/** @param {{ns: string, nsState: {drafts: Draft[], answer: unknown, error: Error|null, refresh: () => void}, review: boolean}} props */
export function Drafts({ ns, nsState, review }) {
  const { drafts, refresh } = nsState;
  const [chosen, setChosen] = useState(/** @type {Draft['request'][]} */ ([]));
  const [ending, setEnding] = useState(
    /** @type {{action: EndAction, drafts: Draft[], partial?: boolean}|null} */ (null),
  );
  const { answer: descriptions } = useDescriptions(ns);
  const asked = drafts.find(draft => draft.key === route.value.query.get('draft'));
  useEffect(() => {
    if (!asked) return;
    setQuery({ draft: '' }, true);
    confirmChange(changeOf(ns, [asked.request], 'publish'));
  }, [ns, asked]);
  const requests = [...new Set(drafts.map(draft => draft.request))];
  const picked = requests.filter(request => chosen.includes(request));
  const cards = requests.map(request => {
    const own = drafts.filter(draft => draft.request === request);
    const selected = picked.includes(request);
    const toggle = () => setChosen(selected ? picked.filter(other => other !== request) : [...picked, request]);
    /** @type {OnEnd} */
    const onEnd = (action, only) =>
      setEnding({
        action,
        drafts: only ? [{ ...only, requestRevision: '', requestDrafts: 1 }] : own,
        partial: review && (only?.requestDrafts ?? 1) > 1,
      });
    // The key makes the card load its values again after any change.
    return html`<${Request} key="${request} ${own[0].requestRevision} ${own.map(draft => draft.live)}" ns=${ns}
      drafts=${own} descriptions=${descriptions} review=${review} selected=${selected} onSelect=${requests.length > 1 && toggle} onEnd=${onEnd} />`;
  });
  const close = () => {
    setEnding(null);
    refresh();
  };
  const together = html`<div class="actions"><button type="button" id="publish-drafts" class="primary"
    onClick=${() => confirmChange(changeOf(ns, picked, 'publish'))}>${t('drafts.together')}</button></div>`;
  const list = drafts.length
    ? html`<div class="part" id="drafts">${cards}${picked.length > 0 && together}</div>`
    : html`<${ListState} ...${nsState} empty=${t(review ? 'drafts.none.review' : 'drafts.none')} />`;
  return html`${list}${ending && html`<${EndDialog} ns=${ns} ...${ending} onClose=${close} />`}`;
}
