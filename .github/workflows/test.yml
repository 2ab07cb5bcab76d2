# Runs every check on each pull request and push. Pages and Release call this workflow, and wait for it.
name: Test

on:
  pull_request:
  push:
    branches: ["**"]
  workflow_call:
    inputs:
      before-publishing:
        description: Only a calling workflow has this input.
        type: boolean
        default: true

permissions:
  contents: read

jobs:
  test:
    # Pages tests each push to the default branch, and once is enough.
    if: inputs.before-publishing || github.ref_name != github.event.repository.default_branch
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # As root on Debian, xtask installs the browsers, fonts and servers that the tests were written with.
    container:
      image: rust:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      # Installs the toolchain of rust-toolchain.toml.
      - run: rustup toolchain install
      - run: cargo fetch --locked
      # Firefox does not start as root in a home folder of another user.
      - run: HOME=/root bash .ci/run
