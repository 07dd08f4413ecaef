// Registers the editor elements and preloads CodeMirror.
import { loadCodeMirror, createShadowRoot } from './base.js';
import './diff-view.js';
import { CodeEditor } from './code-editor.js';

export { languageOf } from './base.js';

/** Creates and discards a hidden editor to run CodeMirror's one-time initialization. */
function warmUp(m) {
  const host = new CodeEditor();
  host.make(m, createShadowRoot(host)).destroy();
}

const whenIdle = globalThis.requestIdleCallback ?? (act => setTimeout(act, 200));

let begun = false;

/** Loads and initializes CodeMirror during idle time, so that the first key opens quickly. */
export function loadWhenIdle() {
  if (begun) return;
  begun = true;
  whenIdle(() => loadCodeMirror().then(m => whenIdle(() => warmUp(m))));
}
