// The timeline of the lock history. The table under it has the same content as text.
import { html } from '../../vendor/ui.js';
import { formatDateTime, formatElapsed, formatRecent, t } from '../i18n.js';
import { bar, lanes } from '../logic/hold-timeline.js';

const LANES = 10;
const TICKS = [0, 0.25, 0.5, 0.75, 1];

export const holderOf = hold => hold.owner || hold.session;

function appearance(hold) {
  if (hold.lost) return 'lost';
  return hold.durationMs === null ? 'uncertain' : 'held';
}

function Bar({ span, from, to, kind, title = '', y = 0, height = 24 }) {
  const place = bar(span, from, to);
  return place && html`<rect class=${`hold-${kind}`} ...${place} y=${y} height=${height} rx=${y ? 2 : 0}>${title && html`<title>${title}</title>`}</rect>`;
}

const describe = hold => [hold.name, holderOf(hold), hold.startMs !== null && formatDateTime(hold.startMs),
  hold.durationMs !== null && formatElapsed(hold.durationMs), t(`holds.outcome.${hold.outcome}`)].filter(Boolean).join(' · ');

/** @param selected the period to highlight, or null @param labelOf returns the lane of a hold */
export function HoldTimeline({ history, span, selected, labelOf }) {
  // Lost holds are drawn last, so that their neighbors cannot cover them.
  const track = holds => html`<svg width="100%" height="24">
    ${history.gaps.map(gap => html`<${Bar} span=${span} from=${gap.fromMs} to=${gap.toMs} kind="gap" title=${t(`holds.gap.${gap.reason}`)} />`)}
    ${selected && html`<${Bar} span=${span} ...${selected} kind="selected" />`}
    ${holds.filter(hold => hold.waitMs).map(hold => html`<${Bar} span=${span} from=${hold.requestedMs} to=${hold.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...holds].sort((a, b) => a.lost - b.lost).map(hold => html`<${Bar} span=${span} from=${hold.startMs ?? hold.requestedMs} to=${hold.endMs ?? history.nowMs}
      kind=${appearance(hold)} title=${describe(hold)} y=${hold.lost ? 2 : 6} height=${hold.lost ? 20 : 12} />`)}
  </svg>`;
  const kinds = new Set([...history.holds.map(appearance), history.holds.some(hold => hold.waitMs) && 'waiting',
    history.gaps.some(gap => bar(span, gap.fromMs, gap.toMs)) && 'gap', selected && 'selected']);
  return html`<div class="hold-timeline" role="img" aria-label=${t('holds.timeline')}>
    ${lanes(history.holds, labelOf, LANES).map(({ label, holds }) => html`<bdi title=${label}>${label ?? t('holds.others')}</bdi>${track(holds)}`)}
    <div class="hold-axis">${TICKS.map(share => html`<span>${formatRecent(span.from + share * (span.to - span.from))}</span>`)}</div>
    <div class="hold-legend">${['held', 'lost', 'waiting', 'uncertain', 'gap', 'selected'].filter(kind => kinds.has(kind))
      .map(kind => html`<span class=${`hold-${kind}`}>${t(`holds.legend.${kind}`)}</span>`)}</div>
  </div>`;
}
