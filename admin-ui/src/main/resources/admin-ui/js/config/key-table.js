// Table of the keys in a namespace, with bulk actions.
import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { formatNumber, t } from '../i18n.js';
import { formatOf } from '../logic/formats.js';
import { naturalSortKey } from '../logic/keys.js';
import { escapeInvisible } from '../logic/invisible.js';
import { Age } from '../components/age.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { Dialog } from '../components/dialog.js';
import { Icon } from '../components/icon.js';
import { Skeleton } from '../components/skeleton.js';
import { author, link, toast } from '../state.js';
import { ValuePreview, useValuePreviews } from './value-previews.js';
import { flagsOf } from './namespaces.js';
import { AuthorCommentFields } from './author-comment-fields.js';

const PAGE = 200;
const POLL_S = 10;

const Head = ({ all, chosen, onAll }) => html`<thead><tr>
  ${onAll && html`<th scope="col"><input type="checkbox" aria-label=${t('keys.all')} checked=${chosen > 0 && chosen === all}
    onChange=${e => onAll(e.target.checked)} /></th>`}
  <th scope="col">${t('keys.key')}</th><th scope="col"><span class="unseen">${t('keys.state')}</span></th><th scope="col">${t('keys.value')}</th>
  <th scope="col" class="num">${t('keys.version')}</th><th scope="col">${t('keys.changed')}</th><th scope="col">${t('keys.by')}</th></tr></thead>`;

function Badges({ flags }) {
  const { draft, gray } = flags;
  return html`${draft && html`<span class="badge flat"><${Icon} name=${draft.approvedBy ? 'check' : 'draft'} />${t('flag.draft')}</span> `}
    ${gray.length > 0 && html`<span class="badge warn"><${Icon} name="gray" />${t('flag.gray')}</span>`}`;
}

/** Deletes the keys atomically, in one release. */
function DeleteKeysDialog({ ns, keys, onClose, onDone }) {
  const [comment, setComment] = useState('');
  const { submit, busy, error } = useSubmit(async () => {
    const changes = keys.map(one => ({ key: one.key, delete: true, ifVersion: one.version }));
    await api.publishRelease(ns, { author: author.value, comment, changes });
    toast(t('keys.removed', { n: formatNumber(keys.length) }));
  }, onDone);
  return html`<${Dialog} small title=${t('keys.remove', { n: formatNumber(keys.length), ns })} onClose=${onClose}><form onSubmit=${submit}>
    <p>${t('remove.text')}</p><p class="mono small">${keys.slice(0, 12).map(one => escapeInvisible(one.key)).join(', ')}${keys.length > 12 ? ' …' : ''}</p>
    ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
    <${AuthorCommentFields} comment=${comment} onComment=${setComment} />
    <div class="actions"><button type="button" onClick=${onClose}>${t('cancel')}</button>
      <button class="danger" type="submit" disabled=${busy}>${t('remove.now', { ns })}</button></div></form></${Dialog}>`;
}

export function KeyTable({ ns, names, nsState, mayWrite, onNewKey }) {
  const [after, setAfter] = useState(/** @type {string[]} */ ([]));
  const [chosen, setChosen] = useState(/** @type {Set<string>} */ (new Set()));
  const [removing, setRemoving] = useState(false);
  // names are updated by the event stream; reload the metadata when their count changes
  const { answer, refresh } = usePolled(names?.length ? () => api.keyPage(ns, PAGE, after.at(-1)) : null, POLL_S, [ns, after.at(-1), names?.length]);
  const briefs = useValuePreviews(ns, answer?.keys, after.at(-1));
  if (names?.length === 0) {
    return html`<div class="empty"><p>${t('keys.first')}</p>
      ${mayWrite && html`<button type="button" class="primary" onClick=${onNewKey}><${Icon} name="plus" />${t('key.new')}</button>`}</div>`;
  }
  if (!answer) return html`<${Skeleton} />`;
  const keys = answer.keys.map(one => ({ ...one, order: naturalSortKey(one.key) })).sort((a, b) => (a.order < b.order ? -1 : 1));
  const picked = keys.filter(one => chosen.has(one.key));
  const choose = (some, on) => setChosen(old => {
    const next = new Set(old);
    for (const key of some) { if (on) next.add(key); else next.delete(key); }
    return next;
  });
  const done = () => { setRemoving(false); setChosen(new Set()); refresh(); };
  return html`
    ${picked.length > 0 && html`<div class="banner plain" id="chosen">${t('keys.chosen', { n: formatNumber(picked.length) })}
      <button type="button" class="danger" onClick=${() => setRemoving(true)}>${t('key.delete')}</button>
      <button type="button" class="plain" onClick=${() => setChosen(new Set())}>${t('keys.none.chosen')}</button></div>`}
    <div class="scroll" tabindex="0" role="group" aria-label=${t('keys.label')}><table id="keys">
      <${Head} all=${answer.keys.length} chosen=${picked.length} onAll=${mayWrite && (on => choose(answer.keys.map(one => one.key), on))} />
      <tbody>${keys.map(one => html`<tr key=${one.key}>
        ${mayWrite && html`<td><input type="checkbox" aria-label=${one.key} checked=${chosen.has(one.key)}
          onChange=${e => choose([one.key], e.target.checked)} /></td>`}
        <th scope="row" class="long" title=${escapeInvisible(one.key)}><a class="mono" href=${link('config', ns, one.key)}><${Icon} name=${formatOf(one.key, nsState.formats)} /> ${escapeInvisible(one.key)}</a></th>
        <td><${Badges} flags=${flagsOf(nsState, one.key)} /></td><${ValuePreview} one=${one} known=${briefs} />
        <td class="num">${formatNumber(one.version)}</td>
        <td>${one.timeMs ? html`<${Age} ms=${one.timeMs} />` : '–'}</td><td class="cut" title=${one.comment}>${one.author ?? ''}</td></tr>`)}</tbody>
    </table></div>
    ${(after.length > 0 || answer.next) && html`<div class="row">
      <button type="button" disabled=${!after.length} onClick=${() => setAfter(after.slice(0, -1))}>${t('page.previous')}</button>
      <button type="button" disabled=${!answer.next} onClick=${() => setAfter([...after, answer.next])}>${t('page.next')}</button></div>`}
    ${removing && html`<${DeleteKeysDialog} ns=${ns} keys=${picked} onClose=${() => setRemoving(false)} onDone=${done} />`}`;
}
