// Generates the CommonJS build. npm runs this when it packs the package or installs it from a directory.
// latchkey.mjs stays the only source, and remains self-contained so that applications can copy it.
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";

const file = (name) => new URL(name, import.meta.url);
const exported = [];
const code = readFileSync(file("latchkey.mjs"), "utf8")
  .replace(/^import (.+) from (".+");$/gm, "const $1 = require($2);")
  .replace(/^export (class (\w+))/gm, (_, declaration, name) => {
    exported.push(name);
    return declaration;
  });
const unconverted = code.match(/^(import|export)\b.*/m);
if (unconverted) throw new Error(`cannot convert this statement to CommonJS: ${unconverted[0]}`);
writeFileSync(
  file("latchkey.cjs"),
  `"use strict"; // generated from latchkey.mjs\n${code}\nmodule.exports = { ${exported.join(", ")} };\n`,
);
copyFileSync(file("latchkey.d.mts"), file("latchkey.d.cts"));
