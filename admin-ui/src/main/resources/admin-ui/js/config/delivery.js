// Delivery status of a change, per instance.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { Pager, usePage } from '../components/list.js';
import { useOutdatedWarning } from '../components/outdated.js';
import { useReveal, Value } from '../components/value.js';
import { formatNumber, t } from '../i18n.js';
import { countByState, groupByGrayRelease, isKnownState, totalCount } from '../logic/delivery.js';
import { isShortLine } from '../logic/excerpt.js';
import { givenName } from '../logic/instance-names.js';
import { escapeInvisible } from '../logic/invisible.js';
import { naturalSortKey } from '../logic/keys.js';
import { maskSecrets } from '../logic/secrets.js';

const WAIT_MS = 10_000; // below the idle timeout of the proxy to other clusters
const RETRY_MS = 2_000;
/** Each server has its own revisions, so behind a load balancer every long poll may return immediately. */
const BETWEEN_POLLS_MS = 250;

const pause = ms => new Promise(resolve => { setTimeout(resolve, ms); });

/** Resolves when the page is visible, so hidden tabs hold no connection. */
const seen = () => (document.hidden
  ? new Promise(resolve => { document.addEventListener('visibilitychange', () => resolve(null), { once: true }); }) : null);

/**
 * Long-polls the delivery report of a change. `answer` is null while loading.
 * @param {string|undefined} zxid the change; defaults to the latest one in the namespace
 * @param {string} [key] limits the report to this key
 */
export function useDelivery(ns, zxid, key) {
  const [state, setState] = useState(/** @type {{of: string, answer: any, error?: Error}} */ ({ of: '', answer: null }));
  const of = `${ns} ${zxid} ${key}`;
  useEffect(() => {
    const stop = new AbortController();
    const follow = async () => {
      let known;
      while (!stop.signal.aborted) {
        await seen();
        try {
          const answer = await api.delivery(ns, { zxid, key, known, waitMs: known ? WAIT_MS : undefined }, stop.signal);
          setState({ of, answer }); // the same revision can be another report on another server
          known = answer.revision;
          await pause(BETWEEN_POLLS_MS);
        } catch (e) {
          if (stop.signal.aborted) return;
          const rejected = e.status === 404 || e.status === 403;
          setState(old => (old.of === of && old.answer ? { ...old, error: rejected ? undefined : e } : { of, answer: null, error: e }));
          if (rejected) return;
          known = undefined;
          await pause(RETRY_MS);
        }
      }
    };
    follow();
    return () => stop.abort();
  }, [of]);
  const { answer = null, error = null } = state.of === of ? state : {};
  useOutdatedWarning(answer && error);
  return { answer, error };
}

/** Icons for states that have none with their own name. */
const ICONS = { restart: 'refresh', overridden: 'warning', unconfirmed: 'warning' };
const iconOf = state => ICONS[state] ?? (isKnownState(state) ? state : 'more');

/** States introduced by newer servers are shown untranslated. */
const inWords = (state, n) => (isKnownState(state) ? t(`delivery.n.${state}`, { n: formatNumber(n) }) : `${formatNumber(n)} ${state}`);

/** @param counts delivery report */
export function DeliveryBar({ counts }) {
  const all = countByState(counts);
  return html`<div class="bar" role="img" aria-label=${all.map(([state, n]) => inWords(state, n)).join(', ')}>
    ${all.map(([state, n]) => html`<i key=${state} class=${state} style=${{ flexGrow: n }}></i>`)}</div>`;
}

/** Loads the gray value of a key. Returns undefined while loading. */
function useGrayValue(ns, name, release) {
  const [content, setContent] = useState(/** @type {any} */ (undefined));
  useEffect(() => {
    if (!name || !release) return;
    api.grayRelease(ns, release).then(({ changes }) => setContent(changes.find(change => change.key === name)?.after), () => {}); // the release has ended
  }, [ns, name, release]);
  return content;
}

const isInline = content => typeof content?.value === 'string' && isShortLine(content);

/** The gray release of a rollout has no name of its own. */
const sourceName = ({ release, rollout }) => (rollout ? t('rollout.name', { n: rollout }) : t('gray.name', { n: release }));

/** The instances that are on one gray release. */
function GrayGroup({ ns, name, source, n }) {
  const { release } = source;
  const content = useGrayValue(ns, name, release);
  return html`<span class="state gray"><${Icon} name="gray" /><span>${isInline(content)
    ? html`${t('delivery.by', { n: formatNumber(n) })} <${Value} name=${name} content=${content} />`
    : t('delivery.by.other', { n: formatNumber(n) })} (${sourceName(source)})</span></span>`;
}

