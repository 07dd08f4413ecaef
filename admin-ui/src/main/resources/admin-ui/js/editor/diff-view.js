// The <diff-view> element.
import { lineEndsIn } from '../logic/lines.js';
import { baseExtensions, CodeMirrorElement, languageExtension, specialCharacters } from './base.js';

/** Approximate line height. */
const LINE_PX = 20;

/**
 * Side-by-side diff with the old text on the left. Property `texts`: {before, after, language}. The `below` event reports the number of
 * changes under the viewport.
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
    // if the line endings differ, split on LF only so that the CRs are visible
    const ends = new Set([before, after].flatMap(lineEndsIn));
    const end = ends.size === 1 ? [...ends][0] : '\n';
    const side = (doc, label) => ({
      doc,
      extensions: [m.EditorState.lineSeparator.of(end), ...baseExtensions(m), specialCharacters(m, true), languageExtension(m, language), m.EditorState.readOnly.of(true), m.EditorView.editable.of(false),
        m.EditorView.contentAttributes.of({ 'aria-label': this.getAttribute(label) ?? '', tabindex: '0', role: 'textbox',
          'aria-multiline': 'true', 'aria-readonly': 'true' })],
    });
    const view = new m.MergeView({
      a: side(before, 'label-before'), b: side(after, 'label-after'), parent: box, root,
      highlightChanges: true, gutter: true, collapseUnchanged: { margin: 3, minSize: 6 },
    });
    const update = () => this.dispatchEvent(new CustomEvent('below', { detail: { below: this.#below().length, all: view.chunks.length } }));
    const resized = new ResizeObserver(update);
    resized.observe(box);
    resized.observe(view.dom);
    box.addEventListener('scroll', update, { passive: true });
    return { view, box, destroy: () => { resized.disconnect(); view.destroy(); } };
  }

  /** Offset of each change from the top of the viewport, in pixels. */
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

  /** Scrolls to the first change that starts after the first few visible lines. */
  showNext() {
    const next = this.#tops().find(top => top > 3 * LINE_PX);
    if (next) this.view.box.scrollBy({ top: next - 2 * LINE_PX });
  }
}

customElements.define('diff-view', DiffView);
