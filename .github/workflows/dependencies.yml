# Finds the problems that appear without a commit: security advisories, and new releases of
# dependencies that break derrno. actionlint checks this file, but it has never run on GitHub.
name: Dependencies

on:
  schedule:
    - cron: "17 5 * * 1" # every Monday
  workflow_dispatch:

permissions:
  contents: read

jobs:
  advisories:
    name: Security advisories
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: rustup default 1.95
      - run: cargo install --locked cargo-deny --version "$(sed -n 's/^cargo-deny==//p' tests/setup/conda.txt)"
      # --exclude-unpublished would omit the C library and the Python package.
      - run: cargo deny --locked --all-features --exclude-dev --workspace check advisories --allow advisory-not-detected
      # The exceptions in deny.toml are for this crate, so this step fails if one is obsolete.
      - if: ${{ !cancelled() }}
        run: cargo deny --locked --all-features --exclude-dev check advisories --deny advisory-not-detected
        working-directory: bindings/rust

  update:
    name: cargo test after cargo update
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: rustup update stable && rustup default stable
      - run: cargo update
        env:
          # Cargo would otherwise choose, and even downgrade to, releases for the oldest Rust that `core` supports.
          CARGO_RESOLVER_INCOMPATIBLE_RUST_VERSIONS: allow
      - run: cargo test --no-fail-fast
