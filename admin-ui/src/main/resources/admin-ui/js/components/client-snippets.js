import { html, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from '../hooks/requests.js';
import { t } from '../i18n.js';
import { connectString, snippets } from '../logic/snippets.js';
import { cluster } from '../state.js';

const PORTS_S = 60;

/** The connect string of this cluster, and code that reads a key in each language. */
export function ClientSnippets({ ns, name }) {
  const [language, setLanguage] = useState('Java');
  const { answer: ports } = usePolled(api.ports, PORTS_S);
  const local = { host: location.hostname, port: ports?.client > 0 ? ports.client : ports?.clientTls };
  const servers = connectString(cluster.value, local) || '…';
  const url = new URL('.', location.href).href.replace(/\/$/, '');
  const code = snippets({ servers, url, ns, key: name });
  return html`<div class="part" id="snippets">
    <dl class="facts"><div><dt>${t('start.servers')}</dt><dd class="mono">${servers}</dd></div><div><dt>${t('start.url')}</dt><dd class="mono">${url}</dd></div></dl>
    <div class="row" role="group" aria-label=${t('start.language')}>${Object.keys(code).map(one => html`
      <button type="button" aria-pressed=${String(one === language)} onClick=${() => setLanguage(one)}>${one}</button>`)}</div>
    <pre class="value mono" tabindex="0">${code[language]}</pre></div>`;
}
