// The <code-editor> element.
import { commonEnds } from '../logic/diff.js';
import { escapeInvisible } from '../logic/invisible.js';
import { editLayout, fromEditable, toEditable } from '../logic/lines.js';
import { baseExtensions, CodeMirrorElement, createShadowRoot, isCodeMirrorLoaded, languageExtension, loadCodeMirror, specialCharacters } from './base.js';

/** In other languages, Tab moves the focus. @param {string} language */
export const indentsWithTab = language => ['yaml', 'yml', 'json', 'xml'].includes(language);

/** Returns the minimal replaced range, which preserves the cursor position outside it. */
function difference(old, text) {
  const { head, tail } = commonEnds(old, text);
  return { from: head, to: old.length - tail, insert: text.slice(head, text.length - tail) };
}

/** Tracks the line ends through edits, undo and redo. @param {import('./base.js').Bundle} m @param {import('../logic/lines.js').Layout} initial */
function trackLayout(m, initial) {
  // A layout fits only the text for which it was recorded.
  /** @type {ReturnType<typeof m.StateEffect.define<typeof initial>>} */
  const set = m.StateEffect.define({ map: (layout, changes) => (changes.empty ? layout : undefined) });
  const field = m.StateField.define({
    create: () => initial,
    update: (old, { changes, effects, startState: { doc }, newDoc }) => {
      let layout = old;
      changes.iterChanges((from, to, newFrom, _, inserted) => {
        layout = editLayout(layout, newDoc.lineAt(newFrom).number - 1, doc.lineAt(to).number - doc.lineAt(from).number, inserted.lines - 1);
      });
      return effects.findLast(effect => effect.is(set))?.value ?? layout;
    },
  });
  const undo = m.invertedEffects.of(({ docChanged, effects, startState }) => (docChanged || effects.some(effect => effect.is(set)) ? [set.of(startState.field(field))] : []));
  return { set, field, extension: [field, undo] };
}

/** CodeMirror's own command rewrites the whitespace around the cursor, so it runs only after the last character of a line with text. */
function breakLine(view) {
  const { state } = view;
  const { from, to } = state.selection.main;
  const before = state.sliceDoc(state.doc.lineAt(from).from, from);
  if (state.readOnly || (before.trim() && to === state.doc.lineAt(to).to)) return false;
  view.dispatch(state.replaceSelection(`\n${/^[ \t]*/.exec(before)?.[0]}`), { userEvent: 'input', scrollIntoView: true });
  return true;
}

/**
 * Replaces the selection on input. Chromium would otherwise copy the old text's color into an inline style, which violates the Content
 * Security Policy.
 * @param {import('./base.js').Bundle} m
 */
