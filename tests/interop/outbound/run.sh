#!/usr/bin/env bash
# Checks outbound requests against programs that others wrote. Not part of CI: it downloads llama.cpp and a
# 270 MB model into target/interop, and needs python3, openssl and, for `llm`, llama-server or micromamba.
#
#   tests/interop/outbound/run.sh [email] [webhook] [llm]     default: all three
#
# HOLDFAST_BIN names the binary (default: target/debug/holdfast).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
work=${INTEROP_DIR:-$PWD/target/interop}
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast} PYTHONDONTWRITEBYTECODE=1
[ $# -gt 0 ] || set -- email webhook llm

[ -d "$work/venv" ] || python3 -m venv "$work/venv"
python=$work/venv/bin/python
install() { "$python" -m pip install --quiet --disable-pip-version-check "$@"; }

for check in "$@"; do
  case $check in
    email)
      install aiosmtpd
      "$python" "$here/check_email.py"
      ;;
    webhook)
      install standardwebhooks
      "$python" "$here/check_webhook.py"
      ;;
    llm)
      PATH=$PATH:$work/llama/bin
      command -v llama-server >/dev/null || micromamba create -y -q -p "$work/llama" -c conda-forge 'llama.cpp=*=cpu*'
      if [ ! -f "$work/model.gguf" ]; then
        install gguf huggingface_hub numpy
        "$python" "$here/convert_model.py" "$work/model.partial"
        mv "$work/model.partial" "$work/model.gguf"
      fi
      "$python" "$here/check_llm.py" "$work/model.gguf"
      ;;
    *)
      echo "usage: $0 [email] [webhook] [llm]" >&2
      exit 2
      ;;
  esac
done
