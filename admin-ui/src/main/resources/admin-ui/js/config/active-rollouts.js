// The rollouts at the top of a namespace or key page.
import { html, useRef } from '../../vendor/ui.js';
import { lazy } from '../components/lazy.js';
import { isScheduled } from '../logic/rollout.js';
import { dismiss, isDismissed } from './namespaces.js';

const RolloutPanel = lazy(() => import('./rollout.js').then(m => m.RolloutPanel));

/** The server lists a failed rollout until it is resolved. Any other that ends while the page is open also stays until it is dismissed. */
export function ActiveRollouts({ ns, rollouts, mayWrite, compact = false, onChanged }) {
  const seen = useRef(new Map()).current;
  for (const rollout of seen.values()) if (!rollout.active) seen.delete(rollout.number);
  for (const rollout of rollouts) seen.set(rollout.number, rollout);
  return [...seen.values()].filter(rollout => !isDismissed(rollout)).sort((a, b) => Number(isScheduled(a)) - Number(isScheduled(b)) || b.number - a.number)
    .map((rollout, i) => html`<${RolloutPanel} compact=${compact || i > 0} key=${rollout.number} ns=${ns} summary=${rollout} mayWrite=${mayWrite} onChanged=${onChanged}
      onDismiss=${() => dismiss(rollout)} />`);
}
