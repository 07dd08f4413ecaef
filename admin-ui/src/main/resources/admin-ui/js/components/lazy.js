// Parts of a page that are fetched when they are first shown.
import { html, useEffect, useState } from '../../vendor/ui.js';
import { toast } from '../state.js';
import { Skeleton } from './skeleton.js';

/**
 * @param {() => Promise<any>} load gives the component
 * @param {() => any} Meanwhile is shown until then
 */
export function lazy(load, Meanwhile = Skeleton) {
  let known = null;
  return function Later(props) {
    const [Part, setPart] = useState(() => known);
    useEffect(() => {
      if (!Part) load().then(found => { known = found; setPart(() => found); }, e => toast(e.message, 'bad'));
    }, []);
    return Part ? html`<${Part} ...${props} />` : html`<${Meanwhile} />`;
  };
}

/** For dialogs: nothing stands where they will open. */
export const NoPlaceholder = () => null;
