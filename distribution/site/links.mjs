// Checks the links of the built site.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const ORIGIN = "https://site.invalid";

/**
 * Returns a message for each internal link, image or script of a page whose file or anchor is missing. Javadoc is
 * checked only as a target.
 *
 * @param {string} directory the built site
 * @param {string} base the URL path under which the site is served
 */
export function brokenLinks(directory, base) {
  /** @type {Map<string, string>} */
  const texts = new Map();
  /** @param {string} file */
  const html = (file) => {
    const text = texts.get(file) ?? readFileSync(join(directory, file), "utf8");
    texts.set(file, text);
    return text;
  };
  /** @param {URL} url */
  const exists = (url) => {
    const file = decodeURI(url.pathname).slice(base.length).replace(/(?<=^|\/)$/, "index.html");
    if (!url.pathname.startsWith(base) || !existsSync(join(directory, file))) return false;
    return !url.hash || html(file).includes(` id="${decodeURIComponent(url.hash.slice(1))}"`);
  };
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((page) => page.endsWith(".html") && !page.startsWith("javadoc/"))
    .flatMap((page) =>
      Array.from(html(page).matchAll(/<[a-z][^<>]* (?:href|src)="([^"]*)"/g), ([, href]) => href)
        .filter((href) => {
          const url = new URL(href, ORIGIN + base + page);
          return url.origin === ORIGIN && !exists(url);
        })
        .map((href) => `${page} links to '${href}', which does not exist on the site`),
    );
}
