# A tag such as v0.2.0 builds the files of a release, and attaches them to a draft. CONTRIBUTING.md has the steps.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  package:
    strategy:
      matrix:
        # An older Linux gives a program that runs on more systems.
        os: [ubuntu-22.04, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - name: The tag is the version, and the version has its upgrade notes
        run: |
          grep -x "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
          grep -x "## ${GITHUB_REF_NAME#v}" docs/upgrading.md
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      # Installs the toolchain of rust-toolchain.toml.
      - run: rustup toolchain install
      - run: cargo --locked xtask package
      - name: Only Linux supplies the site
        if: runner.os != 'Linux'
        run: rm target/packages/lockscope-site-*
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          path: target/packages/

  draft:
    needs: package
    runs-on: ubuntu-22.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: packages
          merge-multiple: true
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk -v title="## ${GITHUB_REF_NAME#v}" '/^## / { own = $0 == title; next } own' docs/upgrading.md > notes.md
          (cd packages && sha256sum lockscope-* > SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" packages/* --draft --title "Lockscope ${GITHUB_REF_NAME#v}" --notes-file notes.md
