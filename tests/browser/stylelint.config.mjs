// The rules for the style sheets in `static/`.

export default {
  extends: "stylelint-config-standard",
  rules: {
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