/** The number of instances in each state, except for the given states. */
export const StateCounts = ({ counts, except }) => countByState(counts).filter(([state]) => !except.includes(state))
  .map(([state, n]) => html`<span key=${state} class="state ${state}"><${Icon} name=${iconOf(state)} />${inWords(state, n)}</span>`);

/**
 * Progress bar and summary of a delivery.
 * @param counts delivery report
 * @param ns,name the key, if the report covers a single key
 * @param value the published value
 * @param gray the gray release, if the report covers only its targets
 */
export function DeliveryProgress({ counts, latency, ns = '', name = '', value = /** @type {any} */ (undefined), gray = 0 }) {
  const content = useGrayValue(ns, name, gray) ?? value;
  const all = totalCount(counts);
  if (!all) return html`<p class="quiet">${t(gray ? 'audience.nobody' : 'delivery.nobody')}</p>`;
  const groups = groupByGrayRelease(counts.clients ?? []);
  const have = `delivery.${gray ? 'targets' : 'have'}${isInline(content) ? '.value' : ''}`;
  return html`<div class="part" role="status">
    <p class="row"><strong>${t(have, { n: formatNumber(counts.applied), all: formatNumber(all) })}${isInline(content) && html` <${Value} name=${name} content=${content} />`}</strong>
      ${groups.map(({ release, n }) => html`<${GrayGroup} key=${release} ns=${ns} name=${name} n=${n}
        source=${counts.clients.flatMap(client => client.grayValues ?? []).find(one => one.release === release)} />`)}
      <${StateCounts} counts=${counts} except=${groups.length ? ['applied', 'gray'] : ['applied']} />
      <span class="spacer"></span>
      ${latency?.p99 > 0 && html`<span class="quiet">${t('delivery.took', { ms: formatNumber(Math.max(1, Math.round(latency.p99 / 1000))) })}</span>`}</p>
    <${DeliveryBar} counts=${counts} /></div>`;
}

/** Sort order of states, problems first. */
const ORDER = ['refused', 'overridden', 'restart', 'offline', 'pending', 'unconfirmed', 'gray', 'applied'];
const placeOf = client => ORDER.indexOf(client.state);

/** The gray values of an instance. */
const Gray = ({ client }) => html`${client.grayValues.map(one => html`<div class="small">${escapeInvisible(one.key)}${isInline(one) && html`: <${Value} name=${one.key} content=${one} />`} <span class="quiet">${sourceName(one)}</span></div>`)}`;

/** Why an instance does not use a value. The reason often quotes the value, so it is masked in the same way. */
export function Reason({ name, text }) {
  const [revealed, reveal] = useReveal(name);
  const [masked] = maskSecrets(name, [text]);
  return html`${escapeInvisible(revealed ? text : masked)}${masked !== text && reveal}`;
}

/** @param held returns the version that an instance has, if known */
export function InstanceTable({ clients, held }) {
  const page = usePage(clients.toSorted((a, b) => placeOf(a) - placeOf(b) || (naturalSortKey(a.instance) < naturalSortKey(b.instance) ? -1 : 1)));
  if (!clients.length) return null;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${t('delivery.clients')}><table class="clients">
    <thead><tr><th scope="col">${t('delivery.application')}</th><th scope="col">${t('delivery.state')}</th>
      ${held && html`<th scope="col" class="num">${t('delivery.version')}</th>`}
      <th scope="col">${t('delivery.address')}</th><th scope="col">${t('delivery.labels')}</th><th scope="col">${t('delivery.since')}</th></tr></thead>
    <tbody>${page.rows.map(client => html`<tr key=${`${client.application} ${client.instance} ${client.address} ${client.prefix}`}>
      <th scope="row" title=${client.instance}>${client.application || client.instance || '–'} <span class="quiet">${client.application && givenName(client.instance)}</span></th>
      <td><span class="state ${client.state}"><${Icon} name=${iconOf(client.state)} />${isKnownState(client.state) ? t(client.state === 'gray' && client.grayValues?.[0]?.rollout ? 'delivery.rollout' : `delivery.${client.state}`) : client.state}</span>
        <${Gray} client=${client} />
        ${client.staleReason && html`<div class="small">${escapeInvisible(client.staleReason)}</div>`}
        ${[...client.refused, ...client.unconfirmed ?? [], ...client.unread ?? []].map(one => html`<div class="small">${escapeInvisible(one.key)}: <${Reason} name=${one.key} text=${one.reason} /></div>`)}</td>
      ${held && html`<td class="num">${held(client) ?? '–'}</td>`}
      <td class="mono">${client.address} <span class="quiet">→ ${client.server}</span></td>
      <td>${Object.entries(client.labels).map(([name, value]) => html`<span class="badge flat">${name}=${value}</span> `)}</td>
      <td><${Age} ms=${client.hasSinceMs ?? client.sinceMs} /></td></tr>`)}</tbody>
  </table></div>
  <${Pager} ...${page} />`;
}
