// Time-series chart. uPlot is loaded on first use.
import { html, useEffect, useRef, useState } from '../../vendor/ui.js';
import { formatMinute, formatNumber, formatRecent } from '../i18n.js';

const HEIGHT_PX = 110;
/** Shorter drags are treated as accidental. */
const DRAG_MIN_PX = 5;
const size = host => ({ width: host.clientWidth, height: HEIGHT_PX });

/** @param latest ref to the current data and callbacks */
function draw(uPlot, host, latest) {
  const style = getComputedStyle(host);
  const quiet = { stroke: style.getPropertyValue('color'), grid: { width: 0.3 }, ticks: { width: 0.3 }, font: `11px ${style.getPropertyValue('font-family')}` };
  const select = u => {
    const { left, width } = u.select;
    if (width < DRAG_MIN_PX) return;
    u.setSelect({ left: 0, width: 0, top: 0, height: 0 }, false);
    latest.current.onSpan?.(u.posToVal(left, 'x') * 1000, u.posToVal(left + width, 'x') * 1000);
  };
  return new uPlot({
    ...size(host), legend: { show: false },
    // synchronize the cursor across charts
    cursor: { y: false, drag: { x: true, y: false, setScale: false }, sync: { key: 'time' }, bind: { dblclick: () => () => latest.current.onWhole?.() } },
    hooks: { setSelect: [select], setCursor: [u => latest.current.onAt(u.cursor.idx ?? null)] },
    scales: { x: { range: () => [latest.current.span.from / 1000, latest.current.span.to / 1000] }, y: { range: (_, low, high) => [0, Math.max(1, high * 1.1)] } },
    axes: [{ ...quiet, size: 24, values: (_, ticks) => ticks.map(tick => (tick % 60 ? '' : formatMinute(tick * 1000))) }, { ...quiet, size: 44, values: (_, ticks) => ticks.map(tick => formatNumber(tick)) }],
    series: [{}, { stroke: style.getPropertyValue('accent-color'), width: 1.5, fill: 'rgb(42 157 127 / .12)', points: { show: false } }],
  }, latest.current.data, host);
}

/**
 * @param times epoch seconds
 * @param values one per time; null if unknown
 * @param span visible range
 * @param onSpan called with the dragged range, in milliseconds
 * @param onWhole called to reset the zoom
 */
export function Chart({ title, times, values, span, onSpan, onWhole }) {
  const host = useRef(/** @type {any} */ (null));
  const chart = useRef(/** @type {any} */ (null));
  /** Index of the sample under the cursor. */
  const [at, setAt] = useState(/** @type {number|null} */ (null));
  const latest = useRef(/** @type {any} */ (null));
  latest.current = { data: [times, values], span, onSpan, onWhole, onAt: setAt };
  useEffect(() => {
    const fit = new ResizeObserver(() => host.current && chart.current?.setSize(size(host.current)));
    import('../../vendor/chart.js').then(({ uPlot }) => {
      if (!host.current) return; // unmounted while loading
      chart.current = draw(uPlot, host.current, latest);
      fit.observe(host.current);
    });
    return () => { fit.disconnect(); chart.current?.destroy(); };
  }, []);
  useEffect(() => chart.current?.setData(latest.current.data), [times.at(-1), values, span.from, span.to]);
  const isShown = (/** @type {number} */ i) => times[i] * 1000 >= span.from && times[i] * 1000 <= span.to;
  // in a gap, uPlot reports the nearest sample, which may be out of range
  const pointed = at !== null && isShown(at) && values[at] !== undefined && values[at] !== null ? at : null;
  const shown = pointed === null ? values.findLast((value, i) => value !== null && isShown(i)) : values[pointed];
  return html`<section class="panel"><div class="heading"><h2>${title}</h2>
      ${shown !== undefined && html`<span>${pointed !== null && html`<span class="quiet">${formatRecent(times[pointed] * 1000)} </span>`}<strong class="num">${formatNumber(Math.round(shown))}</strong></span>`}</div>
    <div class="chart quiet" ref=${host} role="img" aria-label=${title}></div></section>`;
}
