// Finds the programs that the engines start. `xtask/src/browsers.rs` looks for the same names, and installs them.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The path in the variable, or else the first of the names that exists. An error names Debian's package. */
export function findProgram({ variable, names, debianPackage }) {
  if (process.env[variable]) return process.env[variable];
  const folders = (process.env.PATH ?? "").split(delimiter);
  const places = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = places.find((place) => existsSync(place));
  if (found) return found;
  throw new Error(`${names[0]} was not found. Install it (on Debian: the package ${debianPackage}), or set the variable ${variable} to its path.`);
}
