// The rules for the style sheets in `static/`.

import { readFileSync } from "node:fs";

/** The oldest browsers that docs/hosting.md names. */
const [, chrome, firefox, safari] = /Chrome and Edge (\d+), Firefox (\d+), Safari (\d+)/.exec(readFileSync(new URL("../../docs/hosting.md", import.meta.url), "utf8"));

export default {
  extends: "stylelint-config-standard",
  plugins: ["stylelint-no-unsupported-browser-features"],
  rules: {
    "plugin/no-unsupported-browser-features": [true, {
      browsers: [`chrome ${chrome}`, `edge ${chrome}`, `firefox ${firefox}`, `safari ${safari}`, `ios_saf ${safari}`],
      ignorePartialSupport: true,
      // Where one of these is missing, the page is only less polished. Subgrid has a fallback.
      ignore: ["css-overflow-anchor", "css-paged-media", "css-resize", "css-scrollbar", "css-selection", "css-subgrid", "css-touch-action", "text-size-adjust"],
    }],
    // Before Chrome 120, a nested selector cannot begin with an element's name.
    "selector-nested-pattern": "^[^a-z]",
    // A page has four layouts, such as `(--phone)`. Only a picture asks for a size, in a container query.
    "media-feature-name-disallowed-list": ["/width|height|orientation|aspect-ratio/", "scripting"],
    // `scripting` and these values need newer browsers than README.md names.
    "declaration-property-value-disallowed-list": {
      "text-decoration": ["/ /"],
      float: ["/inline/"],
      "/^(align|justify|place)-/": ["/safe /"],
    },
    // Safari 17 has these properties only with a prefix.
    "property-no-vendor-prefix": [true, { ignoreProperties: ["/user-select/", "/text-size-adjust/"] }],
    // These stand behind `@supports`.
    "property-no-unknown": [true, { ignoreProperties: ["/^position-/"] }],
    "declaration-block-no-redundant-longhand-properties": null,
    // Rules stand with their subject, and not in the order of their weight.
    "no-descending-specificity": null,
    "comment-empty-line-before": null,
    "declaration-empty-line-before": null,
    "custom-property-empty-line-before": null,
    "value-keyword-case": null,
  },
};
