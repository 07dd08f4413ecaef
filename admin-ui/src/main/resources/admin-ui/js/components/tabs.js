// Tabs whose selection is stored in the URL.
import { html } from '../../vendor/ui.js';
import { route, setQuery } from '../state.js';

/**
 * Returns the tab specified by the URL, or the first.
 * @param {string[]} names
 */
export const currentTab = names => names.find(name => name === route.value.query.get('tab')) ?? names[0];

/** @param tabs each with a name, a text and an optional count @param children rendered after the tabs */
export function Tabs({ tabs, shown, children }) {
  const onKeyDown = event => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    const next = tabs.at((tabs.findIndex(tab => tab.name === shown) + step) % tabs.length);
    setQuery({ tab: next.name === tabs[0].name ? '' : next.name });
    document.getElementById(`tab-${next.name}`)?.focus();
  };
  return html`<div class="tabs"><div role="tablist" onKeyDown=${onKeyDown}>
      ${tabs.map((tab, i) => html`<button type="button" role="tab" id=${`tab-${tab.name}`} aria-selected=${String(tab.name === shown)}
        aria-controls=${`panel-${tab.name}`} tabindex=${tab.name === shown ? 0 : -1}
        onClick=${() => setQuery({ tab: i === 0 ? '' : tab.name })}>${tab.text}${tab.count ? html` <span class="count">${tab.count}</span>` : ''}</button>`)}
    </div><span class="spacer"></span>${children}</div>`;
}
