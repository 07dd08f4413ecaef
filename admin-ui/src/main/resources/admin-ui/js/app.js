// Application shell: navigation, search, cluster health and toasts.
import { html, render, useEffect } from '../vendor/ui.js';
import { Account } from './components/account.js';
import { AdminKeyPrompt } from './components/admin-key-prompt.js';
import { HealthBadge } from './components/health-badge.js';
import { Icon } from './components/icon.js';
import { lazy } from './components/lazy.js';
import { OutdatedWarning } from './components/outdated.js';
import { Popup } from './components/popup.js';
import { Preferences } from './components/preferences.js';
import { SignIn } from './components/sign-in.js';
import { Skeleton } from './components/skeleton.js';
import { language, setLanguage, t } from './i18n.js';
import { discarded, initIdentity, me, signInNeeded } from './identity.js';
import { NotFoundPage } from './pages/not-found.js';
import { Search, SearchButton } from './search/search.js';
import { applyTheme, health, link, route, toasts, watchCluster } from './state.js';

/** Pages are loaded on demand. */
const PAGES = {
  home: () => import('./pages/home.js').then(m => m.HomePage),
  config: () => import('./pages/config.js').then(m => m.ConfigPage),
  locks: () => import('./pages/locks.js').then(m => m.LocksPage),
  sessions: () => import('./pages/sessions.js').then(m => m.SessionsPage),
  tree: () => import('./pages/znodes.js').then(m => m.ZnodesPage),
  access: () => import('./pages/access.js').then(m => m.AccessPage),
};
/** Former page names, still supported for bookmarks. */
const FORMER = { cluster: 'home' };
/** Hides Access while no users exist (Home offers to create the first), and Clients from users who cannot view the cluster. */
const offered = () => Object.keys(PAGES).filter(page => (page !== 'access' || me.value?.signInRequired) && (page !== 'sessions' || health.value.word !== 'hidden'));

function Navigation({ page }) {
  return html`<nav class="main" aria-label=${t('nav.label')}>
    ${offered().map(name => html`<a href=${link(name)} title=${t(`nav.${name}`)} aria-current=${page === name ? 'page' : undefined} onPointerEnter=${PAGES[name]}>
      <${Icon} name=${name} /><span>${t(`nav.${name}`)}</span></a>`)}
  </nav>`;
}

const PageSkeleton = () => html`<div class="page"><${Skeleton} /></div>`;
const LAZY_PAGES = new Map(Object.entries(PAGES).map(([name, load]) => [name, lazy(load, PageSkeleton)]));

function App() {
  const page = FORMER[route.value.page] ?? route.value.page;
  const Page = LAZY_PAGES.get(page) ?? NotFoundPage;
  useEffect(() => { watchCluster(); }, [signInNeeded.value]);
  const { level, word } = health.value;
  return html`
    <a class="skip" href="#content" onClick=${toContent}>${t('skip')}</a>
    <header class="top">
      <a class="brand" href=${link('home')} aria-label="Latchkey"><img src="favicon.svg" alt="" /><span>Latchkey</span></a>
      <${Navigation} page=${page} />
      <${SearchButton} />
      <${HealthBadge} />
      <${Account} />
      <${Popup} id="choices" icon="settings" label=${t('choices')}><${Preferences} /></${Popup}>
    </header>
    <main id="content" tabindex="0">
      <${Page} />
    </main>
    ${/* at the bottom, to avoid a layout shift under the pointer */
      level === 'bad' ? html`<div class="banner bad foot" role="alert">${t(`health.${word}.long`)}</div>` : html`<${OutdatedWarning} foot />`}
    <div class="toasts" role="status" aria-live="polite">
      ${toasts.value.map(x => html`<div key=${x.id} class="toast ${x.kind}"><${Icon} name=${x.kind === 'bad' ? 'error' : 'check'} />${x.text}</div>`)}
    </div>
    <${Search} />
    <${AdminKeyPrompt} />`;
}

/** Before the first sign-in, only the sign-in page renders. After a session expires, it overlays the current page. */
const Root = () => !discarded.value && html`${(me.value || !signInNeeded.value) && html`<${App} />`}<${SignIn} />`;

function toContent(event) {
  event.preventDefault();
  document.getElementById('content')?.focus();
}

applyTheme();
// A top-level await would make the bundler split this module's imports into many files.
void setLanguage(language.value).then(initIdentity).then(() => render(html`<${Root} />`, document.body));
