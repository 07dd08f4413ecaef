// Registers the editor elements and preloads CodeMirror.
import { loadCodeMirror, createShadowRoot } from './base.js';
import './diff-view.js';
import { CodeEditor } from './code-editor.js';

export { languageOf } from './base.js';

/** Creates and discards a hidden editor to run CodeMirror's one-time initialization. */
function warmUp(m) {
  const host = document.body.appendChild(Object.assign(document.createElement('div'), { className: 'unseen' }));
  const view = new CodeEditor().make(m, createShadowRoot(host));
  view.coordsAtPos(0); // the first layout loads the styles and fonts
  view.destroy();
  host.remove();
}

const whenIdle = globalThis.requestIdleCallback ?? (act => setTimeout(act, 200));

let started = false;

/** Loads and initializes CodeMirror during idle time, so that the first key opens quickly. */
export function loadWhenIdle() {
  if (started) return;
  started = true;
  whenIdle(() => loadCodeMirror().then(m => whenIdle(() => warmUp(m))));
}
