#!/usr/bin/env bash
# Backs up and restores real Cassandra servers with Medusa, under load. Not part of CI; see --help.
# It installs Medusa from PyPI into target/interop, or into MEDUSA_VENV.
set -euo pipefail
root=$(cd "$(dirname "$0")/../../.." && pwd)
venv=${MEDUSA_VENV:-$root/target/interop/medusa}
if [ ! -x "$venv/bin/medusa" ]; then
  # This folder's .python-version selects a Python that Medusa supports.
  (cd "$root/tests/interop/medusa" && python3 -m venv "$venv")
  "$venv/bin/pip" install --quiet --disable-pip-version-check cassandra-medusa==0.31.0
fi
export PATH=$venv/bin:$PATH PYTHONPATH=$root/tests
exec "$venv/bin/python" -B "$root/tests/interop/medusa/drill.py" "$@"
