// Components that are loaded on first render.
import { html, useEffect, useState } from '../../vendor/ui.js';
import { toast } from '../state.js';
import { Skeleton } from './skeleton.js';

/**
 * @param {() => Promise<any>} load resolves to the component
 * @param {() => any} Placeholder rendered while loading
 */
export function lazy(load, Placeholder = Skeleton) {
  let known = null;
  return function Later(props) {
    const [Part, setPart] = useState(() => known);
    useEffect(() => {
      if (!Part) load().then(found => { known = found; setPart(() => found); }, e => toast(e.message, 'bad'));
    }, []);
    return Part ? html`<${Part} ...${props} />` : html`<${Placeholder} />`;
  };
}

/** Placeholder for lazily loaded dialogs. */
export const NoPlaceholder = () => null;
