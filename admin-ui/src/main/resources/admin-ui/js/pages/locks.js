// The Locks page.
import { html } from '../../vendor/ui.js';
import { LockDetails } from '../locks/lock-details.js';
import { LockList } from '../locks/lock-list.js';
import { route } from '../state.js';

export function LocksPage() {
  const [path] = route.value.rest;
  return path ? html`<${LockDetails} key=${path} path=${path} />` : html`<${LockList} />`;
}
