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
];
