// Derives the navigation from the documentation index, which is the only list of pages.
import { INDEX, locate, parse, read, resolve } from "./pages.mjs";

/** @typedef {{ text: string, link: string }} Item */

/** @param {string} file */
const title = (file) => /^# (.+)/m.exec(read(file))?.[1] ?? file;

/** Returns a group for each heading of the index, with the first link of each row, and a group of all Chinese pages. */
export function navigation() {
  /** @type {{ text: string, collapsed: boolean, items: Item[] }[]} */
  const groups = [];
  /** @type {Item[]} */
  const chinese = [{ text: "项目简介", link: locate("README.zh.md").url }];
  const tokens = parse(read(INDEX));
  let listed = true;
  tokens.forEach((token, at) => {
    if (token.type === "heading_open" && token.tag !== "h1") {
      groups.push({ text: tokens[at + 1].content, collapsed: groups.length > 0, items: [] });
    } else if (token.type === "tr_open") {
      listed = false;
    }
    token.children?.forEach((child, index, siblings) => {
      const target = child.type === "link_open" ? resolve(INDEX, String(child.attrGet("href"))) : undefined;
      if (target?.file.endsWith(".zh.md")) {
        chinese.push({ text: title(target.file), link: target.url });
      } else if (target && !listed) {
        groups.at(-1)?.items.push({ text: siblings[index + 1].content, link: target.url + target.hash });
        listed = true;
      }
    });
  });
  return [...groups, { text: "中文", collapsed: true, items: chinese }];
}
