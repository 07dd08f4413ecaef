// Two texts side by side.
import { lineEnd } from '../logic/content.js';
import { baseExtensions, languageExtension, CodeMirrorElement } from './base.js';

/** Of a line in both classes, more or less. */
const LINE_PX = 20;

/**
 * Two texts side by side, old on the left. Property `texts`: {before, after, language}. Event `below`: how many changes lie below
 * what can be seen; `showNext()` shows the first of them, `showPrevious()` the last one above.
 */
class DiffView extends CodeMirrorElement {
  #texts = { before: '', after: '', language: 'plain' };

  set texts(texts) {
    const same = ['before', 'after', 'language'].every(x => texts[x] === this.#texts[x]);
    this.#texts = texts;
    if (this.isConnected && !same) this.show();
  }

  get plain() { return [this.#texts.before, this.#texts.after]; }

  make(m, { root, box }) {
    const { before, after, language } = this.#texts;
    // texts that end their lines differently are compared so that it is seen
    const ends = new Set([before, after].filter(text => text.includes('\n')).map(lineEnd));
    const end = ends.size === 1 ? [...ends][0] : '\n';
    const side = (doc, label) => ({
      doc,
      extensions: [...baseExtensions(m, end), languageExtension(m, language), m.EditorState.readOnly.of(true), m.EditorView.editable.of(false),
        m.EditorView.contentAttributes.of({ 'aria-label': this.getAttribute(label) ?? '', tabindex: '0', role: 'textbox',
          'aria-multiline': 'true', 'aria-readonly': 'true' })],
    });
    const view = new m.MergeView({
      a: side(before, 'label-before'), b: side(after, 'label-after'), parent: box, root,
      highlightChanges: true, gutter: true, collapseUnchanged: { margin: 3, minSize: 6 },
    });
    const tell = () => this.dispatchEvent(new CustomEvent('below', { detail: { below: this.#below().length, all: view.chunks.length } }));
    const resized = new ResizeObserver(tell);
    resized.observe(box);
    resized.observe(view.dom);
    box.addEventListener('scroll', tell, { passive: true });
    return { view, box, destroy: () => { resized.disconnect(); view.destroy(); } };
  }

  /** Where the changes begin, in pixels from the top of what can be seen. */
  #tops() {
    if (!this.view) return [];
    const { view, box } = this.view;
    const { top } = box.getBoundingClientRect();
    const topOf = (side, at) => side.documentTop + side.lineBlockAt(Math.min(at, side.state.doc.length)).top;
    return view.chunks.map(chunk => Math.max(topOf(view.a, chunk.fromA), topOf(view.b, chunk.fromB)) - top);
  }

  #below() { return this.#tops().filter(top => top > this.view.box.clientHeight - LINE_PX); }

  showPrevious() {
    const last = this.#tops().findLast(top => top < LINE_PX);
    if (last !== undefined) this.view.box.scrollBy({ top: last - 2 * LINE_PX });
  }

  /** The first that begins below the second line that is seen. */
  showNext() {
    const next = this.#tops().find(top => top > 3 * LINE_PX);
    if (next) this.view.box.scrollBy({ top: next - 2 * LINE_PX });
  }
}

customElements.define('diff-view', DiffView);
