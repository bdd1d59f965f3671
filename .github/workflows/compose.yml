# Builds the Dockerfile, starts compose.yaml as the README says, and holds a chat before and after a kill.
name: Compose

on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

env:
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  chat:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: docker compose up --build --detach
      - run: cargo xtask release check-demo --public 127.0.0.1:7080 --staff 127.0.0.1:7181
      - run: curl --fail --retry 10 --retry-all-errors 127.0.0.1:3000/api/dashboards/uid/holdfast-overview
      # Failover needs all three voters, and nodes are promoted after they join.
      - run: sleep 60 && docker compose kill n1 && sleep 5
      - run: cargo xtask release check-demo --public 127.0.0.1:7080 --staff 127.0.0.1:7081
      - if: failure()
        run: docker compose logs --tail 200
