// CodeMirror wrapped in custom elements. Each uses a shadow root with constructed style sheets, because the Content Security Policy blocks
// the inline styles that CodeMirror would otherwise add. The bundle is larger than the rest of the UI, so it loads only after the first
// interaction.
import { firstInteraction } from '../api.js';
import { t } from '../i18n.js';
import { escapeInvisible, INVISIBLE, revealInvisible, symbolOf } from '../logic/invisible.js';

/** @typedef {typeof import('../../vendor/editor.js')} Bundle */

/** @type {Promise<Bundle>|undefined} */
let loading;
let loaded = false;
export const isCodeMirrorLoaded = () => loaded;
export const loadCodeMirror = () => (loading ??= firstInteraction.then(() => import('../../vendor/editor.js')).then(m => { loaded = true; return m; }));

const LANGUAGES = {
  json: m => m.json(), yaml: m => m.yaml(), yml: m => m.yaml(), xml: m => m.xml(),
  properties: m => m.StreamLanguage.define(m.properties), conf: m => m.StreamLanguage.define(m.properties),
  toml: m => m.StreamLanguage.define(m.toml), sh: m => m.StreamLanguage.define(m.shell),
};

/** Detects the language from the key's extension, or else from the content. */
export function languageOf(key, text) {
  const ending = key.includes('.') ? key.split('.').at(-1).toLowerCase() : '';
  if (ending in LANGUAGES) return ending;
  return /^\s*[{[]/.test(text) ? 'json' : 'plain';
}

/** Created once, like the languages, because CodeMirror never removes an extension's style sheet. */
let looks;
const look = m => (looks ??= [
  m.syntaxHighlighting(m.HighlightStyle.define([
    { tag: m.tags.keyword, color: 'light-dark(#7722cc, #d0a8ff)' },
    { tag: [m.tags.string, m.tags.special(m.tags.string)], color: 'light-dark(#085a30, #8fd6a4)' },
    { tag: [m.tags.number, m.tags.bool, m.tags.null], color: 'light-dark(#7d3f00, #f0b070)' },
    { tag: [m.tags.propertyName, m.tags.definition(m.tags.propertyName), m.tags.tagName, m.tags.attributeName],
      color: 'light-dark(#0b5394, #8fc1ff)' },
    { tag: m.tags.comment, color: 'light-dark(#445049, #b0bdb7)', fontStyle: 'italic' },
  ])),
  m.EditorView.theme({
    '&': { height: '100%', fontSize: '13px', backgroundColor: 'transparent', color: 'inherit' },
    '.cm-scroller': { fontFamily: 'var(--mono)', overflow: 'auto' },
    '.cm-gutters': { backgroundColor: 'var(--side)', color: 'var(--quiet)', border: 'none' },
    '.cm-panels': { backgroundColor: 'var(--side)', color: 'inherit', fontFamily: 'var(--sans)' },
    '.cm-panels.cm-panels-top': { borderBottom: '1px solid var(--line)' },
    '.cm-panel.cm-search': { padding: '6px 28px 6px 8px', fontSize: '13px' },
    '.cm-panel.cm-search label': { fontSize: '12px', display: 'inline-flex', alignItems: 'center', gap: '4px' },
    '.cm-textfield, .cm-button': {
      background: 'var(--bg)', color: 'inherit', border: '1px solid var(--edge)', borderRadius: '6px', fontSize: '13px', padding: '3px 8px', margin: '2px',
    },
    '.cm-panel.cm-search [name=close]': { color: 'inherit', fontSize: '18px', right: '8px', top: '6px' },
    '.cm-tooltip': { backgroundColor: 'var(--bg)', color: 'inherit', border: '1px solid var(--line)', borderRadius: '6px' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', maxWidth: 'min(480px, 90vw)' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--chosen)', color: 'inherit' },
    '.cm-completionDetail': { color: 'var(--quiet)', fontStyle: 'normal' },
    '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '600' },
    '.cm-tooltip.cm-completionInfo': { padding: '6px 8px', maxWidth: '300px', whiteSpace: 'pre-wrap' },
    '& .cm-content .cm-collapsedLines::before, & .cm-content .cm-collapsedLines::after': { content: 'none' }, // many fonts lack the default symbol
    '.cm-diagnostic': { padding: '4px 8px' },
    '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'light-dark(#00000008, #ffffff0a)' },
    '.cm-specialChar': { color: 'var(--bad)' },
    '.cm-cursor': { borderLeftColor: 'currentColor' },
    '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
      backgroundColor: 'light-dark(#bfe3d8, #2d5548) !important',
    },
    '&.cm-merge-a .cm-changedLine': { backgroundColor: 'light-dark(#fde8e6, #3a1f1d) !important' },
    '&.cm-merge-a .cm-changedText': { background: 'light-dark(#fbcdc8, #6e2823) !important' },
    '&.cm-merge-b .cm-changedLine': { backgroundColor: 'light-dark(#e1f5e8, #16301f) !important' },
    '&.cm-merge-b .cm-changedText': { background: 'light-dark(#b4e8c7, #1c5232) !important' },
  }),
]);

/** Translations of CodeMirror's built-in labels. */
const phrases = () => ({
  '$ unchanged lines': t('diff.unchanged', { n: '$' }), Find: t('find.find'), Replace: t('find.replace'), next: t('find.next'),
  previous: t('find.previous'), all: t('find.all'), 'match case': t('find.case'), regexp: t('find.regexp'), 'by word': t('find.word'),
  replace: t('find.replace.one'), 'replace all': t('find.replace.all'), close: t('close'),
});

/** Shows invisible characters as lists do. @param {Bundle} m @param {boolean} trailingSpaces also mark these, which would be distracting while typing */
export const specialCharacters = (m, trailingSpaces) => m.highlightSpecialChars({
  addSpecialChars: new RegExp(`${INVISIBLE.source}${trailingSpaces ? '| (?= {0,80}$)' : ''}`, 'gu'),
  render: code => Object.assign(document.createElement('span'), { className: 'cm-specialChar', textContent: symbolOf(String.fromCodePoint(code)) }),
});

export const baseExtensions = m => [
  m.EditorState.phrases.of(phrases()),
  m.lineNumbers(), m.drawSelection(), m.bracketMatching(), m.EditorView.lineWrapping,
  ...look(m),
];

const defined = new Map();

export function languageExtension(m, language) {
  if (!defined.has(language)) defined.set(language, LANGUAGES[language]?.(m) ?? []);
  return defined.get(language);
}

const SKETCHED = 1000;

export const createShadowRoot = host => {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(':host{display:block} .box{height:100%;max-height:inherit;overflow:auto} .plain{display:flex} .plain>textarea{border:0;outline:0;resize:none;background:none;color:inherit;field-sizing:content} .plain>*{flex:1;margin:0;padding:4px 6px 4px 48px;font:13px/1.4 var(--mono);white-space:pre-wrap;overflow-wrap:anywhere} .old{background:var(--bad-bg)} .new{background:var(--ok-bg)} .cm-mergeView,.cm-mergeViewEditors{min-height:100%}');
  root.adoptedStyleSheets = [sheet];
  const box = document.createElement('div');
  box.className = 'box';
  root.replaceChildren(box);
  return { root, box };
};

/** Base class that creates its view once CodeMirror has loaded and destroys it on disconnect. */
export class CodeMirrorElement extends HTMLElement {
  /** @type {any} */
  view = null;
  /** Pending while an input method composes text in the placeholder, which must not be replaced until then. @type {Promise<unknown>|undefined} */
  composition;
  #turn = 0;

  connectedCallback() { this.show(); }

  disconnectedCallback() {
    this.#turn++;
    this.composition = undefined;
    this.view?.destroy();
    this.view = null;
    this.shadowRoot?.replaceChildren();
  }

  /** @param {Bundle} _m @param {{root: ShadowRoot, box: HTMLElement}} _place @return {{destroy: () => void}} */
  make(_m, _place) { throw new Error('subclasses must implement make()'); }

  /** @return {string[]} */
  get plain() { return []; }

  /** Shows plain text until CodeMirror has loaded. For a diff, shows the first lines and highlights those missing from the other side. */
  sketch() {
    if (loaded || !this.isConnected) return;
    const { box } = createShadowRoot(this);
    box.classList.add('plain');
    this.onpointerdown = () => this.view || this.focus();
    const [first, second] = this.plain;
    const element = (textContent, className = '') => Object.assign(document.createElement('div'), { textContent, className });
    if (second === undefined) return box.append(element(escapeInvisible(first)));
    const sides = [first, second].map(text => text.split('\n', SKETCHED));
    const marks = ['old', 'new'];
    sides.forEach((lines, i) => {
      const other = new Set(sides[1 - i]);
      const side = element('');
      side.append(...lines.map(line => element(revealInvisible(line.replace(/^[ \t]+/, '')).padStart(line.length) || ' ', other.has(line) ? '' : marks[i])));
      box.append(side);
    });
  }

  /** Re-creates the view. If calls overlap, the last one wins. */
  async show() {
    const generation = ++this.#turn;
    this.sketch();
    const m = await loadCodeMirror();
    await this.composition;
    if (generation !== this.#turn || !this.isConnected) return;
    this.mount(m);
  }

  /** Replaces the placeholder or the previous view. @param {Bundle} m */
  mount(m) {
    this.view?.destroy();
    this.view = this.make(m, createShadowRoot(this));
  }
}
