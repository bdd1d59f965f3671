# Runs `.ci/run`, which holds all checks and installs the tools that the runner lacks.
name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  RUSTUP_TOOLCHAIN: "1.95"
  HOLDFAST_CACHE: /var/tmp/holdfast-cache

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Free disk space for the builds
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - uses: actions/setup-node@v6
        with:
          node-version: "20"
          cache: npm
          cache-dependency-path: "**/package-lock.json"
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Cache the compiled dependencies
        uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - name: Cache Cassandra, Helm and cargo-deny
        uses: actions/cache@v5
        with:
          path: ${{ env.HOLDFAST_CACHE }}
          key: tools-${{ hashFiles('.ci/run', 'xtask/src/cassandra/settings.rs', 'xtask/src/test/chart/*') }}
      - run: .ci/run
      - name: Keep the logs of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ github.run_attempt }}
          path: |
            target/background.log
            target/browser
            target/cassandra/**/*.log
            target/drill/**/*.log
          retention-days: 7
