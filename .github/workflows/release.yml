# Publishes a tag. The `cargo xtask release` commands also run locally; see docs/development/releasing.md.
# No job that builds or publishes release files restores a cache.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

env:
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo xtask release check-tag "$GITHUB_REF_NAME"

  ci:
    needs: tag
    uses: ./.github/workflows/ci.yml

  nightly:
    needs: tag
    uses: ./.github/workflows/nightly.yml

  compose:
    needs: tag
    uses: ./.github/workflows/compose.yml

  build:
    needs: tag
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component llvm-tools
      - run: cargo xtask release build --pgo
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: dist-${{ matrix.runner }}
          path: target/dist
          if-no-files-found: error
          overwrite: true
          retention-days: 7

  client:
    needs: tag
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: npm ci && npm run pack-client && install -D -m 644 -t ../target/dist/assets target/*.tgz
        working-directory: web
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: dist-client
          path: target/dist
          if-no-files-found: error
          overwrite: true
          retention-days: 7

  publish:
    needs: [ci, nightly, compose, build, client]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      attestations: write
      contents: write
      id-token: write
      packages: write
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Build xtask before any credential is stored
        run: cargo xtask release --help
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: dist-*
          merge-multiple: true
          path: target/dist
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Sign in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          skopeo login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<< "$TOKEN"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<< "$TOKEN"
          cosign login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<< "$TOKEN"
      - name: Push the image and the chart
        run: >-
          cargo xtask release publish --registry "ghcr.io/$GITHUB_REPOSITORY_OWNER"
          --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Sign the image, the chart and the checksums
        id: signed
        shell: bash
        run: |
          sign() {
            local name="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/$2" digest
            digest="sha256:$(skopeo inspect --raw "docker://$name:${GITHUB_REF_NAME#v}" | sha256sum | cut -d' ' -f1)"
            cosign sign --yes "$name@$digest"
            printf '%s\n' "$1=$name" "$1-digest=$digest" >> "$GITHUB_OUTPUT"
          }
          sign image holdfast
          sign chart charts/holdfast
          cd target/dist/assets
          cosign sign-blob --yes --bundle SHA256SUMS.sigstore.json SHA256SUMS
      - name: Attest the provenance of the files
        uses: actions/attest@59d89421af93a897026c735860bf21b6eb4f7b26 # v4.1.0
        with:
          subject-checksums: target/dist/assets/SHA256SUMS
      - name: Attest the provenance of the image
        uses: actions/attest@59d89421af93a897026c735860bf21b6eb4f7b26 # v4.1.0
        with:
          subject-name: ${{ steps.signed.outputs.image }}
          subject-digest: ${{ steps.signed.outputs.image-digest }}
      - name: Attest the provenance of the chart
        uses: actions/attest@59d89421af93a897026c735860bf21b6eb4f7b26 # v4.1.0
        with:
          subject-name: ${{ steps.signed.outputs.chart }}
          subject-digest: ${{ steps.signed.outputs.chart-digest }}
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: >-
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag
          --title "Holdfast $GITHUB_REF_NAME" --prerelease="$PRERELEASE" --notes-file target/dist/notes.md
          target/dist/assets/*
