# Runs parts of `.ci/run` in one job. The CI and nightly workflows call it.
name: Parts

on:
  workflow_call:
    inputs:
      parts:
        description: The arguments of `.ci/run`
        type: string
        required: true

permissions:
  contents: read

env:
  RUSTUP_TOOLCHAIN: "1.100"
  HOLDFAST_CACHE: /var/tmp/holdfast-cache

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - name: Free disk space for the builds
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - name: Let the tests that switch users reach the checkout
        run: chmod o+x "$HOME"
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: "26"
          cache: npm
          cache-dependency-path: "**/package-lock.json"
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version: "3.15"
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with:
          go-version: "1.27"
          cache: false
      - name: Install micromamba, which provides cargo-nextest, cargo-deny, mdBook and Helm
        uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
        with:
          init-shell: none
      - name: Cache the compiled dependencies
        uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
        with:
          key: ${{ inputs.parts }}
          cache-on-failure: true
      - name: Cache Cassandra and the test tools
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ env.HOLDFAST_CACHE }}
          key: tools-${{ inputs.parts }}-${{ hashFiles('.ci/run', 'crates/testkit/src/cassandra/settings.rs', 'xtask/src/test/tools.rs', 'xtask/src/test/chart/*') }}
      - run: xargs .ci/run <<< "$PARTS"
        env:
          PARTS: ${{ inputs.parts }}
      - name: Keep the logs of a failed run
        if: failure()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: logs-${{ inputs.parts }}-${{ github.run_attempt }}
          path: |
            target/background.log
            target/browser
            target/cassandra/**/*.log
            target/drill/**/*.log
            target/machines/*.log
            target/nemesis/ledger.jsonl
          retention-days: 7
