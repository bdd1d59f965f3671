#!/usr/bin/env bash
# Follows docs/runbook/three-machines.md on three containers that boot systemd. It needs root, and runs nightly.
#
#   run.sh BINARY XTASK [OPTION...]
#
#   --hold            keeps the machines up after a failure, until Ctrl-C
#   --capture-only    installs, chats and checks the packet capture, without outages or a restore
#
# The machines have no route to this host or beyond. Logs are in target/machines.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
binary=$(realpath "${1:?usage: run.sh BINARY XTASK [OPTION...]}") xtask=$(realpath "${2:?XTASK is missing}")
target=${CARGO_TARGET_DIR:-$root/target}
home=$target/machines image=${HOLDFAST_CACHE:-$target}/machine-image

if ! command -v debootstrap systemd-nspawn xfs_io dpkg-scanpackages | awk 'END { exit NR != 4 }'; then
  apt-get update -qq
  apt-get install -y -qq --no-install-recommends debootstrap debian-archive-keyring systemd-container xfsprogs dpkg-dev
fi
rm -rf --one-file-system "$home"
mkdir -p "$home"
"$here/image.sh" "$image" "$("$xtask" cassandra jars)" >"$home/image.log"
strip -o "$home/holdfast" "$binary"
package=$(DPKG_DEB_COMPRESSOR_LEVEL=1 "$xtask" release deb "$home/holdfast" --dist "$home" | tail -n 1)

# The mounts, networks and processes end with the test's namespaces.
PYTHONPATH=$root/tests exec unshare --net --mount --pid --fork --kill-child=TERM --mount-proc \
  python3 -B -u "$here/drill.py" "$home" "$image" "$package" "${@:3}"
