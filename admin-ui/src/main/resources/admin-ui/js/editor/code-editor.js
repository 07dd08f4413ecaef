// The <code-editor> element.
import { lineEnd } from '../logic/content.js';
import { escapeInvisible } from '../logic/invisible.js';
import { baseExtensions, CodeMirrorElement, createShadowRoot, isCodeMirrorLoaded, languageExtension, loadCodeMirror, specialCharacters } from './base.js';

const MARK = '\uFEFF';

/** In other languages, Tab moves the focus. @param {string} language */
export const indentsWithTab = language => ['yaml', 'yml', 'json', 'xml'].includes(language);

/** A text area would normalize mixed line endings and hide deceptive characters. */
const fitsTextArea = text => text.replace(/\r\n?|\n/g, lineEnd(text)) === text && escapeInvisible(text) === text;

/** Returns the minimal replaced range, which preserves the cursor position outside it. */
function difference(old, text) {
  let from = 0;
  while (from < old.length && from < text.length && old[from] === text[from]) from++;
  let tail = 0;
  while (tail < Math.min(old.length, text.length) - from && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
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
 * A text editor that preserves a byte order mark but does not expose it for editing. Properties: `value`, `language`, `schema` (for
 * completion) and `fixed` (read-only). Attribute: `label`. Dispatches `edit` when the user changes the text.
 */
export class CodeEditor extends CodeMirrorElement {
  /** Excludes the byte order mark, which is stored in `#start`. */
  #text = '';
  #start = '';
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
    this.#text = this.#written;
    this.show();
  }

  get value() { return this.#start + this.#written; }

  get #written() { return this.view ? this.view.state.sliceDoc() : this.#text; }

  set value(text) { this.#replace(text, true); }

  get plain() { return [this.#text]; }

  /** Applies a remote update without adding it to the undo history. */
  receive(text) { this.#replace(text, false); }

  /** Inserts what the user typed before this element existed, and places the cursor after it. @param {string} typed */
  typeAhead(typed) {
    this.value = this.#start + typed.replaceAll('\n', lineEnd(this.#written)) + this.#written;
    this.#cursor = typed.length;
    this.#textArea?.setSelectionRange(typed.length, typed.length);
    this.dispatchEvent(new CustomEvent('edit', { detail: this.value }));
  }

  #replace(value, byUser) {
    const old = this.#written;
    this.#start = value.startsWith(MARK) ? MARK : '';
    const text = value.slice(this.#start.length);
    this.#text = text;
    if (!this.view) this.sketch();
    if (!this.view || old === text) return;
    if (lineEnd(text) !== this.view.state.lineBreak) this.show();
    else {
      // CodeMirror counts a line separator as one position
      const changes = this.view.state.lineBreak === '\n' ? difference(old, text)
        : { from: 0, to: this.view.state.doc.length, insert: text };
      this.#replacing = true;
      try {
        this.view.dispatch({ changes, annotations: this.#undoable.of(byUser) });
      } finally {
        this.#replacing = false;
      }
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
    this.#text = this.#written;
    super.disconnectedCallback();
  }

  get #textArea() { return this.shadowRoot?.querySelector('textarea'); }

  /** Shows a text area until CodeMirror has loaded, so that no keystroke is lost. */
  sketch() {
    if ((isCodeMirrorLoaded() && !this.#textArea) || !this.isConnected || !fitsTextArea(this.#text)) return super.sketch();
    const area = this.#textArea ?? this.#createTextArea();
    const { selectionStart, selectionEnd } = area;
    const end = lineEnd(this.#text);
    area.value = this.#text;
    area.setSelectionRange(selectionStart, selectionEnd);
    area.oninput = () => {
      this.#text = area.value.replaceAll('\n', end);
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
    const end = lineEnd(this.#text);
    this.#colours = new m.Compartment();
    this.#completion = new m.Compartment();
    if (this.#schema) queueMicrotask(() => this.#complete());
    this.#undoable = m.Transaction.addToHistory;
    const changed = m.EditorView.updateListener.of(update => {
      if (!update.docChanged || this.#replacing) return;
      this.dispatchEvent(new CustomEvent('edit', { detail: this.#start + update.state.sliceDoc() }));
    });
    const { run, shift } = m.indentWithTab;
    const tab = { key: 'Tab', run: view => indentsWithTab(this.#language) && run(view), shift: view => indentsWithTab(this.#language) && shift(view) };
    if (this.#awaited) queueMicrotask(() => this.focus());
    return new m.EditorView({
      doc: this.#text, selection: { anchor: Math.min(this.#cursor, this.#text.replaceAll(end, '\n').length) }, root, parent: box,
      extensions: [
        ...baseExtensions(m, end), specialCharacters(m, false), this.#colours.of(languageExtension(m, this.#language)), this.#completion.of([]), m.history(), m.indentOnInput(),
        m.foldGutter(), m.lintGutter(), m.highlightActiveLine(), m.search({ top: true }), typingOver(m),
        m.keymap.of([...m.defaultKeymap, ...m.historyKeymap, ...m.foldKeymap, ...m.searchKeymap, ...m.lintKeymap, tab]),
        m.EditorView.clipboardInputFilter.of(text => text.replace(/\r\n?|\n/g, end)),
        m.EditorView.contentAttributes.of({ 'aria-label': this.getAttribute('label') ?? '' }), changed,
        m.EditorState.readOnly.of(this.#fixed),
      ],
    });
  }
}

customElements.define('code-editor', CodeEditor);
