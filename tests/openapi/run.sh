#!/usr/bin/env bash
# Tests the OpenAPI documents with independent tools: validates them, validates a node's responses against
# them, and holds a chat through a generated Python client. Needs Python 3.15 and pip; installs the rest into
# target/openapi-packages.
#
#   tests/openapi/run.sh [BINARY [TEST...]]     default: target/debug/holdfast, all tests
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
target=$(realpath "${CARGO_TARGET_DIR:-$here/../../target}")
HOLDFAST_BIN=$(realpath "${1:-$target/debug/holdfast}")
packages=$target/openapi-packages

if ! cmp -s "$here/requirements.txt" "$packages/requirements.txt"; then
  rm -rf "$packages"
  python3 -m pip install --quiet --disable-pip-version-check --root-user-action ignore \
    --no-deps --no-compile --target "$packages" --requirement "$here/requirements.txt"
  cp "$here/requirements.txt" "$packages"
fi

export HOLDFAST_BIN PATH="$packages/bin:$PATH" PYTHONPATH="$packages"
cd "$here"
exec python3 -B -m unittest "${@:2}"
