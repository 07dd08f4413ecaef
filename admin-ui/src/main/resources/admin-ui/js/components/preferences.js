import { html } from '../../vendor/ui.js';
import { language, languages, setLanguage, t } from '../i18n.js';
import { setTheme, theme } from '../state.js';

/** Language and theme selectors. */
export function Preferences() {
  return html`
    <label class="field"><span>${t('language')}</span><select name="language" value=${language.value} onChange=${e => setLanguage(e.target.value)}>
      ${languages.map(([code, name]) => html`<option value=${code}>${name}</option>`)}
    </select></label>
    <label class="field"><span>${t('theme')}</span><select name="theme" value=${theme.value} onChange=${e => setTheme(e.target.value)}>
      ${['auto', 'light', 'dark'].map(x => html`<option value=${x}>${t(`theme.${x}`)}</option>`)}
    </select></label>`;
}
