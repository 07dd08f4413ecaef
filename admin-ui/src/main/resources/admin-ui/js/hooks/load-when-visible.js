import { useEffect, useRef, useState } from '../../vendor/ui.js';

/**
 * Loads data for a list item when it scrolls into view. The data is null until then.
 * @param {(() => Promise<any>)|null} load null to load nothing
 * @return {[element: any, found: any]} a ref for the item, and the data
 */
export function useLoadWhenVisible(load) {
  const element = useRef(/** @type {any} */ (null));
  const [found, setFound] = useState(/** @type {any} */ (null));
  useEffect(() => {
    if (!load) return undefined;
    let gone = false;
    const observer = new IntersectionObserver(seen => {
      if (!seen.some(one => one.isIntersecting)) return;
      observer.disconnect();
      load().then(answer => gone || setFound(answer), () => {}); // the data is optional
    });
    observer.observe(element.current);
    return () => { gone = true; observer.disconnect(); };
  }, [Boolean(load)]);
  return [element, found];
}
