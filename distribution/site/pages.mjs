// Maps files of the repository to pages of the site. The site contains every file that is reachable by links from the
// README, so a link that works in the repository also works on the site.
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { posix as path } from "node:path";
import { fileURLToPath } from "node:url";
import MarkdownIt from "markdown-it";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
export const STAGED = path.join(ROOT, "distribution/site/target/pages");
export const JAVADOC = path.join(ROOT, "target/reports/apidocs");
export const OUTPUT = path.join(ROOT, "target/docs");
export const BASE = process.env.LATCHKEY_DOCS_BASE ?? "/";
export const INDEX = "docs/README.md";
export const LOGO = "admin-ui/src/main/resources/admin-ui/favicon.svg";

/** The pages at which the search for links starts, with their routes. */
const ENTRIES = new Map([
  ["README.md", "index"],
  ["README.zh.md", "index.zh"],
  [INDEX, "contents"],
]);
const IMAGE = /\.(png|jpe?g|gif|svg|webp)$/;
/** Highlighting a larger file takes seconds and produces megabytes of HTML. */
const HIGHLIGHTED_CHARACTERS_MAX = 30_000;
const LANGUAGES = new Set(["java", "json", "mjs", "mts", "py", "sh", "ts", "xml", "yaml", "yml"]);

const markdown = new MarkdownIt({ html: true });

/** @typedef {{ file: string, kind: "page" | "source" | "directory" | "image" | "javadoc", url: string }} Target */

/** @param {string} file relative to the repository */
export const read = (file) => readFileSync(path.join(ROOT, file), "utf8");

/** @param {string} text */
export const parse = (text) => markdown.parse(text, {});

/**
 * Returns the place of a file or directory on the site.
 *
 * @param {string} file relative to the repository
 * @returns {Target}
 */
export function locate(file) {
  // VitePress skips names that start with a dot.
  const route = ENTRIES.get(file) ?? `repository/${file}`.replace(/^repository\/docs\//, "").replaceAll("/.", "/_");
  if (statSync(path.join(ROOT, file)).isDirectory()) {
    const javadoc = `${file.split("/src/main/java/")[1]}/package-summary.html`;
    const readme = path.join(file, "README.md");
    if (existsSync(path.join(JAVADOC, javadoc))) return { file, kind: "javadoc", url: `/javadoc/${javadoc}` };
    return existsSync(path.join(ROOT, readme)) ? locate(readme) : { file, kind: "directory", url: `/${route}/index.html` };
  }
  if (IMAGE.test(file)) return { file, kind: "image", url: `/${route}` };
  return { file, kind: file.endsWith(".md") ? "page" : "source", url: `/${route.replace(/\.md$/, "")}.html` };
}

/**
 * Resolves a link as GitHub does. Returns undefined for an external link or an anchor on the same page.
 *
 * @param {string} from the file that contains the link
 * @param {string} href
 * @returns {(Target & { hash: string }) | undefined}
 */
export function resolve(from, href) {
  if (/^([a-z]+:|#)/.test(href)) return undefined;
  const [name, anchor] = decodeURI(href).split("#");
  const file = path.join(path.dirname(from), name).replace(/\/$/, "");
  if (file.startsWith("..") || !existsSync(path.join(ROOT, file))) {
    throw new Error(`${from} links to '${href}', which does not exist in the repository`);
  }
  return { ...locate(file), hash: anchor ? `#${anchor}` : "" };
}

/** @param {string} file */
function sourcePage(file) {
  const text = read(file);
  const extension = path.extname(file).slice(1);
  const language = LANGUAGES.has(extension) && text.length <= HIGHLIGHTED_CHARACTERS_MAX ? extension : "text";
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `# ${path.basename(file)}\n\n\`${file}\`\n\n${fence}${language}\n${text.trimEnd()}\n${fence}\n`;
}

/** @param {string} directory */
function directoryPage(directory) {
  const name = path.basename(directory);
  const files = execFileSync("git", ["ls-files", "-z"], { cwd: path.join(ROOT, directory), encoding: "utf8" });
  const items = files.split("\0").filter(Boolean).map((file) => `- [\`${file}\`](${encodeURI(`${name}/${file}`)})\n`);
  return `# ${name}\n\n\`${directory}\`\n\n${items.join("")}`;
}

/** @param {string} name relative to the staging directory */
function staged(name) {
  const file = path.join(STAGED, name);
  mkdirSync(path.dirname(file), { recursive: true });
  return file;
}

/** Writes the input of VitePress. Throws if a link leads to a missing file. */
export function stage() {
  rmSync(STAGED, { recursive: true, force: true });
  const targets = new Map([...ENTRIES.keys(), LOGO].map((file) => [file, locate(file)]));
  // The iteration also visits the entries that it adds.
  for (const { file, kind, url } of targets.values()) {
    if (kind === "image") {
      copyFileSync(path.join(ROOT, file), staged(`public${url}`));
    } else if (kind !== "javadoc") {
      const text = { page: read, source: sourcePage, directory: directoryPage }[kind](file);
      const settings = kind === "page" ? { source: file } : { source: file, search: false, aside: false, next: false };
      writeFileSync(staged(url.replace(/\.html$/, ".md")), `---\n${JSON.stringify(settings)}\n---\n${text}`);
      for (const token of parse(text).flatMap((block) => block.children ?? [])) {
        const href = token.attrGet("href") ?? token.attrGet("src");
        const target = href ? resolve(file, String(href)) : undefined;
        if (target) targets.set(target.file, target);
      }
    }
  }
}
