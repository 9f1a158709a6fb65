# Runs the same tiers as .ci/run. actionlint checks this file, but it has never run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        tier: [test, verify]
    name: make ${{ matrix.tier }}
    runs-on: ubuntu-24.04
    # The servers are pinned to Debian 12.
    container: rust:1.95-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Trust the checkout and add the linters
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add clippy rustfmt
      - if: matrix.tier == 'verify'
        uses: actions/setup-go@v5
        with:
          go-version-file: tests/setup/go/go.mod
          cache: false
      - if: matrix.tier == 'verify'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: make "$TIER"
        env:
          TIER: ${{ matrix.tier }}
