// Recently deleted keys, with a restore action.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Age } from '../components/age.js';
import { KeyName } from '../components/key-name.js';
import { ListState, PAGE_ROWS, usePolledPage } from '../components/list.js';
import { t } from '../i18n.js';
import { escapeInvisible } from '../logic/invisible.js';
import { link } from '../state.js';
import { confirmChange, restoreOf } from './change.js';

const POLL_S = 10;

export function DeletedKeys({ ns, mayWrite }) {
  const list = usePolledPage(after => api.deletedKeys(ns, PAGE_ROWS, after), POLL_S, [ns]);
  const { answer, refresh } = list;
  if (!answer?.keys.length) return html`<${ListState} ...${list} empty=${t('deleted.none')} />`;
  const restore = ({ key, version }) => confirmChange(restoreOf(ns, key, version - 1, 0, refresh));
  return html`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t('deleted.title')}>
    <table><thead><tr><th>${t('deleted.key')}</th><th>${t('deleted.when')}</th><th>${t('deleted.by')}</th><th>${t('deleted.why')}</th>
        <th><span class="unseen">${t('deleted.restore')}</span></th></tr></thead>
      <tbody>${answer.keys.map(gone => html`<tr key=${gone.key}><td class="long" title=${escapeInvisible(gone.key)}><a href=${link('config', ns, gone.key)}><${KeyName} name=${gone.key} /></a></td>
        <td><${Age} ms=${gone.timeMs} /></td><td>${gone.author}</td><td>${gone.comment}</td>
        <td class="row-actions">${gone.restorable === false ? html`<span class="quiet">${t('deleted.gone')}</span>` : mayWrite && html`<button type="button" class="plain" aria-label=${`${t('deleted.restore')} ${gone.key}`} onClick=${() => restore(gone)}>${t('deleted.restore')}</button>`}</td></tr>`)}</tbody></table>
  </section><${ListState} ...${list} />`;
}
