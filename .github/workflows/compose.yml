# Builds the Dockerfile, starts compose.yaml as the README says, and holds a chat across two nodes.
name: Compose

on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

env:
  RUSTUP_TOOLCHAIN: "1.95"

jobs:
  chat:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: docker compose up --build --detach
      - run: cargo xtask release check-demo --public 127.0.0.1:7080 --staff 127.0.0.1:7181
      - if: failure()
        run: docker compose logs --tail 200
