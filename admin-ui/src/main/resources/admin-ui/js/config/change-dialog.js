// The dialog of every change to values: first its confirmation, then its outcome.
import { html, useState } from '../../vendor/ui.js';
import { Dialog } from '../components/dialog.js';
import { Outcome } from './change-outcome.js';
import { closeChange } from './change.js';
import { Confirmation } from './confirmation.js';

/** @import { Change } from './change.js' */
/** @import { Result } from './submit-change.js' */

/** @param {{change: Change, onChanged: () => void}} props `onChanged` is called when the server has accepted the change */
export function ChangeDialog({ change, onChanged }) {
  const [result, setResult] = useState(/** @type {Result|null} */ (null));
  /** @param {Result|null} outcome */
  const onResult = outcome => {
    if (!outcome) return closeChange();
    setResult(outcome);
    return onChanged();
  };
  return html`<${Dialog} title=${change.title} onClose=${closeChange}>
    ${result ? html`<${Outcome} change=${change} result=${result} />` : html`<${Confirmation} change=${change} onResult=${onResult} />`}
  </${Dialog}>`;
}
