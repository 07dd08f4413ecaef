// List of versions with author, time, comment and, for short values, the change.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { ShortChange } from '../components/value.js';
import { useLoadWhenVisible } from '../hooks/load-when-visible.js';
import { t } from '../i18n.js';
import { isShortLine } from '../logic/excerpt.js';
import { GrayEvent, withGrayEvents } from './gray-events.js';

/** @param loadSides loads this version and the previous one; null if they are probably long */
function Version({ name, revision, chosen, loadSides, onChoose }) {
  const [line, sides] = useLoadWhenVisible(loadSides);
  return html`<li ref=${line}><button type="button" aria-pressed=${chosen === undefined ? undefined : String(chosen === revision.version)} onClick=${onChoose}>
    <span class="row"><strong>${t('key.version', { n: revision.version })}</strong>
      ${revision.kind !== 'PUT' && html`<span class="badge flat">${t(`kind.${revision.kind}`)}</span>`}<span class="spacer"></span>
      <span class="quiet"><${Age} ms=${revision.timeMs} /></span></span>
    ${sides && html`<span><${ShortChange} name=${name} before=${sides[0]} after=${sides[1]} inButton /> </span>`}
    <span class="quiet">${revision.author}${revision.comment ? ` · “${revision.comment}”` : ''}</span>
  </button></li>`;
}

/** @param {{ns: string, name: string, revisions: any[], grayEvents?: any[], newest: any, most?: number, chosen?: number, onChoose: (version: number) => void}} props */
export function VersionList({ ns, name, revisions, grayEvents = [], newest, most = Infinity, chosen, onChoose }) {
  const [asked] = useState(() => new Map());
  /** If the newest value is long, assume that older ones are too and do not load them. */
  const isShort = isShortLine(newest);
  const valueOf = one => one?.version === newest.version ? newest : one ? asked.get(one.version) ?? asked.set(one.version, api.revision(ns, name, one.version)).get(one.version) : { value: null };
  const sides = i => Promise.all([valueOf(revisions[i + 1]), valueOf(revisions[i])]);
  const version = (revision, i) => html`<${Version} key=${revision.version} name=${name} revision=${revision}
    loadSides=${isShort && revision.kind !== 'DELETE' && (i + 1 < revisions.length || revision.version === 1) ? () => sides(i) : null}
    chosen=${chosen} onChoose=${() => onChoose(revision.version)} />`;
  return html`<ul class="versions" tabindex="0" aria-label=${t('tab.history')}>${withGrayEvents(revisions.slice(0, most), grayEvents).map(entry => (entry.action
    ? html`<li key=${`gray ${entry.number} ${entry.zxid}`} class="gray-event"><${GrayEvent} event=${entry} />
      <div class="quiet">${entry.author} · <${Age} ms=${entry.timeMs} />${entry.comment && ` · “${entry.comment}”`}</div></li>`
    : version(entry, revisions.indexOf(entry))))}</ul>`;
}
