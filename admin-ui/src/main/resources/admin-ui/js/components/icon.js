import { h } from '../../vendor/ui.js';
import { icons } from './icons.js';

/** @param {{name: keyof typeof icons, label?: string}} props an icon without a label is decorative */
export const Icon = ({ name, label }) => h('svg', {
  class: 'icon', viewBox: '0 0 24 24', role: label ? 'img' : undefined, 'aria-label': label, 'aria-hidden': label ? undefined : 'true',
}, /** @type {[string, object][]} */ (icons[name]).map(([tag, attributes]) => h(tag, attributes)));
