name: Set up
description: Provides Node.js and Rust, and keeps the compiled dependencies between runs.

inputs:
  cache-key:
    description: Keeps apart the caches of a matrix's jobs, which compile different things.
    default: ""

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        # The oldest one that xtask accepts.
        node-version: 26
    # Installs the toolchain of rust-toolchain.toml.
    - run: rustup toolchain install
      shell: bash
    # It comes before the cache, whose `cargo metadata` would silently update a stale Cargo.lock.
    - run: cargo fetch --locked
      shell: bash
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.cache-key }}
