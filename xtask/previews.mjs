// Replaces each SVG file in a folder with a PNG file: node xtask/previews.mjs FOLDER

import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Resvg } from "@resvg/resvg-js";
import woff2 from "wawoff2";

const folder = process.argv[2];
const pictures = readdirSync(folder).map((name) => join(folder, name));

// With fonts of their own, the pictures are the same on every machine. resvg cannot read WOFF2.
const unpacked = [];
for (const name of ["inter", "inter-accented", "jetbrains-mono"].flatMap((face) => [`${face}-400`, `${face}-600`])) {
  unpacked.push(join(folder, `${name}.ttf`));
  writeFileSync(unpacked.at(-1), await woff2.decompress(readFileSync(new URL(`../static/fonts/${name}.woff2`, import.meta.url))));
}
const fallback = (name) => fileURLToPath(new URL(`node_modules/dejavu-fonts-ttf/ttf/${name}.ttf`, import.meta.url));
const font = {
  loadSystemFonts: false,
  fontFiles: [...unpacked, ...["DejaVuSans", "DejaVuSans-Bold"].map(fallback)],
  sansSerifFamily: "Inter Variable",
  monospaceFamily: "JetBrains Mono",
};

for (const file of pictures) {
  const picture = new Resvg(readFileSync(file), { background: "white", font }).render();
  writeFileSync(file.replace(/svg$/, "png"), picture.asPng());
}
for (const file of [...pictures, ...unpacked]) rmSync(file);
