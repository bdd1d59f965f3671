#!/usr/bin/env bash
# Tests encryption at rest with real servers. Not part of CI. It needs `vault`, `minio` and `prometheus` on the
# PATH (conda-forge: vault, minio-server, prometheus), and installs Python packages into target/interop.
#
#   tests/interop/encryption/run.sh [-k NAME]                 the tests
#   tests/interop/encryption/run.sh cost [SECONDS [ROUNDS]]   sends per second and bytes, with and without
#   tests/interop/encryption/run.sh python                    prints the interpreter that has the packages
#
# HOLDFAST_BIN        the binary (default: target/debug/holdfast)
# HOLDFAST_CASSANDRA  one Cassandra server, as HOST:PORT; without it, only the embedded store is used
# CASSANDRA_FILES     the directory that contains that server's commit log and data
# NODETOOL            the command for its nodetool, such as "target/debug/xtask cassandra nodetool 1 --"
# RELEASED_BIN        the binary of release 0.4.0, which must not open an encrypted store
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
work=${INTEROP_DIR:-$PWD/target/interop}
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast} PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$PWD/tests

# This folder's .python-version selects the latest Python for which cassandra-driver has a build.
[ -d "$work/encryption" ] || (cd "$here" && python3 -m venv "$work/encryption")
python=$work/encryption/bin/python
"$python" -m pip install --quiet --disable-pip-version-check cryptography cbor2 cassandra-driver
if [ "${1:-}" = python ]; then exec echo "$python"; fi
if [ "${1:-}" = cost ]; then exec "$python" "$here/cost.py" "${@:2}"; fi
exec "$python" -m unittest discover --verbose --start-directory "$here" "$@"
