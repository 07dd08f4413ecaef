import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { brokenLinks } from "../links.mjs";
import { resolve } from "../pages.mjs";

test("a missing page, anchor, image or base path is a broken link", (t) => {
  const site = mkdtempSync(join(tmpdir(), "site-"));
  t.after(() => rmSync(site, { recursive: true }));
  const valid = ["/base/", "index.html#锁", "#%E9%94%81", "https://example.com/missing"];
  const broken = ["missing.html", "index.html#missing", "#missing", "/index.html"];
  const links = [...valid, ...broken].map((href) => `<a class="link" href="${href}">link</a>`);
  writeFileSync(join(site, "index.html"), `<h1 id="锁">锁</h1>${links.join("")}<img src="missing.png">`);

  assert.deepEqual(
    brokenLinks(site, "/base/"),
    [...broken, "missing.png"].map((href) => `index.html links to '${href}', which does not exist on the site`),
  );
});

test("a link to a file that is not in the repository fails the build", () => {
  assert.throws(() => resolve("docs/README.md", "missing.md"), /docs\/README.md links to 'missing.md'/);
  assert.throws(() => resolve("docs/README.md", "../.."), /does not exist in the repository/);
});
