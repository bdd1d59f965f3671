#!/usr/bin/env bash
# Checks the messaging channels against SDKs that others wrote. Not part of CI: it installs packages into
# target/interop. No check contacts a provider.
#
#   tests/interop/channels/run.sh [CHECK..]     default: every check in this folder
#
# A check is NAME.py, NAME.mjs or NAME.sh, and runs in the repository's root; files whose names start with `_`
# are shared code. It names its packages in a comment: `# pip: pywa aiogram` or `// npm: twilio`. It gets:
#   HOLDFAST_BIN            the server (default: target/debug/holdfast)
#   HOLDFAST_SIMULATOR_BIN  the provider simulator (default: target/debug/holdfast-simulator)
#   HOLDFAST_ADAPTER_TESTS  the adapters' test binary (default: built with cargo)
#   INTEROP_DIR             a folder for its files, with `venv` and `node_modules`
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
export INTEROP_DIR=${INTEROP_DIR:-$PWD/target/interop} PYTHONDONTWRITEBYTECODE=1
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast}
export HOLDFAST_SIMULATOR_BIN=${HOLDFAST_SIMULATOR_BIN:-$PWD/target/debug/holdfast-simulator}
export NODE_PATH=$INTEROP_DIR/node_modules
mkdir -p "$INTEROP_DIR"
[ -d "$INTEROP_DIR/venv" ] || python3 -m venv "$INTEROP_DIR/venv"
export PATH=$INTEROP_DIR/venv/bin:$PATH

checks=()
for file in "$here"/[!_]*.{py,mjs,sh}; do
  name=$(basename "${file%.*}")
  if [ -f "$file" ] && [ "$name" != run ] && [[ $# -eq 0 || " $* " == *" $name "* ]]; then checks+=("$file"); fi
done
for name in "$@"; do
  [[ " ${checks[*]} " == *" $here/$name."* ]] || { echo "there is no check named $name in $here" >&2; exit 2; }
done

if [ -z "${HOLDFAST_ADAPTER_TESTS:-}" ] && grep -q HOLDFAST_ADAPTER_TESTS /dev/null "${checks[@]}"; then
  HOLDFAST_ADAPTER_TESTS=$(cargo test -p holdfast-channel-adapters --test adapters --no-run --message-format json |
    sed -n 's/.*"executable":"\([^"]*\)".*/\1/p')
  export HOLDFAST_ADAPTER_TESTS
fi

failed=()
for file in "${checks[@]}"; do
  echo "== $(basename "$file")"
  read -ra pip <<<"$(sed -n 's/^# pip: //p' "$file")"
  read -ra npm <<<"$(sed -En 's,^(#|//) npm: ,,p' "$file")"
  [ ${#pip[@]} -eq 0 ] || python -m pip install --quiet --disable-pip-version-check "${pip[@]}"
  [ ${#npm[@]} -eq 0 ] || npm install --silent --prefix "$INTEROP_DIR" "${npm[@]}"
  case $file in
    *.py) runner=python ;;
    *.mjs) runner=node ;;
    *) runner=bash ;;
  esac
  "$runner" "$file" || failed+=("$(basename "$file")")
done
[ ${#failed[@]} -eq 0 ] || { echo "failed: ${failed[*]}" >&2; exit 1; }
