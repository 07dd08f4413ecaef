// The activity feed and metric charts, which share one time range.
import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { Chart } from '../components/chart.js';
import { usePolled } from '../hooks/requests.js';
import { formatMinute, t } from '../i18n.js';
import { lastHours, latestTimeOfDay, parseRange, rangeToQuery, sampleTimes, selectRange } from '../logic/time-range.js';
import { route, setQuery } from '../state.js';
import { Timeline } from './timeline.js';

const FIGURES_S = 10;
/** Preset ranges. The server retains six hours. */
const HOURS = [1, 6];
const FIGURES = ['commits', 'sessions', 'waiting'];

/** Selects a range by duration or by start and end time. */
function RangePicker({ hours, span, whole, end, onChoose }) {
  const choose = (side, time) => {
    const at = time && latestTimeOfDay(time, end);
    if (at) onChoose(side === 'from' ? selectRange(at, span.to) : selectRange(span.from, at));
  };
  // A time input would use the operating system's clock format, unlike every other time on the page.
  const time = side => html`<input size="5" pattern="([01]?\\d|2[0-3]):[0-5]\\d" name=${side} required aria-label=${t(`span.${side}`)} key=${formatMinute(span[side])} defaultValue=${formatMinute(span[side])} onChange=${e => e.target.reportValidity() && choose(side, e.target.value)} />`;
  return html`<div class="row" id="span" role="group" aria-label=${t('span.title')}>
    ${HOURS.map(n => html`<button type="button" aria-pressed=${String(whole && n === hours)} onClick=${() => setQuery({ hours: n === HOURS.at(-1) ? '' : n, span: '' }, true)}>${t('span.hours', { n })}</button>`)}
    ${time('from')}–${time('to')}
    <button type="button" id="whole" disabled=${whole} onClick=${() => onChoose(null)}>${t('span.whole')}</button></div>`;
}

export function ActivityPanel() {
  const { answer, error } = usePolled(api.metrics, FIGURES_S);
  const { query } = route.value;
  const hours = HOURS.find(n => n === Number(query.get('hours'))) ?? HOURS[HOURS.length - 1];
  const only = parseRange(query);
  const choose = span => setQuery({ span: rangeToQuery(span) }, true);
  const count = answer?.commits.length ?? 0;
  // a server that has just started has no samples
  const figures = answer?.toMs ? answer : { toMs: Date.now(), stepMs: 0 };
  const span = only ?? lastHours(figures, count, hours);
  return html`<div class="row"><h2>${t('timeline.title')}</h2><span class="spacer"></span>
      <${RangePicker} hours=${hours} span=${span} whole=${!only} end=${figures.toMs} onChoose=${choose} /></div>
    <div class="columns">
      <section class="panel" aria-label=${t('timeline.title')}><${Timeline} span=${only} /></section>
      <div class="part">${(answer || !error) && FIGURES.map(name => html`<${Chart} key=${name} title=${t(`figure.${name}`)} times=${sampleTimes(figures, count)} values=${answer?.[name] ?? []}
        span=${span} onSpan=${(from, to) => choose(selectRange(from, to))} onWhole=${() => choose(null)} />`)}</div>
    </div>`;
}
