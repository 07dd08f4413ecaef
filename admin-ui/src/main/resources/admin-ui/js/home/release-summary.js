// Summarizes a release: the values of a few keys, if they are short, or else the number of keys.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { KeyName } from '../components/key-name.js';
import { ShortChange } from '../components/value.js';
import { isAudited } from '../config/read-audit.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { formatNumber, t } from '../i18n.js';
import { isShortLine } from '../logic/excerpt.js';
import { escapeInvisible } from '../logic/invisible.js';

const FEW = 3;
const LETTERS = 80;
/** Changes by release, cached across page visits. @type {Map<string, Promise<any[]|null>>} */
const cache = new Map();

function nameOf(key) {
  const name = escapeInvisible(key);
  return name.length > LETTERS ? `${name.slice(0, LETTERS)}…` : name;
}

async function loadChanges({ namespace, number: n }) {
  if (await isAudited(namespace)) return null;
  const { changes } = await api.release(namespace, n);
  const brief = side => (side.value === null || isShortLine(side) ? side : { kept: false }); // do not cache long values
  return changes.map(({ key, kind, before, after }) => ({ key, kind, before: brief(before), after: brief(after) }));
}

export function cachedChanges(event) {
  const name = `${event.namespace} ${event.number} ${event.timeMs} ${event.keys}`; // an event lists only readable keys
  const answer = cache.get(name) ?? loadChanges(event);
  cache.set(name, answer);
  answer.catch(() => cache.delete(name));
  return answer;
}

/** Lists the keys of an event, or counts them if there are many. */
export const keyNames = event => (event.changed > FEW ? t('timeline.keys', { n: formatNumber(event.changed), key: nameOf(event.keys[0]) }) : event.keys.map(nameOf).join(', '));

/** @param early whether to load the values before the first interaction */
export function ReleaseSummary({ event, address, early }) {
  const [line, found] = useLoadWhenVisible(event.changed <= FEW ? () => (early ? Promise.resolve() : api.firstInteraction).then(() => cachedChanges(event)) : null);
  return html`<span ref=${line}>${found?.map(({ key, kind, before, after }, i) => html`${i > 0 && ', '}<a href=${address}><${KeyName} name=${nameOf(key)} /></a> ${
    kind === 'DELETE' ? t('kind.DELETE') : html`<${ShortChange} name=${key} before=${before} after=${after} />`}`) ?? html`<a href=${address}>${keyNames(event)}</a>`}</span>`;
}
