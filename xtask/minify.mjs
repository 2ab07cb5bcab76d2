// Minifies each script and style sheet in a folder, in place: node xtask/minify.mjs FOLDER

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { transform } from "esbuild";

/** The oldest browsers that docs/hosting.md names. */
const target = ["chrome114", "firefox125", "safari17"];

const folder = process.argv[2];
for (const name of readdirSync(folder, { recursive: true }).filter((file) => extname(file))) {
  const [file, loader] = [join(folder, name), extname(name).slice(1)];
  const format = loader === "js" ? "esm" : undefined;
  const { code } = await transform(readFileSync(file), { loader, format, target, minify: true, charset: "utf8" });
  writeFileSync(file, code);
}
