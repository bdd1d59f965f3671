# Runs the parts of `.ci/run`, which holds all checks, as parallel jobs.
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

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        parts: [format manual scripts workflows, web, lint, tools rust, tools browser, tools cassandra, deny]
    uses: ./.github/workflows/parts.yml
    with:
      parts: ${{ matrix.parts }}