const typingOver = m => m.EditorView.domEventHandlers({
  beforeinput: (event, view) => {
    const { state } = view;
    if (event.inputType !== 'insertText' || !event.data || event.isComposing || state.readOnly || state.selection.main.empty) return false;
    view.dispatch(state.replaceSelection(event.data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/**
 * A text editor that preserves the byte order mark and the end of each line. Properties: `value`, `language`, `schema` (for
 * completion) and `fixed` (read-only). Attribute: `label`. Dispatches `edit` when the user changes the text.
 */
export class CodeEditor extends CodeMirrorElement {
  /** With `#layout`, the value while there is no view. */
  #text = '';
  #layout = toEditable('').layout;
  #tracker = /** @type {any} */ (null);
  #language = 'plain';
  /** Compartment that allows changing the language during editing. */
  #colours = /** @type {any} */ (null);
  #undoable = /** @type {any} */ (null);
  #completion = /** @type {any} */ (null);
  /** Serialized JSON; empty if there is no schema. */
  #schema = '';
  #fixed = false;
  #awaited = false;
  /** True while this element applies a value that its owner has set. */
  #replacing = false;
  /** The initial cursor position of a new view. */
  #cursor = 0;
  /** @type {{line: number, column: number, message: string}[]} */
  #marks = [];

  set fixed(fixed) {
    if (fixed === this.#fixed) return;
    this.#fixed = fixed;
    if (this.#textArea) this.#textArea.readOnly = fixed;
    if (!this.view) return;
    this.#remember();
    this.show();
  }

  /** @return {string} */
  get value() {
    const state = this.view?.state;
    return state ? fromEditable(state.sliceDoc(), state.field(this.#tracker.field)) : fromEditable(this.#text, this.#layout);
  }

  #remember(value = this.value) { ({ text: this.#text, layout: this.#layout } = toEditable(value)); }

  set value(text) { this.#replace(text, true); }

  get plain() { return [this.#text]; }

  /** Applies a remote update without adding it to the undo history. */
  receive(text) { this.#replace(text, false); }

  /** Inserts what the user typed before this element existed, and places the cursor after it. @param {string} typed */
  typeAhead(typed) {
    const { text, layout } = toEditable(this.value);
    this.value = fromEditable(typed + text, editLayout(layout, 0, 0, typed.split('\n').length - 1));
    this.#cursor = typed.length;
    this.#textArea?.setSelectionRange(typed.length, typed.length);
    this.dispatchEvent(new CustomEvent('edit', { detail: this.value }));
  }

  #replace(value, byUser) {
    const old = this.value;
    this.#remember(value);
    if (!this.view) this.sketch();
    if (!this.view || old === value) return;
    this.#replacing = true;
    try {
      const changes = difference(this.view.state.sliceDoc(), this.#text);
      this.view.dispatch({ changes, effects: this.#tracker.set.of(this.#layout), annotations: this.#undoable.of(byUser) });
    } finally {
      this.#replacing = false;
    }
  }

  set language(name) {
    if (name === this.#language) return;
    this.#language = name;
    if (this.view) loadCodeMirror().then(m => this.view?.dispatch({ effects: this.#colours.reconfigure(languageExtension(m, this.#language)) }));
    this.#complete();
  }

  /** @param {object|undefined} schema */
  set schema(schema) {
    const text = schema ? JSON.stringify(schema) : '';
    if (text === this.#schema) return;
    this.#schema = text;
    this.#complete();
  }

  async #complete() {
    if (!this.view || !this.#completion) return;
    const [m, { canComplete, completion }] = await Promise.all([loadCodeMirror(), import('./completion.js')]);
    const language = this.#language === 'yml' ? 'yaml' : this.#language;
    const offer = this.#schema && canComplete(language) ? completion(m, language, JSON.parse(this.#schema)) : [];
    this.view?.dispatch({ effects: this.#completion.reconfigure(offer) });
  }

  disconnectedCallback() {
    this.#remember();
    super.disconnectedCallback();
  }

  get #textArea() { return this.shadowRoot?.querySelector('textarea'); }

  /** Shows a text area until CodeMirror has loaded, so that no keystroke is lost. */
  sketch() {
    // A text area cannot track mixed line ends, and hides deceptive characters.
    const fits = new Set(this.#layout.ends).size < 2 && escapeInvisible(this.#text) === this.#text;
    if ((isCodeMirrorLoaded() && !this.#textArea) || !this.isConnected || !fits) return super.sketch();
    const area = this.#textArea ?? this.#createTextArea();
    const { selectionStart, selectionEnd } = area;
    area.value = this.#text;
    area.setSelectionRange(selectionStart, selectionEnd);
    area.oninput = () => {
      this.#text = area.value;
      this.dispatchEvent(new CustomEvent('edit', { detail: this.value }));
    };
  }

  #createTextArea() {
    const area = Object.assign(document.createElement('textarea'), {
      readOnly: this.#fixed, spellcheck: false, autocapitalize: 'off', ariaLabel: this.getAttribute('label'),
    });
    area.addEventListener('compositionstart', () => {
      this.composition = new Promise(resolve => ['compositionend', 'blur'].forEach(type => area.addEventListener(type, resolve, { once: true })));
    });
    const { box } = createShadowRoot(this);
    box.classList.add('plain');
    return box.appendChild(area);
  }

  /** Transfers the focus and the selection from the text area. */
  mount(m) {
    const area = this.#textArea;
    const focused = area && this.shadowRoot?.activeElement === area;
    super.mount(m);
    this.#cursor = 0;
    if (!focused) return;
    this.view.dispatch({ selection: { anchor: area.selectionStart, head: area.selectionEnd }, scrollIntoView: true });
    this.view.focus();
  }

  /** Focuses the editor, deferring until it accepts input. */
  focus() {
    const input = this.view ?? this.#textArea;
    this.#awaited = !input;
    input?.focus();
  }

  /** Opens the search panel. */
  find() { loadCodeMirror().then(m => this.view && m.openSearchPanel(this.view)); }

  /** Displays validation errors. @param {{line: number, column: number, message: string}[]} found */
  set marks(found) {
    this.#marks = found;
    if (this.view) loadCodeMirror().then(m => this.#mark(m));
  }

  #mark(m) {
    if (!this.view) return;
    const { doc } = this.view.state;
    const marks = this.#marks.filter(one => one.line > 0 && one.line <= doc.lines).map(({ line, column, message }) => {
      const at = doc.line(line);
      const from = Math.min(at.to, at.from + Math.max(0, column - 1));
      return { from, to: Math.max(from, at.to), severity: 'error', message };
    });
    this.view.dispatch(m.setDiagnostics(this.view.state, marks));
  }

  /** @param {{line: number, column: number}} place 1-based */
  goTo({ line, column }) {
    if (!this.view) return;
    const at = this.view.state.doc.line(Math.min(line, this.view.state.doc.lines));
    this.view.dispatch({ selection: { anchor: Math.min(at.to, at.from + Math.max(0, column - 1)) }, scrollIntoView: true });
    this.view.focus();
  }

  make(m, { root, box }) {
    // The text area does not update the layout when it adds or deletes lines.
    this.#remember(fromEditable(this.#text, this.#layout));
    this.#tracker = trackLayout(m, this.#layout);
    this.#colours = new m.Compartment();
    this.#completion = new m.Compartment();
    if (this.#schema) queueMicrotask(() => this.#complete());
    this.#undoable = m.Transaction.addToHistory;
    const changed = m.EditorView.updateListener.of(update => {
      const [before, after] = [update.startState, update.state].map(state => state.field(this.#tracker.field));
      if ((update.docChanged || before !== after) && !this.#replacing) this.dispatchEvent(new CustomEvent('edit', { detail: this.value }));
    });
    const { run, shift } = m.indentWithTab;
    const tab = { key: 'Tab', run: view => indentsWithTab(this.#language) && run(view), shift: view => indentsWithTab(this.#language) && shift(view) };
    if (this.#awaited) queueMicrotask(() => this.focus());
    return new m.EditorView({
      doc: this.#text, selection: { anchor: Math.min(this.#cursor, this.#text.length) }, root, parent: box,
      extensions: [
        ...baseExtensions(m), this.#tracker.extension, specialCharacters(m, false), this.#colours.of(languageExtension(m, this.#language)), this.#completion.of([]), m.history(), m.indentOnInput(),
        m.foldGutter(), m.lintGutter(), m.highlightActiveLine(), m.search({ top: true }), typingOver(m),
        m.keymap.of([{ key: 'Enter', run: breakLine, shift: breakLine }, ...m.defaultKeymap, ...m.historyKeymap, ...m.foldKeymap, ...m.searchKeymap, ...m.lintKeymap, tab]),
        m.EditorView.contentAttributes.of({ 'aria-label': this.getAttribute('label') ?? '' }), changed,
        m.EditorState.readOnly.of(this.#fixed),
      ],
    });
  }
}

customElements.define('code-editor', CodeEditor);
