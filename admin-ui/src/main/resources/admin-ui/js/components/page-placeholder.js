import { html } from '../../vendor/ui.js';
import { ListState } from './list.js';

/** Shown while a page is loading, or if loading failed. */
export const PagePlaceholder = ({ title, error, refresh }) => html`<div class="page"><h1>${title}</h1><${ListState} error=${error} refresh=${refresh} /></div>`;
