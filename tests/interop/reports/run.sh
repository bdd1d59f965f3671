#!/usr/bin/env bash
# Checks that DuckDB's sums over the Parquet export equal the report API's JSON and CSV. Not part of CI: it
# installs duckdb into target/interop, and takes a few minutes with a debug build.
#
#   tests/interop/reports/run.sh                              sample data, including daylight saving time
#   tests/interop/reports/run.sh STAFF_URL KEY FROM TO ZONE   a running node; FROM and TO are local days
#
# HOLDFAST_BIN names the binary (default: target/debug/holdfast).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
work=${INTEROP_DIR:-$PWD/target/interop}
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast} PYTHONDONTWRITEBYTECODE=1

case $# in
  0) script=sample.py ;;
  5) script=compare.py ;;
  *)
    echo "usage: $0 [STAFF_URL KEY FROM TO ZONE]" >&2
    exit 2
    ;;
esac

[ -d "$work/venv" ] || python3 -m venv "$work/venv"
python=$work/venv/bin/python
"$python" -m pip install --quiet --disable-pip-version-check duckdb
exec "$python" "$here/$script" "$@"
