#!/usr/bin/env bash
# Checks outbound requests against programs that others wrote. Not part of CI: it downloads llama.cpp and
# 360 MB of models into target/interop, and needs python3, openssl and, for those, llama-server or micromamba.
#
#   tests/interop/outbound/run.sh [email] [webhook] [llm] [knowledge]     default: all
#
# HOLDFAST_BIN names the binary (default: target/debug/holdfast).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
work=${INTEROP_DIR:-$PWD/target/interop}
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast} PYTHONDONTWRITEBYTECODE=1
[ $# -gt 0 ] || set -- email webhook llm knowledge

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
    llm | knowledge)
      PATH=$PATH:$work/llama/bin
      command -v llama-server >/dev/null || micromamba create -y -q -p "$work/llama" -c conda-forge 'llama.cpp=*=cpu*'
      if [ ! -f "$work/model.gguf" ]; then
        install gguf huggingface_hub numpy
        "$python" "$here/convert_model.py" "$work/model.partial"
        mv "$work/model.partial" "$work/model.gguf"
      fi
      if [ "$check" = knowledge ] && [ ! -f "$work/embeddings.gguf" ]; then
        install gguf huggingface_hub numpy safetensors
        "$python" "$here/convert_embeddings.py" "$work/embeddings.partial"
        mv "$work/embeddings.partial" "$work/embeddings.gguf"
      fi
      "$python" "$here/check_$check.py" "$work/model.gguf" "$work/embeddings.gguf"
      ;;
    *)
      echo "usage: $0 [email] [webhook] [llm] [knowledge]" >&2
      exit 2
      ;;
  esac
done
