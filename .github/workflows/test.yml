# Runs every check of `.ci/run` on each pull request, in parallel jobs.
# Pages, Release and Weekly call this workflow, and wait for it.
name: Test

on:
  pull_request:
  workflow_call:
    inputs:
      pages-address:
        description: With it, the site is built for this address, and kept for GitHub Pages once it has passed.
        type: string
        default: ""
      full:
        description: Gives the random tests all their seeds, and the browser tests all their pages.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}-${{ inputs.full && 'full' || 'usual' }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      # A test in xtask/src/test.rs checks that each stage is here once.
      matrix:
        include:
          - name: everyday
            stages: format,eslint,stylelint,types,clippy,native,lessons,dev-page,journeys
          - name: tools
            stages: notices,ruff,snippets,release-tool,first-server,clippy-wasm
          - name: long
            stages: long,problems
          - name: site
            stages: build,browser
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.full && 360 || 90 }}
    # As root on Debian, xtask installs the browsers, fonts and servers that the tests were written with.
    container:
      image: rust:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with:
          cache-key: ${{ matrix.name }}
      # Debian 12 has neither Consul nor kube-apiserver, so the stage `snippets` takes conda-forge's.
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.name == 'tools'
        with:
          init-shell: none
          generate-run-shell: false
      # Firefox does not start as root in a home folder of another user.
      - run: HOME=/root cargo xtask test --only ${{ matrix.stages }}
        env:
          ALL_CASES: ${{ inputs.full && '1' || '' }}
          # A job builds once, so incremental data would only cost time.
          CARGO_INCREMENTAL: "0"
          LOCKSCOPE_ADDRESS: ${{ inputs.pages-address }}
          # A fork starts without Issues. "Report a mistake" then offers the text to copy.
          LOCKSCOPE_REPOSITORY: ${{ inputs.pages-address && github.event.repository.has_issues && format('{0}/{1}', github.server_url, github.repository) || '' }}
      - uses: actions/upload-pages-artifact@v5
        if: inputs.pages-address && matrix.name == 'site'
        with:
          path: dist
