// Lints the browser tests and the page's scripts. Paths start at the repository's root, where xtask runs ESLint.

import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["static/vendor/"] },
  js.configs.recommended,
  // Tests need the browser's globals too, for the functions that they evaluate in the page.
  { languageOptions: { globals: globals.browser } },
  { files: ["tests/browser/**", "xtask/**"], languageOptions: { globals: globals.nodeBuiltin } },
  // Browser tests wait until the page has nothing pending, so it must know of each timer and download.
  {
    files: ["static/*.js"],
    ignores: ["static/pending.js", "static/service-worker.js"],
    rules: {
      "no-restricted-globals": ["error", ...["setTimeout", "setInterval"].map((name) => ({ name, message: "Use `after` of pending.js." }))],
      "no-restricted-syntax": ["error", {
        selector: ":matches(ImportExpression, CallExpression[callee.name=fetch]):not(CallExpression[callee.name=counted] *)",
        message: "Wrap the download in `counted` of pending.js.",
      }],
    },
  },
  // A fixed wait is too short on a busy machine, and too long on any other. Benchmarks do need their pauses.
  {
    files: ["tests/browser/**"],
    ignores: ["tests/browser/{measure,manual_pictures,readme_picture,rest,engines/poll}.mjs"],
    rules: {
      "no-restricted-syntax": ["error", ...[
        "CallExpression[callee.property.name=waitForTimeout]",
        "CallExpression[callee.name=setTimeout][arguments.length=2]",
        "Literal[value=networkidle]",
        "ImportDeclaration[source.value=/^node:timers/]",
      ].map((selector) => ({ selector, message: "Use a wait of rest.mjs or `eventually`, or say why only a fixed wait will do." }))],
    },
  },
];
