# The tests that are too slow for every push: three Cassandra servers, backups, the full model, the drills
# and the soak test. A release requires them too.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        parts: [tools cluster, tools prove, tools soak, tools machines, docs]
    uses: ./.github/workflows/parts.yml
    with:
      parts: ${{ matrix.parts }}
