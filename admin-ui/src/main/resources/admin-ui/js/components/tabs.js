// Tabs whose choice is a part of the address.
import { html } from '../../vendor/ui.js';
import { route, setQuery } from '../state.js';

/**
 * The tab that the address names, or the first.
 * @param {string[]} names
 */
export const currentTab = names => names.find(name => name === route.value.query.get('tab')) ?? names[0];

/** @param tabs each with name, text, and perhaps a count @param children what stands behind them */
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
