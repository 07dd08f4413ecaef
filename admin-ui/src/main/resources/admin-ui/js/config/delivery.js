// Delivery status of a change, per instance.
import { html, useEffect, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { countByState, groupByGrayRelease, inlineValue, isKnownState, totalCount } from '../logic/delivery.js';
import { givenName } from '../logic/instance-names.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { AbortGrayDialog } from './abort-gray.js';

const WAIT_MS = 20_000;
const RETRY_MS = 2_000;
/** Maximum number of table rows. */
const SHOWN = 200;

const pause = ms => new Promise(resolve => { setTimeout(resolve, ms); });

/** Resolves when the page is visible, so hidden tabs hold no connection. */
const seen = () => (document.hidden
  ? new Promise(resolve => { document.addEventListener('visibilitychange', () => resolve(null), { once: true }); }) : null);

/**
 * Long-polls the delivery report of a change. Returns null while loading.
 * @param {string|undefined} zxid the change; defaults to the latest one in the namespace
 */
export function useDelivery(ns, zxid) {
  const [state, setState] = useState(/** @type {{of: string, answer: any}} */ ({ of: '', answer: null }));
  const of = `${ns} ${zxid}`;
  useEffect(() => {
    const stop = new AbortController();
    const follow = async () => {
      let known;
      while (!stop.signal.aborted) {
        await seen();
        try {
          const answer = await api.delivery(ns, { zxid, known, waitMs: known ? WAIT_MS : undefined }, stop.signal);
          if (answer.revision !== known) setState({ of, answer });
          known = answer.revision;
        } catch (e) {
          if (e.status === 404 || e.status === 403) return;
          await pause(RETRY_MS);
        }
      }
    };
    follow();
    return () => stop.abort();
  }, [of]);
  return state.of === of ? state.answer : null;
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

/** Loads the gray values of a key that are short enough to display inline, by release number. @return {Record<string, string>} */
function useGrayTexts(ns, name, releases) {
  const [texts, setTexts] = useState(/** @type {Record<string, string>} */ ({}));
  const asked = name ? releases.join() : '';
  useEffect(() => {
    let gone = false;
    const update = (n, changes) => gone || setTexts(old => ({ ...old, [n]: inlineValue(changes.find(change => change.key === name)?.after) }));
    for (const n of asked.split(',').filter(Boolean)) api.grayRelease(ns, n).then(answer => update(n, answer.changes), () => {}); // the release has ended
    return () => { gone = true; };
  }, [ns, name, asked]);
  return texts;
}

/** Instance counts per gray value. */
function GrayGroups({ ns, name, clients, mayEnd }) {
  const [ending, setEnding] = useState(0);
  const groups = groupByGrayRelease(clients);
  const texts = useGrayTexts(ns, name, groups.filter(group => group.value === undefined).map(group => group.release));
  return html`${groups.map(({ release, n, value = texts[release] }) => html`<span key=${release} class="state gray"><${Icon} name="gray" />
    ${t(value ? 'delivery.by' : 'delivery.by.other', { n: formatNumber(n), value, release })}
    ${mayEnd && html`<button type="button" class="plain" aria-label=${`${t('gray.abort')}: ${t('gray.name', { n: release })}`} onClick=${() => setEnding(release)}>${t('gray.abort')}</button>`}</span>`)}
    ${ending > 0 && html`<${AbortGrayDialog} ns=${ns} number=${ending} onClose=${() => setEnding(0)} />`}`;
}

/**
 * Progress bar and summary of a delivery.
 * @param counts delivery report
 * @param ns,name the key, if the report covers a single key
 * @param value the published value
 * @param mayEnd whether the user may abort gray releases
 */
export function DeliveryProgress({ counts, latency, ns = '', name = '', value = /** @type {any} */ (undefined), mayEnd = false }) {
  const all = totalCount(counts);
  if (!all) return html`<p class="quiet">${t('delivery.nobody')}</p>`;
  const said = inlineValue(value);
  const named = groupByGrayRelease(counts.clients ?? []).length ? ['applied', 'gray'] : ['applied'];
  return html`<div class="part" role="status">
    <p class="row"><strong>${t(said ? 'delivery.have.value' : 'delivery.have', { n: formatNumber(counts.applied), all: formatNumber(all), value: said })}</strong>
      <${GrayGroups} ns=${ns} name=${name} clients=${counts.clients ?? []} mayEnd=${mayEnd} />
      ${countByState(counts).filter(([state]) => !named.includes(state)).map(([state, n]) => html`<span key=${state} class="state ${state}"><${Icon} name=${iconOf(state)} />
        ${inWords(state, n)}</span>`)}
      <span class="spacer"></span>
      ${latency?.p99 > 0 && html`<span class="quiet">${t('delivery.took', { ms: formatNumber(Math.max(1, Math.round(latency.p99 / 1000))) })}</span>`}</p>
    <${DeliveryBar} counts=${counts} /></div>`;
}

/** Sort order of states, problems first. */
const ORDER = ['refused', 'overridden', 'restart', 'offline', 'pending', 'unconfirmed', 'gray', 'applied'];
const placeOf = client => ORDER.indexOf(client.state);

/** The gray values of an instance. Older servers report only the release numbers. */
const Gray = ({ client }) => html`${client.grayValues
  ? client.grayValues.map(one => html`<div class="small">${one.key}${inlineValue(one) && `: ${one.value}`} <span class="quiet">${t('gray.name', { n: formatNumber(one.release) })}</span></div>`)
  : client.gray.map(n => html` <span class="badge warn"><${Icon} name="gray" />${t('gray.name', { n: formatNumber(n) })}</span>`)}`;

/** @param held returns the version that an instance has, if known */
export function InstanceTable({ clients, held }) {
  if (!clients.length) return null;
  const shown = [...clients].sort((a, b) => placeOf(a) - placeOf(b)).slice(0, SHOWN);
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${t('delivery.clients')}><table class="clients">
    <thead><tr><th scope="col">${t('delivery.application')}</th><th scope="col">${t('delivery.state')}</th>
      ${held && html`<th scope="col" class="num">${t('delivery.version')}</th>`}
      <th scope="col">${t('delivery.address')}</th><th scope="col">${t('delivery.labels')}</th><th scope="col">${t('delivery.since')}</th></tr></thead>
    <tbody>${shown.map(client => html`<tr key=${`${client.application} ${client.instance} ${client.address} ${client.prefix}`}>
      <th scope="row" title=${client.instance}>${client.application || client.instance || '–'} <span class="quiet">${client.application && givenName(client.instance)}</span></th>
      <td><span class="state ${client.state}"><${Icon} name=${iconOf(client.state)} />${isKnownState(client.state) ? t(`delivery.${client.state}`) : client.state}</span>
        <${Gray} client=${client} />
        ${[...client.refused, ...client.unconfirmed ?? [], ...client.unread ?? []].map(one => html`<div class="small">${one.key}: ${one.reason}</div>`)}</td>
      ${held && html`<td class="num">${held(client) ?? '–'}</td>`}
      <td class="mono">${client.address} <span class="quiet">→ ${client.server}</span></td>
      <td>${Object.entries(client.labels).map(([name, value]) => html`<span class="badge flat">${name}=${value}</span> `)}</td>
      <td><${Age} ms=${client.hasSinceMs ?? client.sinceMs} /></td></tr>`)}</tbody>
  </table></div>
  ${clients.length > SHOWN && html`<p class="quiet">${t('delivery.cut', { shown: formatNumber(SHOWN), total: formatNumber(clients.length) })}</p>`}`;
}
