// The Locks page.
import { html } from '../../vendor/ui.js';
import { LockDetails } from '../locks/lock-details.js';
import { AllLockHistory } from '../locks/lock-history.js';
import { LockList } from '../locks/lock-list.js';
import { route } from '../state.js';

export function LocksPage() {
  const [path] = route.value.rest;
  if (path) return html`<${LockDetails} key=${path} path=${path} />`;
  return route.value.query.get('view') === 'history' ? html`<${AllLockHistory} />` : html`<${LockList} />`;
}
