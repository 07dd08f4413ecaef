// The elements that show texts, and a way to have them ready before the reader's first click.
import { loadCodeMirror, createShadowRoot } from './base.js';
import './diff-view.js';
import { CodeEditor } from './code-editor.js';

export { languageOf } from './base.js';

/** An editor that nobody sees: what all of them need is made with the first. */
function warmUp(m) {
  const host = new CodeEditor();
  host.make(m, createShadowRoot(host)).destroy();
}

const whenIdle = globalThis.requestIdleCallback ?? (act => setTimeout(act, 200));

let begun = false;

/** Spares the reader's first click what can be done before it, a piece at a time, once. */
export function loadWhenIdle() {
  if (begun) return;
  begun = true;
  whenIdle(() => loadCodeMirror().then(m => whenIdle(() => warmUp(m))));
}
