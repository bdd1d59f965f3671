#!/usr/bin/env bash
# Checks outbound requests against programs that others wrote. Not part of CI: it downloads llama.cpp and
# 360 MB of models into target/interop, and needs python3, openssl and, for those, llama-server or micromamba.
#
#   tests/interop/outbound/run.sh [email] [webhook] [llm] [knowledge] [mcp] [mcp-failures] [openai] [tools]
#
# The default is all but `tools`, whose model has 3.4 GB. `mcp` includes `mcp-failures`.
#
# HOLDFAST_BIN names the binary (default: target/debug/holdfast).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$here/../../.."
work=${INTEROP_DIR:-$PWD/target/interop}
export HOLDFAST_BIN=${HOLDFAST_BIN:-$PWD/target/debug/holdfast} PYTHONDONTWRITEBYTECODE=1
[ $# -gt 0 ] || set -- email webhook llm knowledge mcp openai

[ -d "$work/venv" ] || python3 -m venv "$work/venv"
python=$work/venv/bin/python
install() { "$python" -m pip install --quiet --disable-pip-version-check "$@"; }
install_llama() {
  PATH=$PATH:$work/llama/bin
  command -v llama-server >/dev/null || micromamba create -y -q -p "$work/llama" -c conda-forge 'llama.cpp=*=cpu*'
}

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
    openai)
      install openai
      "$python" "$here/check_openai.py"
      ;;
    mcp | mcp-failures)
      install 'mcp>=2.4,<3'
      npm install --silent --prefix "$work/js" @modelcontextprotocol/{server@2,node@2,sdk@1,conformance@0.1} zod@4
      "$python" "$here/check_mcp.py" "$work/js" "${check#mcp-}"
      ;;
    tools)
      install_llama
      if [ ! -f "$work/tools.gguf" ]; then
        install gguf huggingface_hub numpy
        "$python" "$here/convert_model.py" "$work/tools.partial" 1.7B
        mv "$work/tools.partial" "$work/tools.gguf"
      fi
      "$python" "$here/check_tools.py" "$work/tools.gguf"
      ;;
    llm | knowledge)
      install_llama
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
      echo "usage: $0 [email] [webhook] [llm] [knowledge] [mcp] [mcp-failures] [openai] [tools]" >&2
      exit 2
      ;;
  esac
done
