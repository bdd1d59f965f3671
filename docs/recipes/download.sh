#!/bin/sh
# Downloads each file of chats.jsonl that has a `url` to its `path` below the directory `files`.
# Arguments are passed to curl. A second run fetches only what is missing.
# The bearer token in DOWNLOAD_TOKEN is sent only to DOWNLOAD_ORIGIN, such as https://example.com.
set -eu
origin=${DOWNLOAD_ORIGIN:-none}
mkdir -p files
list=$(jq -r '.messages[]?.files[]? | select(.url and .path) | [.path, .url, .mime] | @tsv' chats.jsonl)
printf '%s\n' "$list" | {
  failed=0
  while IFS=$(printf '\t') read -r path url mime; do
    case "$path" in "") continue ;; /* | *..*) echo "$path: must stay below files" >&2; exit 1 ;; esac
    [ -s "files/$path" ] && continue
    case "$url" in "${origin%/}"/*) header="Authorization: Bearer $DOWNLOAD_TOKEN" ;; *) header= ;; esac
    response=$(echo "$header" | curl --header @- --silent --show-error --location --globoff \
      --proto =http,https --retry 3 --max-time 900 \
      --create-dirs --output "files/$path.part" --write-out '%{http_code} %{content_type}' "$@" --url "$url") ||
      response=failed
    # A server that requires a password may respond with its sign-in page.
    case "$response,$mime" in "200 text/html"*,text/html*) ;; "200 text/html"*) response="a web page" ;; esac
    if [ "${response%% *}" = 200 ]; then
      mv "files/$path.part" "files/$path"
    else
      rm -f "files/$path.part"
      echo "$path: cannot download $url ($response); it may have expired, or require a password" >&2
      failed=$((failed + 1))
    fi
  done
  echo "Files that could not be downloaded: $failed"
  [ "$failed" = 0 ]
}
