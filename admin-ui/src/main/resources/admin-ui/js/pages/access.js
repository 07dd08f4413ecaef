// The Access page: users, roles, tokens and the audit log. Non-administrators see only their own tokens.
import { html } from '../../vendor/ui.js';
import { AuditLog } from '../access/audit-log.js';
import { PermissionCheck } from '../access/permission-check.js';
import { RolesPanel } from '../access/roles.js';
import { TokensPanel } from '../access/tokens.js';
import { UsersPanel } from '../access/users.js';
import * as api from '../api.js';
import { FirstUserBanner } from '../components/first-user.js';
import { PagePlaceholder } from '../components/page-placeholder.js';
import { usePermission } from '../hooks/permission.js';
import { usePolled } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { me } from '../identity.js';
import { anonymousRules, assignableRoles } from '../logic/access.js';
import { link, route } from '../state.js';

const PARTS = ['users', 'roles', 'tokens', 'why', 'audit'];
const SECONDS = 30;

function Parts({ shown }) {
  return html`<nav class="row tabs" aria-label=${t('access.parts')}>${PARTS.map(part => html`
    <a href=${link('access', part)} aria-current=${part === shown ? 'page' : undefined}>${t(`access.${part}`)}</a>`)}</nav>`;
}

function ForAdministrators() {
  const { answer, error, refresh } = usePolled(api.roles, SECONDS);
  if (!answer) return html`<${PagePlaceholder} title=${t('nav.access')} error=${error} />`;
  const part = PARTS.find(x => x === route.value.rest[0]) ?? 'users';
  const names = assignableRoles(answer.roles);
  const open = anonymousRules(answer.roles);
  return html`<div class="page">
    <h1>${t('nav.access')}</h1>
    <${Parts} shown=${part} />
    ${open.length > 0 && html`<div class="banner warn" id="client-port" role="status">${t('port.open', { rules: open.join(', ') })}</div>`}
    <section class="panel part">
      ${part === 'users' && html`<${UsersPanel} roles=${names} />`}
      ${part === 'roles' && html`<${RolesPanel} roles=${answer.roles} onChanged=${refresh} />`}
      ${part === 'tokens' && html`<${TokensPanel} roles=${names} />`}
      ${part === 'why' && html`<${PermissionCheck} />`}
      ${part === 'audit' && html`<${AuditLog} />`}
    </section>
  </div>`;
}

export function AccessPage() {
  const administers = usePermission('administer', 'server');
  if (!me.value?.signInRequired) return html`<div class="page"><h1>${t('nav.access')}</h1><${FirstUserBanner} /></div>`;
  if (administers.allowed) return html`<${ForAdministrators} />`;
  if (!administers.because) return html`<${PagePlaceholder} title=${t('nav.access')} />`;
  return html`<div class="page"><h1>${t('nav.access')}</h1>
    <section class="panel part"><${TokensPanel} roles=${me.value.roles} /></section></div>`;
}
