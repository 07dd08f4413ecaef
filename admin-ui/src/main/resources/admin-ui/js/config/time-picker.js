// Selects the time for the point-in-time view.
import { html, useRef } from '../../vendor/ui.js';
import { Popup } from '../components/popup.js';
import { formatDuration, t, timeZone } from '../i18n.js';
import { parsePointInTime, toInputValue } from '../logic/point-in-time.js';
import { setQuery } from '../state.js';

const DEBOUNCE_MS = 500;
const PRESET_MINUTES = [5, 15, 60, 6 * 60, 24 * 60, 7 * 24 * 60];

/** @param {{at: string}} props `at`: the URL parameter; empty for the current state */
export function TimePicker({ at }) {
  const timer = useRef(0);
  const moment = parsePointInTime(at);
  const value = moment && 'ms' in moment ? toInputValue(moment.ms) : '';
  const look = event => {
    clearTimeout(timer.current);
    const { value: text, validity } = event.target;
    const go = () => {
      timer.current = 0;
      setQuery({ at: new Date(text).toISOString() });
    };
    if (text && validity.valid) timer.current = setTimeout(go, DEBOUNCE_MS);
  };
  // prefill the current time on focus
  const begin = event => { if (!event.target.value) event.target.value = toInputValue(Date.now()).slice(0, 16); };
  const end = event => { if (!at && !timer.current) event.target.value = ''; };
  return html`<span class="row" id="when"><label class="choice">${t('past.at')}
      <input type="datetime-local" name="at" min="2000-01-01T00:00" value=${value} onFocus=${begin} onBlur=${end} onInput=${look} /><span class="quiet" id="zone">${timeZone()}</span></label>
    <${Popup} id="presets" icon="history" label=${t('past.presets')} text=${t('past.presets')} items=${PRESET_MINUTES.map(minutes => ({
      name: t('past.ago', { time: formatDuration(minutes * 60_000) }), icon: 'history', act: () => setQuery({ at: new Date(Date.now() - minutes * 60_000).toISOString() }),
    }))} />
    ${at && html`<button type="button" id="now" onClick=${() => setQuery({ at: '' })}>${t('past.leave')}</button>`}</span>`;
}
