import { html } from '../../vendor/ui.js';
import { escapeInvisible } from '../logic/invisible.js';

/**
 * A key or property name that wraps after a dot or a slash instead of inside a word.
 * @param {{name: string}} props
 */
export const KeyName = ({ name }) =>
  escapeInvisible(name)
    .split(/(?<=[./])/)
    .map((segment, i) => (i ? html`<wbr />${segment}` : segment));
