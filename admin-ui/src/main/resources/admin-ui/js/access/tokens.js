// Access token management.
import { html, useRef, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { Dialog } from '../components/dialog.js';
import { ListState } from '../components/list.js';
import { useNamespaces } from '../config/namespaces.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { formatDateTime, t } from '../i18n.js';
import { OVERLAP_HOURS, rotationRequest, TOKEN_LIFETIMES, tokenRequest } from '../logic/access.js';
import { toast } from '../state.js';
import { ApplicationRoles, tokenRoles } from './application-roles.js';
import { AccessTable, roleBadges, RowAction } from './shared.js';

const SECONDS = 15;

/** Token filters, as API query parameters. */
const FILTERS = { neverExpires: 'true', unusedDays: '90', orphaned: 'true' };

/** @param {Record<string, string>} only @param {string} name @param {string} value */
function toggleFilter(only, name, value) {
  const { [name]: was, ...others } = only;
  return was ? others : { ...only, [name]: value };
}

/** @param roles the roles that the user may assign */
export function TokensPanel({ roles }) {
  // loaded early, so that they do not change an open dialog
  const namespaces = useNamespaces()?.map(one => one.name) ?? [];
  const mayLockAny = usePermission('lock', 'lock:').allowed;
  const [only, setOnly] = useState(/** @type {Record<string, string>} */ ({}));
  const { answer, error, refresh } = usePolled(() => api.tokens(only), SECONDS, [only]);
  const [dialog, setDialog] = useState(/** @type {{kind: string, token?: any}|null} */ (null));
  const close = () => setDialog(null);
  const done = () => { close(); refresh(); };
  const showSecret = token => { setDialog({ kind: 'made', token }); refresh(); };
  const revoke = async event => {
    await api.revokeToken(dialog?.token.id, event.target.elements.withTokens?.checked);
    toast(t('tokens.revoked', { name: dialog?.token.name }));
  };
  const row = token => ({ key: token.id, cells: [
    token.name, html`<span class="mono">${token.id}</span>`, roleBadges(token.roles),
    html`${token.madeBy}${token.makerGone && html` <span class="badge warn">${t('tokens.gone')}</span>`}`, formatDateTime(token.madeMs),
    html`${token.expiresMs ? formatDateTime(token.expiresMs) : html`<span class="badge warn">${t('tokens.forever')}</span>`}
      ${token.expired && html` <span class="badge warn">${t('tokens.expired')}</span>`}
      ${token.overlap && html`<${OverlapStatus} overlap=${token.overlap} />`}`,
    token.lastUsedMs ? new Date(token.lastUsedMs).toISOString().slice(0, 10) : '–',
    html`<div class="row-actions">
      ${token.overlap && html`<${RowAction} name="endOverlap" of=${token.name} onClick=${() => setDialog({ kind: 'endOverlap', token })} />`}
      <${RowAction} name="rotate" of=${token.name} onClick=${() => setDialog({ kind: 'rotate', token })} />
      <${RowAction} name="revoke" of=${token.name} danger onClick=${() => setDialog({ kind: 'revoke', token })} /></div>`,
  ] });
  return html`
    <div class="heading"><h2>${t('access.tokens')}</h2>
      <button type="button" id="new-token" onClick=${() => setDialog({ kind: 'make' })}>${t('tokens.new')}</button></div>
    <p class="quiet">${t('tokens.text')}</p>
    <fieldset id="tokens-only" class="row"><legend>${t('tokens.only')}</legend>${Object.entries(FILTERS).map(([name, value]) => html`
      <label class="whole"><input type="checkbox" checked=${name in only} onChange=${() => setOnly(toggleFilter(only, name, value))} /> ${t(`tokens.only.${name}`)}</label>`)}</fieldset>
    <${ListState} answer=${answer} error=${error} refresh=${refresh} />
    ${answer && html`<${AccessTable} title=${t('access.tokens')} columns=${['token', 'id', 'roles', 'maker', 'made', 'expires', 'used', '']}
      rows=${[...answer.tokens].sort((a, b) => a.name.localeCompare(b.name)).map(row)} empty=${t(Object.keys(only).length ? 'tokens.none.only' : 'tokens.none')} />`}
    ${dialog?.kind === 'make' && html`<${CreateTokenDialog} grantable=${{ namespaces, roles, mayLockAny }} onClose=${close} onMade=${showSecret} />`}
    ${dialog?.kind === 'rotate' && html`<${RotateTokenDialog} token=${dialog.token} onClose=${close} onRotated=${showSecret} />`}
    ${dialog?.kind === 'endOverlap' && html`<${ConfirmDialog} title=${t('tokens.endOverlap', { name: dialog.token.name })} danger
      text=${t(dialog.token.overlap.inUse ? 'tokens.endOverlap.inUse' : 'tokens.endOverlap.text')} go=${t('access.endOverlap')}
      act=${() => api.endTokenOverlap(dialog.token.id)} onClose=${done} />`}
    ${dialog?.kind === 'made' && html`<${CreatedTokenDialog} token=${dialog.token} onClose=${close} />`}
    ${dialog?.kind === 'revoke' && html`<${ConfirmDialog} title=${t('tokens.revoke', { name: dialog.token.name })} danger
      text=${t('tokens.revoke.text')} go=${t('access.revoke')} act=${revoke} onClose=${done}>
      <${SurvivingTokens} login=${dialog.token} listed=${answer?.tokens ?? []} /></${ConfirmDialog}>`}`;
}

/** Lists the tokens that a login has created or rotated, and offers to revoke the created ones too. */
function SurvivingTokens({ login, listed }) {
  const [created, rotated] = [login.createdTokens, login.rotatedTokens]
    .map(ids => (ids ?? []).map(id => listed.find(token => token.id === id)?.name ?? id).join(', '));
  return html`${created && html`<p>${t('tokens.surviving', { names: created })}</p>
    <label><input name="withTokens" type="checkbox" /> ${t('tokens.surviving.revoke')}</label>`}
    ${rotated && html`<p>${t('tokens.surviving.rotated', { names: rotated })}</p>`}`;
}

const lifetimeLabel = days => days ? t('tokens.days', { n: days }) : t('tokens.forever');

function OverlapStatus({ overlap }) {
  const unused = overlap.lastUsedMs ? t('tokens.previous.unusedSince', { time: formatDateTime(overlap.lastUsedMs) }) : t('tokens.previous.unused');
  return html`<div class="quiet">${t('tokens.previous', { time: formatDateTime(overlap.untilMs) })}</div>
    <span class=${overlap.inUse ? 'badge warn' : 'badge'}>${overlap.inUse ? t('tokens.previous.inUse') : unused}</span>`;
}

function RotateTokenDialog({ token, onClose, onRotated }) {
  const { submit, busy, error } = useSubmit(event => {
    const { overlap, life } = event.target.elements;
    return api.rotateToken(token.id, rotationRequest(Number(overlap.value), life.value === 'same' ? null : Number(life.value)));
  }, onRotated);
  return html`<${Dialog} small title=${t('tokens.rotate', { name: token.name })} onClose=${onClose}>
    <form onSubmit=${submit}>
      <p>${t('tokens.rotate.text')}</p>
      <label class="field"><span>${t('tokens.overlap')}</span>
        <select name="overlap">${OVERLAP_HOURS.map(hours => html`<option value=${hours} selected=${hours === 24}>
          ${hours ? t('tokens.overlap.hours', { n: hours }) : t('tokens.overlap.none')}</option>`)}</select></label>
      <label class="field"><span>${t('tokens.life')}</span>
        <select name="life"><option value="same">${t('tokens.life.same')}</option>
          ${TOKEN_LIFETIMES.map(days => html`<option value=${days}>${lifetimeLabel(days)}</option>`)}</select></label>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('access.rotate')}</button>
      </div>
    </form>
  </${Dialog}>`;
}

function CreateTokenDialog({ grantable, onClose, onMade }) {
  const [application, setApplication] = useState('');
  const { submit, busy, error } = useSubmit(event => {
    const { name, life } = event.target.elements;
    return api.createToken(tokenRequest(name.value, tokenRoles(event.target), Number(life.value)));
  }, onMade);
  return html`<${Dialog} small title=${t('tokens.new')} onClose=${onClose}>
    <form onSubmit=${submit}>
      <label class="field"><span>${t('tokens.name')}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${e => setApplication(e.target.value)} /></label>
      <${ApplicationRoles} application=${application} ...${grantable} />
      <label class="field"><span>${t('tokens.life')}</span>
        <select name="life" defaultValue="90">${TOKEN_LIFETIMES.map(days => html`<option value=${days} selected=${days === 90}>
          ${lifetimeLabel(days)}</option>`)}</select></label>
      ${error && html`<div class="banner bad" role="alert">${error.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${onClose}>${t('cancel')}</button>
        <button class="primary" type="submit" disabled=${busy}>${t('create')}</button>
      </div>
    </form>
  </${Dialog}>`;
}

/**
 * Copies the selected text and returns whether it succeeded. The Clipboard API requires TLS, so this falls back to `execCommand`.
 * @param {string} text
 */
async function copyToClipboard(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return document.execCommand('copy');
  }
}

/** Shows a new token. It cannot be retrieved later. */
function CreatedTokenDialog({ token, onClose }) {
  const field = useRef(/** @type {any} */ (null));
  const copy = async () => {
    field.current.select();
    toast(t(await copyToClipboard(token.token) ? 'tokens.copied' : 'tokens.selected'));
  };
  return html`<${Dialog} small title=${token.name} onClose=${onClose}>
    <form class="tight" method="dialog">
      <p>${t('tokens.once')}</p>
      <div class="row"><input id="token" ref=${field} class="mono" readonly aria-label=${t('access.token')} value=${token.token} />
        <button type="button" id="copy" onClick=${copy}>${t('tokens.copy')}</button></div>
      ${token.overlap && html`<p>${t('tokens.previous', { time: formatDateTime(token.overlap.untilMs) })}</p>`}
      <p class="quiet">${t('tokens.use')} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${t('tokens.done')}</button></div>
    </form>
  </${Dialog}>`;
}
