// Summarizes a release: the values of a few keys, if they are short, or else the number of keys.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { isAudited } from '../config/read-audit.js';
import { formatNumber, t } from '../i18n.js';
import { describeChange } from '../logic/preview.js';
import { escapeInvisible } from '../logic/invisible.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';

const FEW = 3;
const LETTERS = 80;
/** Changes by release, cached across page visits. @type {Map<string, Promise<[string, string|null][]|null>>} */
const cache = new Map();

function nameOf(key) {
  const name = escapeInvisible(key);
  return name.length > LETTERS ? `${name.slice(0, LETTERS)}…` : name;
}

async function loadChanges({ namespace, number: n }) {
  if (await isAudited(namespace)) return null;
  const { changes } = await api.release(namespace, n);
  return changes.map(({ key, kind, before, after }) => [nameOf(key), kind === 'DELETE' ? null : describeChange(before, after)]);
}

function cachedChanges(event) {
  const name = `${event.namespace} ${event.number} ${event.timeMs}`;
  const answer = cache.get(name) ?? loadChanges(event);
  cache.set(name, answer);
  answer.catch(() => cache.delete(name));
  return answer;
}

/** @param early whether to load the values before the first interaction */
export function ReleaseSummary({ event, address, early }) {
  const [line, found] = useLoadWhenVisible(event.changed <= FEW ? () => (early ? Promise.resolve() : api.firstInteraction).then(() => cachedChanges(event)) : null);
  const names = event.changed > FEW ? t('timeline.keys', { n: formatNumber(event.changed), key: nameOf(event.keys[0]) }) : event.keys.map(nameOf).join(', ');
  return html`<a ref=${line} href=${address}>${found?.map(([key, what]) => `${key} ${what ?? t('kind.DELETE')}`.trim()).join(', ') ?? names}</a>`;
}
