// The built-in problems, and the addresses of their pages.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./lib.mjs";

const FOLDER = join(ROOT, "lessons/problems");

/** Each problem's id, with the right and wrong programs of its file. */
export const problemFiles = () => readdirSync(FOLDER).sort().map((name) => ({
  id: name.replace(/^\d+-|\.toml$/g, ""),
  examples: readFileSync(join(FOLDER, name), "utf8").split(/^\[\[(?=right|wrong)/m).slice(1).map((table) => ({
    kind: table.slice(0, table.indexOf("]")),
    programs: [...table.matchAll(/'''\n(.*?)'''/gs)].map(([, text]) => text.trimEnd()),
  })),
}));

/** The address of a problem's page, with these programs in it. */
export function problemPage(id, programs = []) {
  const query = String(new URLSearchParams(programs.map((text) => ["program", text])));
  return `lessons/problem-${id}.html${query && `#${query}`}`;
}
