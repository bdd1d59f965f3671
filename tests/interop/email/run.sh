#!/usr/bin/env bash
# Tests the email channel against private instances of Postfix and Dovecot 2.3, which listen on loopback and relay
# nowhere. Needs root, Python 3.15, openssl, and the Debian packages postfix and dovecot-imapd.
#
#   run.sh [test [-k NAME]]     the tests that CI runs
#   run.sh drill [EMAILS]       kills nodes and Dovecot under load (default: 2000); needs HOLDFAST_CASSANDRA
#   run.sh sends [EMAILS]       kills nodes during whole emails (default: 200); needs HOLDFAST_CASSANDRA
#   run.sh backlog [EMAILS...]  time and memory to drain each backlog (default: 500 5000)
#   run.sh markup [SHAPE...]    time and memory of HTML emails at a usual size and at ten times that size; the
#                               shape `hostile` is all HTML that multiplies the parser's work
#   run.sh samples DIRECTORY    classifies and folds the emails that its expected.jsonl lists
#   run.sh roundcube DIRECTORY  saves pictures of our emails in Roundcube, and checks that its replies fold; needs
#                               roundcube-core, roundcube-sqlite3, php-cli and the packages of tests/browser
#   run.sh rules CHECK          inbox rules: drill, cpu, memory or samples; without CHECK, it describes them
#
# HOLDFAST_BIN names the binary (default: target/debug/holdfast).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
HOLDFAST_BIN=$(realpath "${HOLDFAST_BIN:-${CARGO_TARGET_DIR:-$here/../../../target}/debug/holdfast}")
export HOLDFAST_BIN PATH=$PATH:/usr/sbin PYTHONPATH=$here/../..

case ${1:-test} in
  test) exec python3 -B -m unittest discover --start-directory "$here" "${@:2}" ;;
  drill | sends | backlog | markup | samples | roundcube | rules | serve) exec python3 -B "$here/$1.py" "${@:2}" ;;
  *)
    echo "usage: $0 [test | drill [EMAILS] | sends [EMAILS] | backlog [EMAILS...] | markup | samples DIRECTORY | roundcube DIRECTORY | rules CHECK]" >&2
    exit 2
    ;;
esac
