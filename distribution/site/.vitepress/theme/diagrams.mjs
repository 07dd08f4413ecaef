// Renders Mermaid diagrams in the browser. The library is part of the site, and only pages with a diagram load it.
import library from "@mermaid-js/tiny/dist/mermaid.tiny.js?url";

/** @typedef {{ initialize(options: object): void, render(id: string, text: string): Promise<{ svg: string }> }} Mermaid */

/** A diagram scrolls sideways instead of shrinking further. */
const SCALE_MIN = 0.5;

/** @type {Promise<Mermaid> | undefined} */
let loading;
let drawn = 0;

/** @returns {Promise<Mermaid>} */
function load() {
  return new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement("script"), { src: library });
    script.addEventListener("load", () => resolve(Reflect.get(window, "mermaid")));
    script.addEventListener("error", () => {
      loading = undefined;
      reject(new Error(`cannot load ${library}`));
    });
    document.head.append(script);
  });
}

/**
 * Draws the diagrams of the current page. A diagram that cannot be drawn keeps showing its source.
 *
 * @param {boolean} dark
 */
export async function drawDiagrams(dark) {
  const diagrams = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".VPDoc .diagram"));
  for (const diagram of diagrams) {
    const mermaid = await (loading ??= load());
    mermaid.initialize({
      startOnLoad: false,
      suppressErrorRendering: true,
      theme: dark ? "dark" : "neutral",
      // Narrower than the defaults, so that four participants fit on a phone.
      sequence: { diagramMarginX: 4, actorMargin: 16, width: 100 },
    });
    diagram.dataset.source ??= diagram.textContent ?? "";
    diagram.innerHTML = (await mermaid.render(`diagram-${drawn++}`, diagram.dataset.source)).svg;
    const svg = /** @type {SVGSVGElement} */ (diagram.firstElementChild);
    svg.style.minWidth = `${svg.viewBox.baseVal.width * SCALE_MIN}px`;
  }
}
