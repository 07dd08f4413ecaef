import { useEffect, useRef, useState } from '../../vendor/ui.js';

/**
 * What is asked for one line of a long list as soon as the reader can see it: null until it is there, and if there is none.
 * @param {(() => Promise<any>)|null} ask null if there is nothing to ask
 * @return {[element: any, found: any]} the element of the line
 */
export function useLoadWhenVisible(ask) {
  const element = useRef(/** @type {any} */ (null));
  const [found, setFound] = useState(/** @type {any} */ (null));
  useEffect(() => {
    if (!ask) return undefined;
    let gone = false;
    const observer = new IntersectionObserver(seen => {
      if (!seen.some(one => one.isIntersecting)) return;
      observer.disconnect();
      ask().then(answer => gone || setFound(answer), () => {}); // the line says enough without
    });
    observer.observe(element.current);
    return () => { gone = true; observer.disconnect(); };
  }, [Boolean(ask)]);
  return [element, found];
}
