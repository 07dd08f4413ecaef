// Builds the site from the pages and the Javadoc that bin/docs has generated, and checks its links.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { build } from "vitepress";
import { brokenLinks } from "./links.mjs";
import { BASE, JAVADOC, OUTPUT, ROOT, stage } from "./pages.mjs";

stage();
await build(join(ROOT, "distribution/site"));
cpSync(JAVADOC, join(OUTPUT, "javadoc"), { recursive: true });
for (const message of brokenLinks(OUTPUT, BASE)) {
  console.error(message);
  process.exitCode = 1;
}
