# Each push to the default branch publishes the site on GitHub Pages.
# Once, in the repository's settings under "Pages", set the source to "GitHub Actions".
name: Pages

on:
  push:
    branches: ["**"]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

jobs:
  publish:
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      # Installs the toolchain of rust-toolchain.toml.
      - run: rustup toolchain install
      - run: cargo --locked xtask build
        env:
          # Link previews need the full address of their pictures.
          LOCKSCOPE_ADDRESS: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
