// Replaces each SVG file in a folder with a PNG file: node xtask/previews.mjs FOLDER

import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Resvg } from "@resvg/resvg-js";

// With fonts of their own, the pictures are the same on every machine.
const fontFile = (name) => fileURLToPath(new URL(`node_modules/dejavu-fonts-ttf/ttf/${name}.ttf`, import.meta.url));
const font = {
  loadSystemFonts: false,
  fontFiles: ["DejaVuSans", "DejaVuSans-Bold", "DejaVuSansMono"].map(fontFile),
  sansSerifFamily: "DejaVu Sans",
  monospaceFamily: "DejaVu Sans Mono",
};

const folder = process.argv[2];
for (const name of readdirSync(folder)) {
  const file = join(folder, name);
  const picture = new Resvg(readFileSync(file), { background: "white", font }).render();
  writeFileSync(file.replace(/svg$/, "png"), picture.asPng());
  rmSync(file);
}
