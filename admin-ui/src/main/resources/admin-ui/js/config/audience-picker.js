// Selects the recipients of a change: all instances, or a gray release audience.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { audienceOf, describeAudience, isEverybody, isNobody, ONE_IN_TEN, ruleFor, withTwins } from '../logic/audience.js';
import { subscribersOf, labelsOf } from '../logic/delivery.js';
import { naturalSortKey } from '../logic/keys.js';
import { givenName } from '../logic/instance-names.js';
import { usePolled } from '../hooks/requests.js';

const DEBOUNCE_MS = 250;

const POLL_S = 5;

/** Returns the connected subscribers of any of the keys, or null while loading. @param {string[]} keys */
export function useSubscribers(ns, keys) {
  const { answer } = usePolled(() => api.clientsOf(ns), POLL_S, [ns]);
  return answer && subscribersOf(/** @type {(import('../logic/delivery.js').Client & {prefix: string})[]} */ (answer.clients), keys)
    .filter(client => client.state !== 'offline');
}

/**
 * Asks the server which instances match an audience, using a dry run.
 * @param {import('../logic/audience.js').Audience} audience
 * @param {string[]} keys
 */
export function useMatching(ns, audience, keys) {
  const question = JSON.stringify([ns, audience, keys]);
  const [state, setState] = useState(/** @type {{of: string, answer?: any, error?: Error}|null} */ (null));
  useEffect(() => {
    if (isEverybody(audience) || !audience.percent) return undefined; // the result is known without a request
    const stop = new AbortController();
    const request = { ...audience, changes: keys.map(key => ({ key, delete: true })), dryRun: true };
    const timer = setTimeout(() => api.startGray(ns, request, stop.signal).then(
      answer => setState({ of: question, answer }),
      error => stop.signal.aborted || setState({ of: question, error })), state ? DEBOUNCE_MS : 0);
    return () => { clearTimeout(timer); stop.abort(); };
  }, [question]);
  const { answer = null, error = null } = state?.of === question ? state : {};
  return { answer, error };
}

/** Identifies one subscription of an instance. */
const idOf = ({ instance, address, prefix }) => `${instance} ${address} ${prefix}`;

const Checkbox = ({ label, checked, some = false, onChange, children }) => html`<label class="choice"><input type="checkbox" aria-label=${label} checked=${checked}
  ref=${element => { if (element) element.indeterminate = some && !checked; }} onChange=${onChange} />${children}</label>`;

/**
 * Checkboxes for the connected instances, grouped by application.
 * @param {{clients: any[], has: (client: any) => boolean, onChoose: (some: any[], on: boolean) => void}} props
 */
function Instances({ clients, has, onChoose }) {
  const sorted = [...clients].sort((a, b) => (naturalSortKey(a.instance) < naturalSortKey(b.instance) ? -1 : 1));
  const applications = [...new Set(sorted.map(client => client.application))].sort();
  return html`<div class="instances" tabindex="0" role="group" aria-label=${t('audience.instances')}>${applications.map(application => {
    const all = sorted.filter(client => client.application === application);
    return html`<div key=${application} class="part">
    <${Checkbox} checked=${all.every(has)} some=${all.some(has)} onChange=${e => onChoose(all, e.target.checked)}><strong>${application || '–'}</strong> <span class="quiet">${formatNumber(all.length)}</span></${Checkbox}>
    <div class="ticks">${all.map(client => html`<${Checkbox} key=${idOf(client)} label=${givenName(client.instance) || client.address} checked=${has(client)} onChange=${e => onChoose([client], e.target.checked)}>
      <span>${givenName(client.instance) || client.address} <span class="quiet">${[givenName(client.instance) && client.address, ...Object.entries(client.labels).map(([name, value]) => `${name}=${value}`)].filter(Boolean).join(' ')}</span></span></${Checkbox}>`)}</div></div>`;
  })}</div>`;
}

