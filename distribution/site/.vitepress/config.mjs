import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import { navigation } from "../navigation.mjs";
import { BASE, INDEX, locate, LOGO, OUTPUT, resolve, ROOT, STAGED } from "../pages.mjs";
import { indexing } from "../search/indexing.mjs";

/**
 * Renders pages that are written for GitHub.
 *
 * @param {import("vitepress").MarkdownRenderer} md
 */
function likeGitHub(md) {
  md.core.ruler.push("repository-links", (state) => {
    for (const token of state.tokens.flatMap((block) => block.children ?? [])) {
      const attribute = token.type === "image" ? "src" : "href";
      const href = token.attrGet(attribute);
      const target = href ? resolve(state.env.frontmatter.source, href) : undefined;
      if (target?.kind === "javadoc") {
        // A target bypasses the router of VitePress, which then does not add the base either.
        token.attrSet("target", "_self");
        token.attrSet(attribute, BASE + target.url.slice(1));
      } else if (target) {
        token.attrSet(attribute, target.url + target.hash);
      }
    }
  });

  const fence = /** @type {NonNullable<typeof md.renderer.rules.fence>} */ (md.renderer.rules.fence);
  md.renderer.rules.fence = (tokens, at, ...rest) =>
    tokens[at].info.trim() === "mermaid"
      ? `<div class="diagram" tabindex="0"><pre>${md.utils.escapeHtml(tokens[at].content)}</pre></div>\n`
      : fence(tokens, at, ...rest);

  // Without v-pre, Vue evaluates text in double braces.
  const render = md.render.bind(md);
  md.render = (text, env) => {
    const html = render(text, env);
    return `<div v-pre lang="${env.frontmatter.source.endsWith(".zh.md") ? "zh-CN" : "en"}">${html}</div>`;
  };
}

/**
 * Labels the cells of text tables that have three or more columns, so that style.css can stack them on a phone. A table
 * with an aligned column compares numbers, and keeps its shape.
 *
 * @param {import("vitepress").MarkdownRenderer} md
 */
function labelCells(md) {
  md.core.ruler.push("cell-labels", ({ tokens }) => {
    /** @type {string[]} */
    let labels = [];
    let aligned = false;
    let cell = 0;
    tokens.forEach((token, at) => {
      if (token.type === "table_open") {
        labels = [];
        aligned = false;
        cell = 0;
      } else if (token.type === "th_open") {
        labels.push((tokens[at + 1].children ?? []).map((child) => child.content).join(""));
        aligned ||= token.attrGet("style") !== null;
      } else if (token.type === "td_open" && labels.length > 2 && !aligned) {
        token.attrSet("data-label", labels[cell++ % labels.length]);
      }
    });
  });
}

/**
 * The search dialog has no option for ranking, so it imports ranking.mjs instead of MiniSearch.
 *
 * @type {import("vitepress").Plugin}
 */
const ranking = {
  name: "latchkey-search-ranking",
  enforce: "pre",
  resolveId: (id, importer) =>
    id === "minisearch" && importer?.includes("VPLocalSearchBox") ? `${ROOT}distribution/site/search/ranking.mjs` : null,
};

const logo = locate(LOGO).url;

// The sources do not name their repository, but the workflow that publishes the site does.
const { GITHUB_SERVER_URL, GITHUB_REPOSITORY } = process.env;
const source = GITHUB_REPOSITORY ? [{ text: "Source", link: `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}` }] : [];

export default defineConfig({
  title: "Latchkey",
  description: "A distributed lock service and configuration center",
  base: BASE,
  srcDir: STAGED,
  outDir: OUTPUT,
  cacheDir: "target/cache",
  head: [["link", { rel: "icon", href: BASE + logo.slice(1) }]],
  // links.mjs checks the output instead, including anchors, the navigation and links into the Javadoc.
  ignoreDeadLinks: true,
  metaChunk: true,
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    languageAlias: { haproxy: "ini", mjs: "javascript", mts: "typescript" },
    config: (md) => {
      likeGitHub(md);
      labelCells(md);
    },
  },
  vite: { plugins: [ranking], build: { chunkSizeWarningLimit: 3000, reportCompressedSize: false } },
  themeConfig: {
    logo,
    nav: [
      { text: "Install", link: locate("docs/run/install.md").url },
      { text: "Contents", link: locate(INDEX).url },
      { text: "HTTP API", link: locate("docs/reference/http-endpoints.md").url },
      { text: "Javadoc", link: "/javadoc/index.html", target: "_self", noIcon: true },
      { text: "中文", link: locate("README.zh.md").url },
      ...source,
    ],
    sidebar: navigation(),
    outline: [2, 3],
    search: { provider: "local", options: { detailedView: true, miniSearch: indexing } },
  },
});
