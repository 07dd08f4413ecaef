// Which application has a change, which has not, and why.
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
/** Clients in the table: those with trouble come first. */
const SHOWN = 200;

const pause = ms => new Promise(resolve => { setTimeout(resolve, ms); });

/** Resolves when the reader looks at the page: until then it takes no connection. */
const seen = () => (document.hidden
  ? new Promise(resolve => { document.addEventListener('visibilitychange', () => resolve(null), { once: true }); }) : null);

/**
 * What has become of a change so far, told anew as clients answer; null until the server has said it.
 * @param {string|undefined} zxid of the change; the last one of the namespace without it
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

/** Of states that have no icon of their own, one that says the same. */
const ICONS = { restart: 'refresh', overridden: 'warning', unconfirmed: 'warning' };
const iconOf = state => ICONS[state] ?? (isKnownState(state) ? state : 'more');

/** A state that only later releases know is told by its name. */
const inWords = (state, n) => (isKnownState(state) ? t(`delivery.n.${state}`, { n: formatNumber(n) }) : `${formatNumber(n)} ${state}`);

/** @param counts how many clients are in each state, with these */
export function DeliveryBar({ counts }) {
  const all = countByState(counts);
  return html`<div class="bar" role="img" aria-label=${all.map(([state, n]) => inWords(state, n)).join(', ')}>
    ${all.map(([state, n]) => html`<i key=${state} class=${state} style=${{ flexGrow: n }}></i>`)}</div>`;
}

/** What gray releases make of a key, as far as it fits into a sentence, by their numbers. @return {Record<string, string>} */
function useGrayTexts(ns, name, releases) {
  const [texts, setTexts] = useState(/** @type {Record<string, string>} */ ({}));
  const asked = name ? releases.join() : '';
  useEffect(() => {
    let gone = false;
    const tell = (n, changes) => gone || setTexts(old => ({ ...old, [n]: inlineValue(changes.find(change => change.key === name)?.after) }));
    for (const n of asked.split(',').filter(Boolean)) api.grayRelease(ns, n).then(answer => tell(n, answer.changes), () => {}); // it is over
    return () => { gone = true; };
  }, [ns, name, asked]);
  return texts;
}

/** Those who have another value by gray releases, by the value. */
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
 * The bar with a sentence: who has it, and what the others have.
 * @param counts how many clients are in each state, with these @param ns,name the key, if it is about one @param value that was published
 * @param mayEnd whether the reader may end gray releases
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

/** Those with trouble come first. */
const ORDER = ['refused', 'overridden', 'restart', 'offline', 'pending', 'unconfirmed', 'gray', 'applied'];
const placeOf = client => ORDER.indexOf(client.state);

/** What a client has of gray releases. Servers of earlier releases only say which are for it. */
const Gray = ({ client }) => html`${client.grayValues
  ? client.grayValues.map(one => html`<div class="small">${one.key}${inlineValue(one) && `: ${one.value}`} <span class="quiet">${t('gray.name', { n: formatNumber(one.release) })}</span></div>`)
  : client.gray.map(n => html` <span class="badge warn"><${Icon} name="gray" />${t('gray.name', { n: formatNumber(n) })}</span>`)}`;

/** @param held tells the version that a client has, if the page knows it */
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