/** Fields of a targeting rule. @param {{choice: import('../logic/audience.js').Choice, clients: any[], onChange: (choice: any) => void}} props */
function Rule({ choice, clients, onChange }) {
  const set = part => onChange({ ...choice, ...part });
  const said = describeAudience(audienceOf(choice));
  return html`<details><summary>${t('audience.rule')}${said && `: ${said}`}</summary><div class="question">
    <label class="field"><span>${t('audience.percent')}</span>
      <input name="percent" type="number" min="0" max="100" placeholder="100" value=${choice.percent}
        onInput=${e => set({ percent: e.target.value })} /></label>
    ${labelsOf(clients).map(([name, values]) => html`<label class="field" key=${name}><span>${t('audience.label', { name })}</span>
      <select name=${`label-${name}`} value=${choice.labels[name] ?? ''} onChange=${e => set({ labels: { ...choice.labels, [name]: e.target.value } })}>
        <option value="">${t('audience.any')}</option>${values.map(value => html`<option value=${value}>${value}</option>`)}</select></label>`)}
    <label class="field"><span>${t('audience.addresses')}</span>
      <input name="addresses" placeholder="10.1.0.0/16" value=${choice.addresses} onInput=${e => set({ addresses: e.target.value })} /></label>
  </div></details>`;
}

/**
 * Selects instances individually or by rule. The checkboxes always reflect the rule.
 * @param choice current selection
 * @param clients all subscribers
 */
export function GrayTargets({ ns, keys, choice, clients, onChange }) {
  const { answer, error } = useMatching(ns, audienceOf(choice), keys);
  /** Instances that a rule cannot distinguish from the selected ones. */
  const [others, setOthers] = useState(/** @type {any[]} */ ([]));
  const all = isEverybody(audienceOf(choice));
  // keep the previous checkboxes until the response arrives
  const known = useRef(new Set());
  if (answer) known.current = new Set(answer.clients.map(idOf));
  const has = client => all || (!isNobody(choice) && known.current.has(idOf(client)));
  /** Selecting an instance replaces a percentage-based selection. */
  const choose = (some, on) => {
    const meant = withTwins(some, clients);
    const chosen = clients.filter(client => (meant.includes(client) ? on : has(client) && !(on && choice.percent)));
    const rule = ruleFor(chosen, clients);
    setOthers([...meant.filter(client => !some.includes(client)), ...rule.others]);
    known.current = new Set([...chosen, ...rule.others].map(idOf));
    onChange(rule.choice);
  };
  const matching = all ? clients.length : isNobody(choice) ? 0 : answer?.matching;
  return html`<div class="audience">
    ${clients.length > 0 && html`<${Instances} clients=${clients} has=${has} onChoose=${choose} />`}
    <${Rule} choice=${choice} clients=${clients} onChange=${next => { setOthers([]); onChange(next); }} />
    ${error ? html`<p class="banner bad" role="alert">${error.message}</p>`
      : html`<p id="matching" role="status">${matching === undefined ? t('loading') : t('audience.matching', { n: formatNumber(matching), all: formatNumber(clients.length) })}</p>`}
    ${others.length > 0 && html`<p class="banner warn" id="together">${t('audience.together', { names: others.slice(0, 5).map(one => givenName(one.instance) || one.address).join(', ') + (others.length > 5 ? ' …' : '') })}</p>`}
    ${!error && matching !== undefined && (!matching || matching >= clients.length) && clients.length > 0
      && html`<p class="banner warn">${t(matching ? 'audience.everybody' : 'audience.nobody')}</p>`}
  </div>`;
}

/** Chooses between all instances and a gray release. @param some null for all instances */
export function AudiencePicker({ ns, keys, some, onChange }) {
  const followers = useSubscribers(ns, keys);
  const all = followers ? ` (${formatNumber(followers.length)})` : '';
  return html`<fieldset class="part"><legend class="unseen">${t('audience.to')}</legend>
    <div class="row">
      <label class="choice"><input type="radio" name="to" checked=${!some} onChange=${() => onChange(null)} />${t('audience.all')}${all}</label>
      <label class="choice"><input type="radio" name="to" id="some" checked=${Boolean(some)}
        onChange=${() => onChange(ONE_IN_TEN)} />${t('audience.some')}</label>
    </div>
    ${some && html`<${GrayTargets} ns=${ns} keys=${keys} choice=${some} clients=${followers ?? []} onChange=${onChange} />`}
  </fieldset>`;
}
